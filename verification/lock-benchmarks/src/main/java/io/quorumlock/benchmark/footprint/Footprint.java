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
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Rounds;
import io.quorumlock.benchmark.Versions;
import io.quorumlock.benchmark.footprint.Service.Start;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;

import org.springframework.util.Assert;
import org.springframework.util.FileSystemUtils;

/**
 * Compares the jars, classes, beans, allocation and processor time with which a service
 * starts, without locks and with each library. One service keeps its locks in PostgreSQL,
 * and another in Redis.
 */
public final class Footprint {

	/** The text that explains the figures. */
	public static final String METHOD = """
			Run `mvn install -DskipTests` first, because the services get the starters from the local Maven
			repository.

			The service in the folder `footprint` has PostgreSQL, JPA, Flyway, Spring MVC, Actuator and two scheduled
			jobs. The web service in `footprint/web` has only Spring MVC and Actuator, and counts as ready after its
			first locked call. There, Quorum Lock uses three Redis nodes, and the other libraries use one server each.
			Each build of a service starts in a JVM with default options, and reports these figures when it is ready:

			- the loaded classes, including those that the JVM generates for lambdas
			- the bean definitions, including those of configuration classes
			- the bytes that the main thread has allocated, most of which are garbage by then. The work of other
			  threads, such as those that talk to the store, is not included
			- the processor time of all threads
			- for the web service, the time since the start of the JVM

			The builds take turns, after one start each that prepares the store and is not counted. Each start is
			compared with the start without locks in the same round. The figures are medians, and the brackets hold
			the middle half of the rounds.
			""";

	private static final List<String> COLUMNS = List.of("Library", "Jars added", "Size of these jars [MB]",
			"Classes added", "Bean definitions added", "Allocation added [MB]", "Processor time [s]",
			"Processor time added [s]", "Processor time added [%]");

	private static final List<String> TIME_COLUMNS = List.of("Time [s]", "Time added [s]");

	private Footprint() {
	}

	/**
	 * Measures the given number of starts of each build.
	 * @param store {@code postgresql}, {@code redis}, or an empty string for both
	 */
	public static void run(String store, int rounds, Report report) throws IOException {
		Assert.isTrue(List.of("", "postgresql", "redis").contains(store), "Set -Dstores to postgresql or to redis");
		report.fact("ShedLock", System.getProperty("shedlock.version"));
		report.fact("Rounds", Integer.toString(rounds));
		// Outside of the repository, its Maven options do not apply
		Path project = Files.createTempDirectory("footprint");
		try {
			FileSystemUtils.copyRecursively(Path.of(System.getProperty("footprint")), project);
			if (!store.equals("redis")) {
				onPostgres(project, rounds, report);
			}
			if (!store.equals("postgresql")) {
				onRedis(project.resolve("web"), rounds, report);
			}
		}
		finally {
			FileSystemUtils.deleteRecursively(project);
		}
	}

	private static void onPostgres(Path project, int rounds, Report report) throws IOException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			List<String> properties = List.of("spring.datasource.url=" + database.url());
			Build light = new Build("Quorum Lock, light starter", project, "light", properties);
			Optional<LibraryVersion> baseline = LibraryVersion.baseline();
			List<Build> builds = baseline.isPresent() ? List.of(light.with(baseline.get()), light)
					: List.of(new Build("Without locks", project, "none", properties),
							new Build("ShedLock", project, "shedlock", properties), light,
							new Build("Quorum Lock, full starter", project, "full", properties));
			measure(builds, rounds);
			report.add("\n## Starting a service on PostgreSQL\n"
					+ Report.table(COLUMNS, builds.stream().map((build) -> row(build, builds.get(0)))));
		}
	}

	private static void onRedis(Path project, int rounds, Report report) throws IOException {
		try (RedisQuorum nodes = RedisQuorum.start(3); RedisQuorum others = RedisQuorum.start(2)) {
			nodes.servers().forEach(RedisServer::letVoteWithRollCall);
			Build own = new Build("Quorum Lock", project, "quorum", List.of("lock.nodes=" + nodes.nodes()));
			Optional<LibraryVersion> baseline = LibraryVersion.baseline();
			List<Build> builds = baseline.isPresent() ? List.of(own.with(baseline.get()), own)
					: List.of(new Build("Without locks", project, "none", List.of()),
							new Build("ShedLock", project, "shedlock", springDataOn(others.server(0))),
							new Build("Redisson", project, "redisson", springDataOn(others.server(1))), own);
			measure(builds, rounds);
			report.fact("Redisson", System.getProperty("redisson.version"));
			report.fact("Server", Versions.ofRedis());
			report.add("\n## Starting a web service on Redis\n" + Report.table(join(COLUMNS, TIME_COLUMNS),
					builds.stream().map((build) -> join(row(build, builds.get(0)), times(build, builds.get(0))))));
		}
	}

	private static List<String> springDataOn(RedisServer server) {
		return List.of("spring.data.redis.host=" + server.host(), "spring.data.redis.port=" + server.port());
	}

	private static void measure(List<Build> builds, int rounds) {
		builds.forEach(Build::start);
		List<Build> order = new ArrayList<>(builds);
		for (int round = 0; round < rounds; round++) {
			for (Build build : order) {
				build.starts().add(build.start());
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

	private static List<String> times(Build build, Build first) {
		Rounds added = compare(build, first, (own, base) -> (own.uptime() - base.uptime()) / 1000.0);
		return List.of(format("%.1f", compare(build, first, (own, base) -> own.uptime() / 1000.0).median()),
				build.equals(first) ? "0" : withQuartiles("%.1f (%.1f to %.1f)", added));
	}

	private static List<String> join(List<String> left, List<String> right) {
		return Stream.concat(left.stream(), right.stream()).toList();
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

	private record Build(String name, Service service, List<String> properties, List<Start> starts) {

		Build(String name, Path project, String profile, List<String> properties) throws IOException {
			this(name, Service.build(project, profile), properties, new ArrayList<>());
		}

		Start start() {
			return this.service.start(this.properties);
		}

		Build with(LibraryVersion version) {
			return new Build(version.label(),
					new Service(this.service.classes(), version.replaceIn(this.service.jars())), this.properties,
					new ArrayList<>());
		}

	}

}
