package io.quorumlock.docs;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The summary of the benchmarks. Each section takes its figures from a
 * {@link ResultFile}, and fails if they contradict one of its sentences.
 */
final class ResultsPage {

	private static final String INTRODUCTION = """
			# Results

			<!-- Written by GeneratedPageTests from the results of the benchmarks. Do not edit. -->

			This page first compares Quorum Lock with other lock libraries. It then has the figures for running it:
			[recovery](#recovery), [sizing](#sizing), [many instances](#many-instances) and [overhead](#overhead).

			In each run, the libraries and their servers shared one virtual machine with two cores, whose speed can
			differ by a factor of two or more between runs. Compare only the figures for the same store and load, and
			do not expect the same figures in your system.

			To repeat a measurement, run this command in the root of the repository, with the option that its section
			names. `verification/lock-benchmarks/README.md` describes what the command needs.

			```
			mvn -q -pl :lock-benchmarks -am verify -Pbenchmark
			```
			""";

	private ResultsPage() {
	}

	static String text() {
		return String.join("\n", INTRODUCTION, QuorumResults.text(), TransactionResults.text(), SpeedResults.text(),
				PortableResults.text(), FaultResults.text(), FootprintResults.text(), RecoveryResults.text(),
				OperationResults.text());
	}

	/** Returns a table in Markdown, whose columns after the given number are figures. */
	static String table(List<String> columns, int textColumns, Stream<List<String>> rows) {
		List<String> alignments = Stream
			.concat(Collections.nCopies(textColumns, "---").stream(),
					Collections.nCopies(columns.size() - textColumns, "---:").stream())
			.toList();
		return Stream.concat(Stream.of(columns, alignments), rows)
			.map((cells) -> "| " + String.join(" | ", cells) + " |\n")
			.collect(Collectors.joining());
	}

	/** Returns the paragraph that says how the figures of a section were measured. */
	static String source(ResultFile file, String versions) {
		String option = file.command().replaceFirst(".* -Pbenchmark ?", "");
		return """
				The machine had %s.
				The versions were %s.
				The command needs %s, and `%s` has all figures.
				""".formatted(file.machine(), versions, option.isEmpty() ? "no option" : "`" + option + "`",
				file.path());
	}

	/** Fails if the figures do not support a statement of the page. */
	static void require(boolean holds, String statement) {
		if (!holds) {
			throw new IllegalStateException("The results contradict the page, so rewrite this part: " + statement);
		}
	}

}
