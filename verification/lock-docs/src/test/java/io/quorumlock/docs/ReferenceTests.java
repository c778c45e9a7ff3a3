package io.quorumlock.docs;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that what the pages refer to is there: pages, anchors, files, and the tests that
 * show what is said.
 */
class ReferenceTests {

	/** {@code xref:page.adoc#anchor[…]}, {@code link:…[…]}, {@code image::…[…]}. */
	private static final Pattern MACRO = Pattern.compile("(?:xref:|link:|image::?)([^\\s\\[]+)\\[");

	/** {@code [text](target)}. */
	private static final Pattern MARKDOWN = Pattern.compile("]\\(([^)\\s]+)\\)");

	private static final Pattern WEB = Pattern.compile("https?://[^\\s\\[\\])>`\"']+");

	private static final Pattern ANCHOR = Pattern.compile("^\\[#([\\w-]+)]$", Pattern.MULTILINE);

	/** In Markdown, each heading is an anchor. */
	private static final Pattern HEADING = Pattern.compile("^#+ (.+)$", Pattern.MULTILINE);

	/** {@code `SomeTests`}, {@code `SomeTests.method`}, followed by {@code `.other`}. */
	private static final Pattern TEST = Pattern.compile("`(\\w+Tests)(\\.\\w+)?`((?:, `\\.\\w+`)*)");

	/** Where the HTML version has the Javadoc, seen from a page. */
	private static final String JAVADOC = "apidocs/";

	private static final Path OFFERED = Page.ROOT.resolve("verification/lock-compatibility/src/offered/types.txt");

	/** A file or folder of the repository. */
	private static final Pattern FILE = Pattern
		.compile("`((?:src|sample-app|lock-[a-z-]+)/(?!target)[^`\\s<*…]+|[A-Z]+\\.md)`");

	/**
	 * The sources by the name of their class, which need not be the only one of that
	 * name.
	 */
	private static final Map<String, List<Path>> SOURCES = Regions.sources()
		.stream()
		.collect(Collectors.groupingBy((path) -> path.getFileName().toString().replaceFirst("\\.\\w+$", "")));

	static List<Page> pages() {
		return Page.all();
	}

	@ParameterizedTest
	@MethodSource("pages")
	void targetsOfLinksAreThere(Page page) {
		Stream.of(MACRO, MARKDOWN)
			.flatMap((pattern) -> pattern.matcher(page.prose()).results())
			.map((link) -> link.group(1))
			.filter((target) -> !target.contains("://"))
			.forEach((target) -> assertThat(isThere(page, target)).as("%s in %s", target, page).isTrue());
	}

	private static boolean isThere(Page page, String target) {
		String[] parts = target.split("#", 2);
		if (parts[0].startsWith(JAVADOC)) {
			return isInTheJavadoc(parts[0].substring(JAVADOC.length()), (parts.length == 1) ? "" : parts[1]);
		}
		Path file = parts[0].isEmpty() ? page.path() : page.path().resolveSibling(parts[0]);
		// The summary is read beside the pages in HTML
		if (page.equals(Page.summary()) && parts[0].endsWith(".html")) {
			file = sourceOf(parts[0].replaceFirst("\\.html$", ""));
		}
		return Files.exists(file) && (parts.length == 1 || anchors(file).contains(parts[1]));
	}

	/** Returns the AsciiDoc or Markdown file from which a page in HTML is made. */
	private static Path sourceOf(String page) {
		return Stream.of(Page.FOLDER.resolve(page + ".md"), Page.DESIGN.resolve(page + ".adoc"))
			.filter(Files::exists)
			.findFirst()
			.orElse(Page.FOLDER.resolve(page + ".adoc"));
	}

	/**
	 * The Javadoc is built on demand, so this looks for the source of the package or of
	 * the public type, and in it for the name of the nested type and of the member.
	 */
	private static boolean isInTheJavadoc(String file, String member) {
		if (file.equals("index.html")) {
			return true;
		}
		String[] names = file.replace("package-summary", "package-info").replaceFirst("\\.html$", "").split("\\.");
		String type = Path.of(names[names.length - 1]).getFileName().toString();
		String declaration = type.equals("package-info") ? "package "
				: "(?:class|interface|enum|record) " + type + "\\b";
		return isOffered(names[0]) && SOURCES.values()
			.stream()
			.flatMap(List::stream)
			.filter((path) -> path.endsWith("src/main/java/" + names[0] + ".java"))
			.map((path) -> Page.read(path).text())
			.filter((source) -> type.equals("package-info") || source.contains("\npublic "))
			.filter(Pattern.compile(declaration).asPredicate())
			.anyMatch((source) -> source.contains(" " + member.replaceFirst("\\(.*", "(")));
	}

	/** The Javadoc has only the offered types and their packages. */
	private static boolean isOffered(String source) {
		String line = source.replaceFirst("[\\w-]+$", "(\\\\*|$0)( .*)?")
			.replace("package-info", "\\w+")
			.replace("/", "\\.");
		return Page.read(OFFERED).text().lines().anyMatch(Pattern.compile(line).asMatchPredicate());
	}

	private static Set<String> anchors(Path file) {
		boolean isMarkdown = file.toString().endsWith(".md");
		return (isMarkdown ? HEADING : ANCHOR).matcher(Page.read(file).text())
			.results()
			.map((anchor) -> anchor.group(1))
			.map((anchor) -> isMarkdown ? anchor.toLowerCase(Locale.ROOT).replace(' ', '-') : anchor)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	@ParameterizedTest
	@MethodSource("pages")
	void pagesOfTheReferenceAreLinkedAsSuch(Page page) {
		// With link: the address would keep the ending .adoc in HTML
		assertThat(page.prose()).doesNotContainPattern("link:[^\\s\\[]+\\.adoc");
	}

	@ParameterizedTest
	@MethodSource("pages")
	void addressesAreWellFormed(Page page) {
		WEB.matcher(page.prose())
			.results()
			.map(MatchResult::group)
			.map((address) -> URI.create(address.replaceFirst("[.,;:]$", "")))
			.forEach((uri) -> assertThat(uri).hasScheme("localhost".equals(uri.getHost()) ? "http" : "https")
				.satisfies((address) -> assertThat(address.getHost()).isNotBlank()));
	}

	@ParameterizedTest
	@MethodSource("pages")
	void namedTestsAreThere(Page page) {
		TEST.matcher(page.text()).results().forEach((test) -> {
			String name = test.group(1);
			assertThat(SOURCES.containsKey(name)).as("%s in %s", name, page).isTrue();
			methods(test)
				.forEach((method) -> assertThat(has(name, method)).as("%s.%s in %s", name, method, page).isTrue());
		});
	}

	private static Stream<String> methods(MatchResult test) {
		String methods = ((test.group(2) != null) ? test.group(2) : "") + test.group(3);
		return Pattern.compile("\\.(\\w+)").matcher(methods).results().map((method) -> method.group(1));
	}

	/** Itself, or the suite that it extends. */
	private static boolean has(String test, String method) {
		return SOURCES.getOrDefault(test, List.of())
			.stream()
			.map((path) -> Page.read(path).text())
			.anyMatch((source) -> {
				Matcher suite = Pattern.compile(" extends (\\w+)").matcher(source);
				return source.contains(" " + method + "(") || (suite.find() && has(suite.group(1), method));
			});
	}

	@ParameterizedTest
	@MethodSource("pages")
	void namedFilesAreThere(Page page) {
		FILE.matcher(page.prose())
			.results()
			.map((file) -> file.group(1))
			.forEach((file) -> assertThat(Page.ROOT.resolve(file)).as("%s in %s", file, page).exists());
	}

	@Test
	void everyPageIsInTheContents() throws IOException {
		Page index = Page.read(Page.FOLDER.resolve("index.adoc"));
		List<String> navigation = MACRO.matcher(Page.read(Page.FOLDER.resolve("html/nav.adoc")).text())
			.results()
			.map((link) -> link.group(1))
			.toList();
		List<Path> pages;
		try (Stream<Path> files = Stream.concat(Files.list(Page.FOLDER), Files.list(Page.DESIGN))) {
			pages = files.filter((file) -> file.toString().matches(".*\\.(adoc|md)") && !file.equals(index.path()))
				.toList();
		}
		assertThat(pages).map((page) -> Page.FOLDER.toUri().relativize(page.toUri()))
			.allSatisfy((page) -> assertThat(index.text()).containsAnyOf("xref:" + page, "link:" + page));
		assertThat(navigation).filteredOn((target) -> !target.startsWith(JAVADOC))
			.map((target) -> sourceOf(target.replace(".adoc", "")))
			.containsExactlyInAnyOrderElementsOf(pages);
		assertThat(navigation).filteredOn((target) -> target.startsWith(JAVADOC))
			.isNotEmpty()
			.allMatch((target) -> isThere(index, target));
	}

	@Test
	void summaryOnlyLinksToThePagesOfTheGuide() {
		String summary = Page.summary().text();
		assertThat(summary.substring(summary.indexOf("\n## ")).lines())
			.allMatch((line) -> line.matches("|## .+|- \\[.+]\\(\\S+\\)(: .+)?"));
		assertThat(Page.reference()).filteredOn((page) -> !page.path().startsWith(Page.DESIGN))
			.map((page) -> page.name().replace(".adoc", ".html"))
			.allMatch((name) -> name.equals("index.html") || summary.contains("(" + name + ")"));
	}

	@Test
	void packagesWhoseJavadocIsRecommendedArePublished() {
		Pattern advice = Pattern.compile("Javadoc\\s+of\\s+(?:the\\s+package\\s+)?`(io\\.quorumlock[a-z.]*)`");
		assertThat(Page.reference()
			.stream()
			.filter((page) -> !page.path().startsWith(Page.DESIGN))
			.flatMap((page) -> advice.matcher(page.text()).results())
			.map((found) -> found.group(1).replace('.', '/'))).isNotEmpty()
			.allMatch((folder) -> isInTheJavadoc(folder + "/package-summary.html", ""));
	}

	@Test
	void onlyTheArchitectureNamesTests() {
		assertThat(Page.reference()).filteredOn((page) -> TEST.matcher(page.prose()).find())
			.extracting(Page::name)
			.containsExactly("architecture.adoc");
	}

}
