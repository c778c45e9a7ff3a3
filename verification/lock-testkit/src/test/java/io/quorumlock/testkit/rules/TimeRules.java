package io.quorumlock.testkit.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the places in a test source that depend on the speed of the machine or on chance.
 * It reads the text, so that one quick test covers Java and Kotlin in all modules.
 * Declarations with {@code @RealTime} are exempt, and so is the statement after a comment
 * that begins with {@value #EXCUSE} and gives the reason.
 */
final class TimeRules {

	static final String EXCUSE = "// Holds at any speed:";

	private static final String NOT_TEST_TIMEOUT = "(?!\\s*TestTimeouts\\.\\w+(?:\\.to\\w+\\(\\))?[,)])";

	/** One argument, with calls nested up to two deep. */
	private static final String ARGUMENT = "(?:[^(),;]|\\((?:[^()]|\\([^()]*+\\))*+\\))++";

	private static final String UNIT = "(?:TimeUnit\\.\\w+|(?:NANO|MICRO|MILLI)?SECONDS|MINUTES)";

	private static final String LIMIT = "sets a time limit of its own. Wait without one, or pass TestTimeouts.LIMIT";

	private static final List<Rule> RULES = List.of(
			new Rule("reads the clock. Use virtual time, or mark the test with @RealTime",
					"\\b(?:nanoTime|currentTimeMillis|StopWatch|measureTime\\w*)\\b", "Clock\\.system",
					"\\b(?:Instant|\\w+Time)(?:\\.now\\(\\)|::now)", "Ticker\\.system\\(\\)\\s*\\."),
			new Rule(LIMIT, "@Timeout\\b", "\\b(?:assertTimeout\\w*|withTimeout\\w*|Awaitility)\\b",
					"[.]\\s*(?:get|await|poll|tryAcquire|tryLock|waitFor|awaitTermination)\\(" + NOT_TEST_TIMEOUT
							+ "(?!0,)" + ARGUMENT + ",\\s*" + UNIT,
					"\\b(?:orTimeout|completeOnTimeout|(?:succeeds|fails)Within|setSoTimeout|timeout|expectNoEvent)\\("
							+ NOT_TEST_TIMEOUT + "(?!\\))",
					"[.](?:block|blockFirst|blockLast|waitFor|wait)\\(" + NOT_TEST_TIMEOUT + ARGUMENT + "\\)",
					"[.](?:verify|join)\\(" + NOT_TEST_TIMEOUT
							+ "(?:[1-9]|Duration\\.of|TimeUnit\\.|[A-Z_]+\\)|\\w+\\.toMillis)",
					"(?<![.\\w])after\\(\\d"),
			new Rule("has a time limit of 5 s by default. Set its responseTimeout to TestTimeouts.LIMIT",
					"\\bWebTestClient\\s*\\.bindTo\\w+(?![^;]*responseTimeout\\(TestTimeouts)"),
			new Rule("starts a JVM. Mark the test with @RealTime", "\\bChildJvm\\."),
			new Rule("sleeps. Wait for an event, or advance virtual time", "\\b(?:sleep|parkNanos)\\("),
			new Rule("is random without a seed. Use Cases.seed()", "\\b(?:Splittable)?Random\\(\\)",
					"\\bThreadLocalRandom\\.", "Math\\.random"));

	private static final Pattern COMMENT_OR_LITERAL = Pattern
		.compile("(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)'|//[^\\n]*+|/\\*.*?\\*/");

	/** The formatter closes a declaration at the indentation of its annotations. */
	private static final Pattern REAL_TIME = Pattern.compile("(?ms)^([\\t ]*)@RealTime\\b.*?^\\1}");

	private static final Pattern HELPER = Pattern
		.compile("(?m)^@RealTime\\b[^{]*?(?:class|record) (\\w+)|^\\t@RealTime\\s+protected [^(]* (\\w+)\\(");

	private static final Pattern EXCUSED = Pattern
		.compile(Pattern.quote(EXCUSE) + " \\S[^\\n]*+(?:\\s*+//[^\\n]*+)*+(?s:.*?)(?:[;{]\\r?\\n|\\z)");

	private TimeRules() {
	}

	/**
	 * Returns a sentence for each offence, which begins with the number of its line.
	 */
	static List<String> offences(String source) {
		String code = ordinaryCode(source);
		List<String> offences = new ArrayList<>();
		for (Rule rule : RULES) {
			Matcher matcher = rule.pattern().matcher(code);
			while (matcher.find()) {
				long line = code.substring(0, matcher.start() + 1).lines().count();
				offences.add(line + ": '" + matcher.group().replaceAll("\\s+", " ") + "' " + rule.advice());
			}
		}
		return offences;
	}

	/**
	 * Returns a pattern for the uses of each class and inherited method in a source that
	 * is marked with {@code @RealTime}. A test that uses one has to be marked too.
	 */
	static List<Pattern> realTimeHelpers(String source) {
		return HELPER.matcher(blank(COMMENT_OR_LITERAL, source))
			.results()
			.map((helper) -> (helper.group(1) != null) ? use(helper.group(1), "[.(]") : use(helper.group(2), "\\("))
			.toList();
	}

	/** The name comes first, because a search for a fixed beginning is much faster. */
	private static Pattern use(String name, String after) {
		return Pattern.compile(name + "(?<![.\\w]" + name + ")" + after);
	}

	/**
	 * Returns the code that the rules apply to, with every line in its place.
	 */
	static String ordinaryCode(String source) {
		String code = blank(REAL_TIME, blank(COMMENT_OR_LITERAL, blank(EXCUSED, source)));
		return code.replaceAll("(?m)^import .*$", "");
	}

	private static String blank(Pattern pattern, String text) {
		return pattern.matcher(text).replaceAll((match) -> match.group().replaceAll("[^\\n]", " "));
	}

	private record Rule(String advice, Pattern pattern) {

		Rule(String advice, String... alternatives) {
			this(advice, Pattern.compile(String.join("|", alternatives)));
		}

	}

}
