package io.quorumlock.docs;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The section of {@link ResultsPage} on the portable store beside ShedLock.
 */
final class PortableResults {

	private static final String OURS = "Quorum Lock";

	private static final String FAILED = "Failed calls";

	private static final List<String> ENGINES = List.of("Derby", "HSQLDB", "Firebird", "PostgreSQL");

	private static final List<String> LOADS = List.of("1 thread, reused keys", "1 thread, new keys",
			"16 threads, reused keys", "16 threads, new keys");

	private static final String TEXT = """
			## The portable store

			The table shows the locks per second of the portable store, divided by those of ShedLock on the same
			server, so higher is better. Each thread acquires and releases locks of its own in a loop, and a round
			trip to the server takes 1 ms. The libraries take turns, and each figure is the median of the rounds.

			%s
			The portable store has one connection, and its callers do not wait for a release to be confirmed. ShedLock
			has a pool of 32 connections. The default isolation level of PostgreSQL is `SERIALIZABLE`.

			No call failed in the loops. In three bursts on each database, 1,000 threads asked for 1,000 new locks at
			the same moment. The failed calls of all bursts were %s for Quorum Lock and %s for ShedLock.

			%s""";

	private final ResultFile file = ResultFile.read("portable.md");

	private PortableResults() {
	}

	static String text() {
		return new PortableResults().section();
	}

	private String section() {
		Stream<List<String>> rates = ENGINES.stream()
			.map((engine) -> row(engine,
					LOADS.stream().map((load) -> table(engine, load).cell(OURS, "Relative to ShedLock"))));
		ResultsPage.require(failures(LOADS, OURS) + failures(LOADS, "ShedLock") == 0, "no call failed in the loops");
		String versions = Stream.concat(ENGINES.stream().map((engine) -> "Server for " + engine), Stream.of("ShedLock"))
			.map(this.file::fact)
			.collect(Collectors.joining(", "));
		String table = ResultsPage.table(row("Database", LOADS.stream()), 1, rates);
		long ours = failures(List.of("burst"), OURS);
		long shedLock = failures(List.of("burst"), "ShedLock");
		return TEXT.formatted(table, ours, shedLock, ResultsPage.source(this.file, versions));
	}

	/** Returns the failed calls of a library on all databases together. */
	private long failures(List<String> loads, String library) {
		return ENGINES.stream()
			.flatMap((engine) -> loads.stream().map((load) -> table(engine, load)))
			.mapToLong((table) -> Math.round(table.number(library, FAILED)))
			.sum();
	}

	private static List<String> row(String first, Stream<String> others) {
		return Stream.concat(Stream.of(first), others).toList();
	}

	private ResultFile.Table table(String engine, String load) {
		return this.file.table(engine + ", " + load);
	}

}
