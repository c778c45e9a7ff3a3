package io.quorumlock.benchmark.footprint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Rounds;
import io.quorumlock.benchmark.footprint.Service.Start;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.PostgresDatabase;

import org.springframework.util.FileSystemUtils;

/**
 * Compares the jars, classes, beans, allocation and processor time with which a service
 * starts, without locks, with ShedLock and with each of the two starters.
 */
public final class Footprint {

	/** The text that explains the figures. */
	public static final String METHOD = """
			Run `mvn install -DskipTests` first, because the service gets the starters from the local Maven
			repository.

			The service in the folder `footprint` has PostgreSQL, JPA, Flyway, Spring MVC, Actuator and two scheduled
			jobs. Each build of it starts in a JVM with default options, and reports these figures when it is ready:

			- the loaded classes, including those that the JVM generates for lambdas
			- the bean definitions, including those of configuration classes
			- the bytes that the main thread has allocated, most of which are garbage by then. The work of other
			  threads, such as those that talk to the store, is not included
			- the processor time of all threads

			The builds take turns, after one start each that creates the tables and is not counted. Each start is
			compared with the start without locks in the same round. The figures are medians, and the brackets hold
			the middle half of the rounds.
			""";

	private static final List<String> COLUMNS = List.of("Library", "Jars added", "Size of these jars [MB]",
			"Classes added", "Bean definitions added", "Allocation added [MB]", "Processor time [s]",
			"Processor time added [s]", "Processor time added [%]");

	private Footprint() {
	}

	/** Measures the given number of starts of each build. */
	public static void run(int rounds, Report report) throws IOException {
		// Outside of the repository, its Maven options do not apply
		Path project = Files.createTempDirectory("footprint");
		try (PostgresDatabase database = PostgresDatabase.create()) {
			FileSystemUtils.copyRecursively(Path.of(System.getProperty("footprint")), project);
			List<Build> builds = builds(project);
			measure(builds, rounds, database.url());
			report.fact("ShedLock", System.getProperty("shedlock.version"));
			report.fact("Rounds", Integer.toString(rounds));
			report.add("\n## Starting a service on PostgreSQL\n"
					+ Report.table(COLUMNS, builds.stream().map((build) -> row(build, builds.get(0)))));
		}
		finally {
			FileSystemUtils.deleteRecursively(project);
		}
	}

	/** Returns the builds, of which the first is the one that the others add to. */
	private static List<Build> builds(Path project) throws IOException {
		Build light = new Build("Quorum Lock, light starter", project, "light");
		Optional<LibraryVersion> baseline = LibraryVersion.baseline();
		return baseline.isPresent() ? List.of(light.with(baseline.get()), light)
				: List.of(new Build("Without locks", project, "none"), new Build("ShedLock", project, "shedlock"),
						light, new Build("Quorum Lock, full starter", project, "full"));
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

	private static List<String> row(Build build, Build first) {
		List<Path> added = build.service()
			.jars()
			.stream()
			.filter((jar) -> !first.service().jars().contains(jar))
			.toList();
		Rounds seconds = compare(build, first, (own, base) -> (own.millis() - base.millis()) / 1000.0);
		Rounds percent = compare(build, first, (own, base) -> 100.0 * own.millis() / base.millis() - 100);
		return List.of(build.name(), Integer.toString(added.size()),
				format("%.1f", added.stream().mapToLong((jar) -> jar.toFile().length()).sum() / 1e6),
				format("%,.0f", compare(build, first, (own, base) -> own.classes() - base.classes()).median()),
				format("%.0f", compare(build, first, (own, base) -> own.definitions() - base.definitions()).median()),
				format("%.1f", compare(build, first, (own, base) -> (own.bytes() - base.bytes()) / 1e6).median()),
				format("%.1f", compare(build, first, (own, base) -> own.millis() / 1000.0).median()),
				build.equals(first) ? "0" : withQuartiles("%.1f (%.1f to %.1f)", seconds),
				build.equals(first) ? "0" : withQuartiles("%.0f (%.0f to %.0f)", percent));
	}

	/** Computes a figure from the two starts of each round. */
	private static Rounds compare(Build build, Build first, ToDoubleBiFunction<Start, Start> figure) {
		return new Rounds(IntStream.range(0, build.starts().size())
			.mapToObj((round) -> figure.applyAsDouble(build.starts().get(round), first.starts().get(round)))
			.toList());
	}

	private static String withQuartiles(String pattern, Rounds rounds) {
		return format(pattern, rounds.median(), rounds.lowerQuartile(), rounds.upperQuartile());
	}

	private static String format(String pattern, Object... figures) {
		return String.format(Locale.ROOT, pattern, figures);
	}

	private record Build(String name, Service service, List<Start> starts) {

		Build(String name, Path project, String profile) throws IOException {
			this(name, Service.build(project, profile), new ArrayList<>());
		}

		Build with(LibraryVersion version) {
			return new Build(version.label(),
					new Service(this.service.classes(), version.replaceIn(this.service.jars())), new ArrayList<>());
		}

	}

}
