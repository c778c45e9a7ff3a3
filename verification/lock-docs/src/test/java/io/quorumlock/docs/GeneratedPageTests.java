package io.quorumlock.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the appendices say what the code and the results of the benchmarks say.
 */
class GeneratedPageTests {

	private static final String RECORD = "docs.record";

	private static final String ADVICE = "The code or the results from which this page is made have changed. "
			+ "Write it anew: mvn -q -pl :lock-docs -am test -Dtest=GeneratedPageTests -Ddocs.record=true";

	static Stream<Page> pages() {
		return Stream.of(
				new Page(Page.FOLDER.resolve("properties.adoc"), PropertiesPage.text() + AnnotationsPage.text()),
				new Page(Page.FOLDER.resolve("meters.adoc"), MetersPage.text()),
				new Page(Page.FOLDER.resolve("results.md"), ResultsPage.text()));
	}

	@ParameterizedTest
	@MethodSource("pages")
	void pageIsWhatTheCodeSays(Page page) throws IOException {
		if (Boolean.getBoolean(RECORD)) {
			Files.writeString(page.path(), page.text());
		}
		assertThat(page.path()).as(ADVICE).exists();
		assertThat(Page.read(page.path()).text()).as(ADVICE).isEqualTo(page.text());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			One thread                         | 3 nodes, 1 thread
			16 threads                         | 3 nodes, 16 threads
			One thread, while a node is dead   | 1 of 3 nodes is dead, 1 thread
			One thread, while a node is frozen | 1 of 3 nodes is frozen, 1 thread
			""")
	void readmeHasThePublishedFiguresOfTheQuorum(String row, String situation) {
		assertThat(Page.read(Page.ROOT.resolve("README.md")).text())
			.contains("| " + row + " | " + String.join(" | ", QuorumResults.rates(situation)) + " |");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			With fencing, this library lost %s updates on three Redis nodes | Quorum Lock, 3 Redis
			Redisson lost %s on a single Redis                              | Redisson `RFencedLock`
			Without fencing, on a single Redis, this library lost %s,       | Quorum Lock, 1 Redis, without fencing
			Redisson %s,                                                    | Redisson `RLock`
			ShedLock %s.                                                    | ShedLock, Redis
			""")
	void readmeHasThePublishedLostUpdates(String phrase, String row) {
		assertThat(Page.read(Page.ROOT.resolve("README.md")).text().replace('\n', ' '))
			.contains(phrase.formatted(FaultResults.lostUpdates(row)));
	}

}
