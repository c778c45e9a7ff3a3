package io.quorumlock.benchmark.footprint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.footprint.Service.Start;
import io.quorumlock.testkit.PostgresDatabase;

import org.springframework.util.FileSystemUtils;

/**
 * Compares the jars, the classes and the processor time with which a service starts,
 * without locks, with ShedLock and with each of the two starters.
 */
public final class Footprint {

	/** The text that explains the figures. */
	public static final String METHOD = """
			Run `mvn install -DskipTests` first, because the service gets the starters from the local Maven
			repository.

			The service in the folder `footprint` has PostgreSQL, JPA, Flyway, Spring MVC, Actuator and two scheduled
			jobs. Each build of it starts in a JVM with default options, and reports its loaded classes and the
			processor time of all its threads when it is ready. The classes include those that the JVM generates for
			lambdas. The builds take turns, after one start each that creates the tables and is not counted. Each
			start is compared with the start without locks in the same round. The figures are medians, and the
			brackets hold the middle half of the rounds.
			""";

	private static final List<String> COLUMNS = List.of("Library", "Jars added", "Size of these jars [MB]",
			"Classes added", "Processor time [s]", "Processor time added [%]");

	private Footprint() {
	}

	/** Measures the given number of starts of each build. */
	public static void run(int rounds, Report report) throws IOException {
		// Outside of the repository, its Maven options do not apply
		Path project = Files.createTempDirectory("footprint");
		try (PostgresDatabase database = PostgresDatabase.create()) {
			FileSystemUtils.copyRecursively(Path.of(System.getProperty("footprint")), project);
			Build none = new Build("Without locks", project, "none");
			List<Build> builds = List.of(none, new Build("ShedLock", project, "shedlock"),
					new Build("Quorum Lock, light starter", project, "light"),
					new Build("Quorum Lock, full starter", project, "full"));
			measure(builds, rounds, database.url());
			report.fact("ShedLock", System.getProperty("shedlock.version"));
			report.fact("Rounds", Integer.toString(rounds));
			report.add("\n## Starting a service on PostgreSQL\n"
					+ Report.table(COLUMNS, builds.stream().map((build) -> row(build, none))));
		}
		finally {
			FileSystemUtils.deleteRecursively(project);
		}
	}

	private static void measure(List<Build> builds, int rounds, String url) throws IOException {
		for (Build build : builds) {
			build.service().start(url);
		}
		List<Build> order = new ArrayList<>(builds);
		for (int round = 0; round < rounds; round++) {
			for (Build build : order) {
				build.starts().add(build.service().start(url));
			}
			Collections.rotate(order, 1);
		}
	}

	private static List<String> row(Build build, Build none) {
		List<Path> added = build.service()
			.jars()
			.stream()
			.filter((jar) -> !none.service().jars().contains(jar))
			.toList();
		List<Start> own = build.starts();
		List<Start> base = none.starts();
		double[] classes = quartiles(own.size(), (i) -> own.get(i).classes() - base.get(i).classes());
		double[] seconds = quartiles(own.size(), (i) -> own.get(i).millis() / 1000.0);
		double[] percent = quartiles(own.size(), (i) -> 100.0 * own.get(i).millis() / base.get(i).millis() - 100);
		return List.of(build.name(), Integer.toString(added.size()),
				format("%.1f", added.stream().mapToLong((jar) -> jar.toFile().length()).sum() / 1e6),
				format("%,.0f", classes[1]), format("%.1f", seconds[1]),
				build.equals(none) ? "0" : format("%.0f (%.0f to %.0f)", percent[1], percent[0], percent[2]));
	}

	/** Returns the lower quartile, the median and the upper quartile of the rounds. */
	private static double[] quartiles(int rounds, IntToDoubleFunction figure) {
		double[] sorted = IntStream.range(0, rounds).mapToDouble(figure).sorted().toArray();
		int last = rounds - 1;
		return new double[] { sorted[last / 4], (sorted[last / 2] + sorted[rounds / 2]) / 2, sorted[last - last / 4] };
	}

	private static String format(String pattern, Object... figures) {
		return String.format(Locale.ROOT, pattern, figures);
	}

	private record Build(String name, Service service, List<Start> starts) {

		Build(String name, Path project, String profile) throws IOException {
			this(name, Service.build(project, profile), new ArrayList<>());
		}

	}

}
