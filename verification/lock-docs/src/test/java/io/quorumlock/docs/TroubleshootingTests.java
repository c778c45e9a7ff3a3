package io.quorumlock.docs;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the messages on the page "Troubleshooting" exist in the code. The page
 * quotes a message on one line, between backticks and plus signs. It writes variable
 * parts in angle brackets, and omissions as "…".
 */
class TroubleshootingTests {

	private static final Pattern QUOTE = Pattern.compile("`\\+(.+?)\\+`");

	/** The places at which the code may put a message together from several literals. */
	private static final Pattern JOINT = Pattern.compile("<[^<>]+>|…|[.:;] ");

	private static final Pattern OUTER_PUNCTUATION = Pattern.compile("^[ .,:;'\"()]+|[ .,:;'\"()]+$");

	private static final String COMMENT = "//[^\\n]*+|/\\*.*?\\*/";

	private static final String CHARACTER = "'(?:[^'\\\\]++|\\\\.)++'";

	private static final String STRING = "\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";

	/** Includes comments and characters, to skip the quotation marks in them. */
	private static final Pattern TOKEN = Pattern.compile(COMMENT + "|" + CHARACTER + "|" + STRING, Pattern.DOTALL);

	private static final Pattern PUBLISHED = Pattern
		.compile(".*/lock-(?!benchmarks|compatibility|testkit)[a-z-]+/src/main/java/.*");

	@Test
	void quotedMessagesAreInTheCode() {
		String literals = Regions.sources()
			.stream()
			.filter((source) -> PUBLISHED.matcher(source.toString().replace('\\', '/')).matches())
			.map(TroubleshootingTests::literals)
			.collect(Collectors.joining());
		String page = Page.read(Page.FOLDER.resolve("troubleshooting.adoc")).text();
		List<String> pieces = QUOTE.matcher(page)
			.results()
			.flatMap((quote) -> JOINT.splitAsStream(quote.group(1)))
			.map((piece) -> OUTER_PUNCTUATION.matcher(piece).replaceAll(""))
			.toList();
		assertThat(pieces).hasSizeGreaterThan(60);
		assertThat(pieces).filteredOn((piece) -> !literals.contains(piece)).as("Quoted, but not in the code").isEmpty();
	}

	/**
	 * Returns the string literals of a source, one on each line. Literals that are joined
	 * with a plus sign count as one.
	 */
	private static String literals(Path source) {
		String text = Page.read(source).text();
		StringBuilder literals = new StringBuilder();
		Matcher token = TOKEN.matcher(text);
		int end = 0;
		while (token.find()) {
			if (text.charAt(token.start()) == '"') {
				boolean isJoined = text.substring(end, token.start()).strip().equals("+");
				literals.append(isJoined ? "" : "\n").append(text, token.start() + 1, token.end() - 1);
				end = token.end();
			}
		}
		return literals.toString().replace("\\\"", "\"");
	}

}
