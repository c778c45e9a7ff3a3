package io.quorumlock.testkit.rules;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no test is forgotten. An area of {@code .ci/deep} runs its classes whatever
 * their tags are, so it is enough that each class has an area.
 */
class AreasTests {

	private static final String NO_AREA = "none";

	private static final Pattern TEST = Pattern
		.compile("\n\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest)\\b");

	private static final Pattern SUPERTYPE = Pattern
		.compile("\n[a-z ]*class \\w+(?:<.*>)? (?:extends|implements) (\\w+)");

	private static final Pattern ABSTRACT = Pattern.compile("\n(public )?(abstract class|interface) ");

	private static final List<String> testClasses = new ArrayList<>();

	private static List<Row> rows;

	@BeforeAll
	static void read() throws IOException {
		rows = Files.readAllLines(Project.ROOT.resolve(".ci/areas.txt"))
			.stream()
			.filter((line) -> !line.isBlank() && !line.startsWith("#"))
			.map((line) -> line.split("\\s+"))
			.map((words) -> new Row(words[0], words[1]))
			.toList();
		Map<String, String> sources = new TreeMap<>();
		for (Path file : TestSources.all()) {
			sources.put(Project.ROOT.relativize(file).toString().replace(File.separatorChar, '/'),
					Files.readString(file));
		}
		sources.forEach((path, source) -> {
			if (isNamedAsATest(path) || (hasTests(source, sources) && !ABSTRACT.matcher(source).find())) {
				testClasses.add(path);
			}
		});
	}

	@Test
	void eachTestClassHasAnArea() {
		assertThat(testClasses).filteredOn((path) -> rowOf(path).isEmpty())
			.as("Add a line for these classes to .ci/areas.txt")
			.isEmpty();
	}

	@Test
	void eachTestClassHasANameUnderWhichItIsFound() {
		assertThat(testClasses).filteredOn((path) -> !isTool(path) && !isNamedAsATest(path))
			.as("No build runs these classes, because their names do not end with 'Tests'")
			.isEmpty();
	}

	@Test
	void onlyToolsAreLeftOut() {
		assertThat(testClasses).filteredOn((path) -> isTool(path) && isNamedAsATest(path))
			.as("Give these classes a real area in .ci/areas.txt")
			.isEmpty();
	}

	@Test
	void eachLineDecidesAboutSomeClass() {
		List<Row> unused = new ArrayList<>(rows);
		testClasses.forEach((path) -> rowOf(path).ifPresent(unused::remove));
		assertThat(unused).as("Correct or remove these lines of .ci/areas.txt").isEmpty();
	}

	@Test
	void deepRunKnowsEachArea() throws IOException {
		Matcher areas = Pattern.compile("\nareas=\\(([^)]+)\\)")
			.matcher(Files.readString(Project.ROOT.resolve(".ci/deep")));
		assertThat(areas.find()).isTrue();
		assertThat(rows).map(Row::area)
			.filteredOn((area) -> !area.equals(NO_AREA))
			.isSubsetOf(areas.group(1).split("\\s+"));
	}

	/** Returns whether a class declares or inherits a test. */
	private static boolean hasTests(String source, Map<String, String> sources) {
		Matcher supertype = SUPERTYPE.matcher(source);
		return TEST.matcher(source).find() || (supertype.find() && sources.keySet()
			.stream()
			.filter((path) -> path.endsWith("/" + supertype.group(1) + ".java"))
			.anyMatch((path) -> hasTests(sources.get(path), sources)));
	}

	private static boolean isNamedAsATest(String path) {
		return path.endsWith("Tests.java") || path.endsWith("Tests.kt");
	}

	private static boolean isTool(String path) {
		return rowOf(path).filter((row) -> row.area().equals(NO_AREA)).isPresent();
	}

	private static Optional<Row> rowOf(String path) {
		return rows.stream().filter((row) -> path.contains(row.partOfPath())).findFirst();
	}

	private record Row(String area, String partOfPath) {
	}

}
