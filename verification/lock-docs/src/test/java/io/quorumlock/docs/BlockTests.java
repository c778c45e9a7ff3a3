package io.quorumlock.docs;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.docs.Page.Block;
import io.quorumlock.docs.Regions.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the code in the pages is compiled: each block is a region of a source.
 */
class BlockTests {

	/** Nothing that could be compiled or bound; {@code console} is compared elsewhere. */
	private static final Set<String> OTHERS = Set.of("", "console", "json", "sql", "xml");

	/** What a shell reads or prints: the style sheet wraps it. */
	private static final Set<String> WRAPPED = Set.of("", "console", "json");

	/** What fits beside the contents of a page, in a window of 1280 pixels. */
	private static final int LONGEST_LINE = 105;

	/** The source of a type that applications can import. */
	private static final Pattern PUBLISHED = Pattern
		.compile(".*/lock-(?!benchmarks)[a-z-]+/src/main/java/(io/quorumlock/(?:.+/)?)(\\w+)\\.java");

	private static final List<Region> REGIONS = Regions.all();

	static Stream<Block> blocks() {
		return Page.all().stream().flatMap((page) -> page.blocks().stream());
	}

	static Stream<Block> java() {
		return blocks().filter((block) -> block.language().equals("java"));
	}

	static Stream<Block> code() {
		return blocks().filter((block) -> Set.of("java", "kotlin").contains(block.language()));
	}

	@ParameterizedTest
	@MethodSource("code")
	void codeIsCompiled(Block block) {
		if (block.text().startsWith("package ")) {
			assertThat(Regions.sources()).as(block.toString())
				.anyMatch((file) -> Page.read(file).text().strip().equals(block.text()));
			return;
		}
		assertThat(REGIONS).extracting(Region::text)
			.withFailMessage("No source has a region 'tag::…[]' with what %s shows:%n%s", block, block.text())
			.contains(block.text());
	}

	@Test
	void everyRegionIsShown() {
		Set<String> shown = code().map(Block::text).collect(Collectors.toSet());
		assertThat(REGIONS).filteredOn((region) -> !shown.contains(region.text()))
			.extracting(Region::source, Region::name)
			.isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "shedlock-code", "lock4j-code" })
	void templateIsNoLongerThanTheIdiomThatItReplaces(String idiom) {
		String before = region(idiom + "-before");
		String after = region(idiom + "-after");
		assertThat(after.lines().count()).isLessThanOrEqualTo(before.lines().count());
		assertThat(after.replaceAll("\\s", "")).hasSizeLessThanOrEqualTo(before.replaceAll("\\s", "").length());
	}

	private static String region(String name) {
		return REGIONS.stream().filter((region) -> region.name().equals(name)).findFirst().orElseThrow().text();
	}

	@Test
	void everyTypeHasItsImport() {
		String guide = Page.reference()
			.stream()
			.filter((page) -> !page.path().startsWith(Page.DESIGN))
			.map(Page::text)
			.collect(Collectors.joining());
		// The guide shows the import, or names the package in its text
		assertThat(needed(java())).isNotEmpty()
			.allMatch((type) -> guide.contains(type) || guide.contains("`" + type.replaceFirst("\\.\\w+$", "`")));
	}

	private static Set<String> needed(Stream<Block> blocks) {
		Set<String> words = blocks
			.flatMap((block) -> Stream.of(block.text().replaceAll("\"[^\"]*\"", "").split("\\W+")))
			.collect(Collectors.toSet());
		return Regions.sources()
			.stream()
			.filter((source) -> !Page.read(source).text().contains("\n@Deprecated"))
			.map((source) -> PUBLISHED.matcher(source.toString().replace('\\', '/')))
			.filter((source) -> source.matches() && words.contains(source.group(2)))
			.map((source) -> source.group(1).replace('/', '.') + source.group(2))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	@Test
	void everyDependencyHasItsVersion() {
		String shown = firstVersion("README.md");
		String built = firstVersion("lock-bom/pom.xml");
		// Between two releases, the pages keep the last one
		if (shown.contains("-SNAPSHOT") || !built.contains("-SNAPSHOT")) {
			assertThat(shown).isEqualTo(built);
		}
		assertThat(blocks().filter((block) -> block.text().contains("<groupId>io.quorumlock"))).isNotEmpty()
			.allSatisfy((block) -> assertThat(block.text()).contains(shown));
	}

	private static String firstVersion(String file) {
		Matcher version = Pattern.compile("<version>.*</version>").matcher(Page.read(Page.ROOT.resolve(file)).text());
		assertThat(version.find()).isTrue();
		return version.group();
	}

	@ParameterizedTest
	@MethodSource("blocks")
	void linesFitOnThePage(Block block) {
		if (!WRAPPED.contains(block.language())) {
			assertThat(block.text().replace("\t", "    ").lines()).as(block.toString())
				.allSatisfy((line) -> assertThat(line).hasSizeLessThanOrEqualTo(LONGEST_LINE));
		}
	}

	@Test
	void everyBlockSaysWhatItIs() {
		Set<String> languages = blocks().map(Block::language).collect(Collectors.toCollection(TreeSet::new));
		languages.removeAll(OTHERS);
		assertThat(languages).containsExactly("java", "kotlin", "yaml");
		// One that the pattern does not find would not be tested
		for (Page page : Page.all()) {
			long asciidoc = page.text().lines().filter((line) -> line.startsWith("[source")).count();
			long markdown = page.text().lines().filter((line) -> line.startsWith("```")).count() / 2;
			assertThat(page.blocks()).as(page.name()).hasSize((int) (asciidoc + markdown));
		}
	}

}
