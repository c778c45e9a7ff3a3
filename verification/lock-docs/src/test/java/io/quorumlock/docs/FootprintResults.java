package io.quorumlock.docs;

import java.util.List;
import java.util.stream.Stream;

/**
 * The section of the results on what a library adds to the start of a service.
 */
final class FootprintResults {

	private static final String INTRODUCTION = """
			## The cost at startup

			A service with PostgreSQL, JPA, Flyway, Spring MVC, Actuator and two scheduled jobs was started without
			locks, with ShedLock, and with each of the two starters. The table shows what each library adds until
			the service is ready. The allocation is that of the main thread, and is mostly garbage by then. The
			figures are the medians of %s rounds, and the brackets hold the middle half of the rounds.

			The processor time varies widely from start to start, so a difference below ten percent means little.
			On a database, both starters run the same code of the library.
			""";

	private static final String ON_REDIS = """
			A web service with Actuator was measured from the start of the JVM to its first locked call. Quorum Lock
			on three Redis nodes added %s s of processor time, ShedLock on one server %s s, and Redisson %s s.
			""";

	private FootprintResults() {
	}

	static String text() {
		ResultFile file = ResultFile.read("footprint.md");
		ResultFile.Table table = file.table("Starting a service on PostgreSQL");
		Stream<List<String>> rows = table.rows().stream();
		ResultFile.Table redis = file.table("Starting a web service on Redis");
		Object[] added = Stream.of("Quorum Lock", "ShedLock", "Redisson")
			.map((library) -> redis.cell(library, "Processor time added [s]"))
			.toArray();
		String versions = "those of the build, with ShedLock %s and Redisson %s".formatted(file.fact("ShedLock"),
				file.fact("Redisson"));
		return String.join("\n", INTRODUCTION.formatted(file.fact("Rounds")),
				ResultsPage.table(table.columns(), 1, rows), ON_REDIS.formatted(added),
				ResultsPage.source(file, versions));
	}

}
