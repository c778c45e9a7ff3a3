package io.quorumlock.spring.architecture;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the BOM has all modules that are published, and no others, that their POMs
 * need nothing that is kept back, and that they fit on one module path.
 */
class PublishedModulesTests {

	private static final String MODULES_OF_OURS = "/project/dependencyManagement/dependencies/dependency"
			+ "[groupId='io.quorumlock' and not(type)]/artifactId";

	/** Includes the profiles, because the build of an application can activate them. */
	private static final String NEEDED_BY_APPLICATIONS = "//dependency"
			+ "[groupId='io.quorumlock' and not(scope='test')]";

	private static final Pattern REQUIRES = Pattern.compile("(?m)^\\s*requires (.+);");

	@Test
	void bomHasThemAll() throws Exception {
		assertThat(texts("lock-bom/pom.xml", MODULES_OF_OURS)).containsExactlyElementsOf(published());
	}

	@Test
	void onlyTestsDependOnTestJarsAndOnModulesThatAreKeptBack() throws Exception {
		List<String> published = published();
		for (String module : Stream.concat(Stream.of("."), publishedDirectories()).toList()) {
			assertThat(texts(module + "/pom.xml", NEEDED_BY_APPLICATIONS + "/artifactId")).as(module)
				.isSubsetOf(published);
			assertThat(texts(module + "/pom.xml", NEEDED_BY_APPLICATIONS + "[type or classifier]/artifactId"))
				.as("the test jars that " + module + " needs outside its tests")
				.isEmpty();
		}
	}

	@Test
	void noPackageIsInTwoModules() throws Exception {
		assertThat(publishedDirectories().flatMap((module) -> packages(module).stream()))
			.contains("io.quorumlock.annotation")
			.doesNotHaveDuplicates();
	}

	@Test
	void moduleDescriptorRequiresTheSpringModulesAndNoOtherLibrary() throws Exception {
		String own = "spring/lock-spring-module-path";
		List<String> expected = new ArrayList<>();
		for (String module : publishedDirectories().toList()) {
			if (module.matches("lock-core|spring/.*|lock-spring-boot-autoconfigure") && !module.equals(own)) {
				expected.add("transitive " + texts(module + "/pom.xml", "//java-module.name").get(0));
			}
		}
		String descriptor = Files.readString(Project.ROOT.resolve(own + "/src/main/module/module-info.java"));
		assertThat(REQUIRES.matcher(descriptor).results().map((found) -> found.group(1)))
			.containsExactlyInAnyOrderElementsOf(expected);
	}

	private static List<String> packages(String module) {
		Path sources = Project.ROOT.resolve(module + "/src/main/java");
		if (!Files.isDirectory(sources)) {
			return List.of();
		}
		try (Stream<Path> files = Files.walk(sources)) {
			return files.filter(Files::isRegularFile)
				.map((file) -> sources.relativize(file.getParent()).toString().replace(File.separatorChar, '.'))
				.distinct()
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static List<String> published() throws Exception {
		return publishedDirectories().map((module) -> Path.of(module).getFileName().toString()).sorted().toList();
	}

	private static Stream<String> publishedDirectories() throws Exception {
		List<String> modules = texts("pom.xml", "//modules/module");
		assertThat(modules).contains("lock-bom", "lock-core");
		return modules.stream().filter((module) -> !module.equals("lock-bom") && !isKeptBack(module));
	}

	private static boolean isKeptBack(String module) {
		try {
			return texts(module + "/pom.xml", "/project/properties/maven.deploy.skip").contains("true");
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static List<String> texts(String file, String path) throws Exception {
		Document document = DocumentBuilderFactory.newInstance()
			.newDocumentBuilder()
			.parse(Project.ROOT.resolve(file).toFile());
		NodeList found = (NodeList) XPathFactory.newInstance()
			.newXPath()
			.evaluate(path, document, XPathConstants.NODESET);
		return IntStream.range(0, found.getLength()).mapToObj((i) -> found.item(i).getTextContent().strip()).toList();
	}

}
