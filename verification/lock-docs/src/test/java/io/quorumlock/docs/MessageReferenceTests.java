package io.quorumlock.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the manual has the pages and sections to which messages, comments and the
 * files for operators send their readers.
 */
class MessageReferenceTests {

	private static final String TITLE = "['\"]([A-Z][\\w ,-]*|etcd)['\"]";

	/**
	 * A page with an optional section, any heading, or a file with an optional anchor.
	 */
	private static final Pattern REFERENCE = Pattern.compile("(?:" + TITLE + " on the )?page " + TITLE + "|" + TITLE
			+ " (?:in|of) the (?:reference|manual)|(src/docs/[\\w/-]+\\.adoc)(#[\\w-]+)?");

	/** Joins two string literals. */
	private static final Pattern CONCATENATION = Pattern.compile("\"\\s+\\+ \"");

	private static final Pattern LINE_BREAK = Pattern.compile("\n\\s*(?:(?:\\*|//|#|--) )?");

	private static final List<Page> PAGES = Page.reference();

	@Test
	void whatTheSourcesNameIsThere() throws IOException {
		List<Path> folders = new ArrayList<>(List.of(Page.ROOT.resolve("src/ops")));
		Project.modules()
			.stream()
			.map((module) -> module.resolve("src/main"))
			.filter(Files::exists)
			.forEach(folders::add);
		List<MatchResult> references = new ArrayList<>();
		for (Path folder : folders) {
			try (Stream<Path> files = Files.walk(folder)) {
				files.filter((file) -> file.toString().matches(".*\\.(java|js|json|html|lua|sql|yml)"))
					.map((file) -> Page.read(file).text())
					.filter((text) -> Stream.of("page", "reference", "manual", ".adoc").anyMatch(text::contains))
					.flatMap(MessageReferenceTests::references)
					.forEach(references::add);
			}
		}
		assertThat(references).hasSizeGreaterThan(10)
			.filteredOn((reference) -> !isThere(reference))
			.map(MatchResult::group)
			.isEmpty();
	}

	/** Released versions go on saying these words, whatever the sources say today. */
	@ParameterizedTest
	@ValueSource(strings = { "src/docs/operations.adoc#alerts", "'The console' in the reference",
			"'Permissions' on the page 'Redis'", "'Tables' on the page 'Databases'", "page 'Guarantees and limits'",
			"page 'Leaders and listeners'", "page 'Locks'", "page 'Meters'", "page 'Stores'", "page 'Troubleshooting'",
			"page 'Upgrading'", "page 'Working with other libraries'" })
	void whatAReleaseNamesIsThere(String words) {
		assertThat(references(words).map(MessageReferenceTests::isThere)).as(words).containsExactly(true);
	}

	@ParameterizedTest
	@ValueSource(strings = { "src/docs/absent.adoc", "src/docs/operations.adoc#absent", "'Absent'\n * in the reference",
			"'Tables' on the page \"\n + \"'Redis'", "page 'Tables'" })
	void missingTargetIsNoticed(String words) {
		assertThat(references(words).map(MessageReferenceTests::isThere)).as(words).containsExactly(false);
	}

	private static Stream<MatchResult> references(String source) {
		String joined = CONCATENATION.matcher(source).replaceAll("");
		return REFERENCE.matcher(LINE_BREAK.matcher(joined).replaceAll(" ")).results();
	}

	private static boolean isThere(MatchResult reference) {
		String heading = (reference.group(1) != null) ? reference.group(1) : reference.group(3);
		String title = reference.group(2);
		String file = reference.group(4);
		String anchor = reference.group(5);
		return PAGES.stream()
			.filter((page) -> file == null || page.path().endsWith(file))
			.map(Page::text)
			.filter((text) -> title == null || text.startsWith("= " + title + "\n"))
			.filter((text) -> heading == null || text.contains("= " + heading + "\n"))
			.anyMatch((text) -> anchor == null || text.contains("[" + anchor + "]"));
	}

}
