package io.quorumlock.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.asm.ClassReader;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code types.txt} has what the reference names, and that a user can tell
 * what is internal.
 */
class OfferedTests {

	private static final String PACKAGE = ".package-info";

	private static final String INTERNAL = "is internal and may change in any version";

	/** Leaves a member out of the published Javadoc. */
	private static final String HIDDEN = "@hidden";

	/** How the library works, and types that are only written as values of properties. */
	private static final Set<String> OTHER_PAGES = Set.of("architecture.adoc", "upgrading.adoc", "how-it-works.adoc",
			"properties.adoc");

	private static final Offered OFFERED = Offered.read();

	/** Public types that are not nested, and packages, of all published modules. */
	private static final Set<String> NAMES = names();

	private static final Set<String> TYPES = NAMES.stream()
		.filter((name) -> !name.endsWith(PACKAGE))
		.collect(Collectors.toCollection(TreeSet::new));

	private static Set<String> names() {
		Set<String> names = new TreeSet<>();
		try {
			for (Resource file : files()) {
				try (InputStream stream = file.getInputStream()) {
					ClassReader reader = new ClassReader(stream);
					String name = Type.getObjectType(reader.getClassName()).getClassName();
					if (((reader.getAccess() & Opcodes.ACC_PUBLIC) != 0 || name.endsWith(PACKAGE))
							&& !name.contains("$") && !isOfTests(name)) {
						names.add(name);
					}
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return names;
	}

	private static boolean isOfTests(String name) {
		return name.startsWith(OfferedTests.class.getPackageName()) || name.startsWith(Await.class.getPackageName());
	}

	private static Resource[] files() throws IOException {
		return new PathMatchingResourcePatternResolver().getResources("classpath*:io/quorumlock/**/*.class");
	}

	@Test
	void everyLineMeansSomething() {
		assertThat(OFFERED.lines()).isNotEmpty()
			.allSatisfy((line) -> assertThat(TYPES)
				.anyMatch((type) -> line.equals(type) || line.equals(packageOf(type) + ".*")));
	}

	@Test
	void whatTheReferenceNamesIsOffered() throws IOException {
		Set<String> words = new TreeSet<>();
		try (Stream<Path> pages = Files.walk(Project.ROOT.resolve("src/docs"))) {
			for (Path page : Stream.concat(pages, Stream.of(Project.ROOT.resolve("README.md"))).toList()) {
				if (page.toString().matches(".*\\.(adoc|txt|md)")
						&& !OTHER_PAGES.contains(page.getFileName().toString())) {
					words.addAll(code(Files.readString(page)));
				}
			}
		}
		assertThat(TYPES).filteredOn((type) -> words.contains(type.replaceFirst(".*\\.", "")))
			.hasSizeGreaterThan(20)
			.allMatch(OFFERED::hasType);
	}

	/** The names in blocks of source, and between backticks. */
	private static List<String> code(String page) {
		return Pattern.compile("^(----|```)\\w*$.*?^\\1$|`[^`\n]+`", Pattern.MULTILINE | Pattern.DOTALL)
			.matcher(page)
			.results()
			.flatMap((code) -> Stream.of(code.group().replaceAll("\"[^\"]*\"", "").split("\\W+")))
			.toList();
	}

	@Test
	void membersNeedNoInternalType() throws IOException {
		Signatures signatures = new Signatures(OFFERED);
		for (Resource file : files()) {
			signatures.add(file.getContentAsByteArray());
		}
		assertThat(signatures.leaks()).as("Offer the type, or mark the member as internal").isEmpty();
	}

	/**
	 * Applications exclude an auto-configuration by its name, so it keeps its package,
	 * together with its properties.
	 */
	@Test
	void packagesOfOfferedTypesHaveNoOtherPublicTypes() {
		Set<String> packages = TYPES.stream()
			.filter(OFFERED::hasType)
			.map(OfferedTests::packageOf)
			.collect(Collectors.toSet());
		assertThat(TYPES).filteredOn((type) -> packages.contains(packageOf(type)) && !OFFERED.hasType(type))
			.allMatch((type) -> type.matches(".*\\.autoconfigure\\..*(AutoConfiguration|LockProperties)"));
	}

	@Test
	void noPackageLiesInTwoJars() {
		assertThat(TYPES).allSatisfy((type) -> assertThat(Project.modules())
			.filteredOn((module) -> Files.exists(module.resolve(pathOf(type))))
			.hasSize(1));
	}

	@Test
	void internalMembersOfOfferedTypesSaySo() {
		assertThat(OFFERED.lines().flatMap(OfferedTests::internalMembers)).hasSizeGreaterThan(20)
			.allSatisfy((declaration) -> assertThat(declaration).contains(INTERNAL, HIDDEN));
	}

	@Test
	void nothingElseIsHiddenFromTheJavadoc() {
		assertThat(TYPES).filteredOn(OFFERED::hasType).allSatisfy((type) -> {
			long listed = OFFERED.lines().filter(type::equals).flatMap(OfferedTests::internalMembers).count();
			assertThat(StringUtils.countOccurrencesOf(source(type), HIDDEN)).as("hidden members of " + type)
				.isEqualTo(listed);
		});
	}

	/** Returns the declarations of the internal members, each with its Javadoc. */
	private static Stream<String> internalMembers(String type) {
		String simpleName = type.replaceFirst(".*\\.", "");
		return OFFERED.internalMembers(type).stream().flatMap((member) -> {
			String start = member.replace("<init>", simpleName).replaceFirst("\\)$", "");
			List<String> declarations = Pattern
				.compile("(/\\*\\*(?:[^*]++|\\*(?!/))*+\\*/\\s+)?(@\\S+\\s+)*(public|static) ([^(;={]* )?"
						+ Pattern.quote(start.contains("(") ? start : start + "("))
				.matcher(source(type))
				.results()
				.map(MatchResult::group)
				// In an interface, a static method is public without saying so
				.filter((found) -> found.contains("public ") || source(type).contains("interface " + simpleName))
				.map((found) -> found.replaceAll("\\s+(\\* )?", " "))
				.toList();
			assertThat(declarations).as("declarations of %s in %s", member, type).isNotEmpty();
			return declarations.stream();
		});
	}

	private static String source(String type) {
		Path file = Path.of("src/main/java", type.replace('.', '/') + ".java");
		try {
			return Files.readString(Project.modules()
				.stream()
				.map((module) -> module.resolve(file))
				.filter(Files::exists)
				.findFirst()
				.orElseThrow());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static Stream<Path> packages() {
		return Project.modules()
			.stream()
			.flatMap((module) -> NAMES.stream().map((name) -> module.resolve(pathOf(name))))
			.distinct()
			.filter(Files::exists)
			.sorted();
	}

	private static Path pathOf(String type) {
		return Path.of("src/main/java", type.split("\\.")).resolveSibling("package-info.java");
	}

	@ParameterizedTest
	@MethodSource("packages")
	void packageSaysWhatIsInternal(Path file) throws IOException {
		Map<Boolean, List<String>> links = TYPES.stream()
			.filter((type) -> file.endsWith(pathOf(type)))
			.collect(Collectors.partitioningBy(OFFERED::hasType, Collectors
				.mapping((type) -> "{@link " + type.replaceFirst(".*\\.", "") + "}", Collectors.toList())));
		List<String> offered = links.get(true);
		List<String> internal = links.get(false);
		String text = Files.readString(file).replaceAll("\\s+(\\* )?", " ");
		if (offered.isEmpty()) {
			assertThat(text).startsWith("/** This package " + INTERNAL + ".");
		}
		else if (internal.isEmpty()) {
			assertThat(text).doesNotContain(INTERNAL);
		}
		else {
			assertThat(text).startsWith("/** This package " + INTERNAL + ", except for " + enumeration(offered) + ".");
		}
	}

	private static String enumeration(List<String> links) {
		int last = links.size() - 1;
		return (last == 0) ? links.get(0) : String.join(", ", links.subList(0, last)) + " and " + links.get(last);
	}

	private static String packageOf(String type) {
		return type.replaceFirst("\\.\\w+$", "");
	}

}
