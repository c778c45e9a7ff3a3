import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the jars of the published modules in a Maven repository: their license, their
 * manifest, their sources, and that they fit on one module path. Run it in the root of
 * the project as {@code java src/release/JarCheck.java REPOSITORY [javadoc]}. The second
 * argument also demands the Javadoc jars, with the offered types and no others.
 */
final class JarCheck {

	private static final Pattern MODULE = Pattern.compile("<artifactId>(lock-(?!bom<).+)</artifactId>");

	private static final Pattern GROUP = Pattern.compile("<groupId>(.+)</groupId>");

	private static final Pattern VERSION = Pattern.compile("<version>(.+)</version>");

	/** The page of a type in the Javadoc. The group is the outermost type. */
	private static final Pattern PAGE = Pattern.compile("((?:\\w+/)+[A-Z]\\w*)[.\\w]*\\.html");

	private static final Path OFFERED = Path.of("verification/lock-compatibility/src/offered/types.txt");

	private final List<String> problems = new ArrayList<>();

	private final String version;

	private JarCheck(String version) {
		this.version = version;
	}

	public static void main(String[] args) throws IOException {
		String bom = Files.readString(Path.of("lock-bom/pom.xml"));
		List<String> modules = MODULE.matcher(bom).results().map((found) -> found.group(1)).toList();
		JarCheck check = new JarCheck(VERSION.matcher(bom).results().findFirst().orElseThrow().group(1));
		String folder = GROUP.matcher(bom).results().findFirst().orElseThrow().group(1).replace('.', '/');
		List<Path> jars = new ArrayList<>();
		List<String> pages = new ArrayList<>();
		for (String module : modules) {
			String base = Path.of(args[0], folder, module, check.version, module + "-" + check.version).toString();
			Path jar = Path.of(base + ".jar");
			jars.add(jar);
			boolean hasCode = check.inspect(jar, module).stream().anyMatch((name) -> name.endsWith(".class"));
			check.inspectSources(Path.of(base + "-sources.jar"), module, hasCode);
			if (args.length > 1) {
				pages.addAll(check.inspect(Path.of(base + "-javadoc.jar"), module));
			}
		}
		check.inspectPackages(jars);
		if (args.length > 1) {
			check.inspectJavadoc(pages);
		}
		if (!check.problems.isEmpty()) {
			check.problems.forEach(System.err::println);
			System.exit(1);
		}
	}

	private void inspectJavadoc(List<String> pages) throws IOException {
		List<String> offered = Files.readAllLines(OFFERED)
			.stream()
			.filter((line) -> !line.isBlank() && !line.startsWith("#"))
			.map((line) -> line.split(" ")[0])
			.toList();
		List<String> missing = new ArrayList<>(offered);
		pages.stream().map(PAGE::matcher).filter(Matcher::matches).forEach((page) -> {
			String type = page.group(1).replace('/', '.');
			List<String> lines = List.of(type, type.replaceFirst("\\w+$", "*"));
			missing.removeAll(lines);
			if (lines.stream().noneMatch(offered::contains)) {
				report(OFFERED, "lacks " + type + ", which is in a Javadoc jar");
			}
		});
		missing.forEach((line) -> report(OFFERED, "lists " + line + ", which is in no Javadoc jar"));
	}

	/** Java refuses a module path on which two modules have the same package. */
	private void inspectPackages(List<Path> jars) {
		Map<String, Path> owners = new HashMap<>();
		for (Path jar : jars) {
			for (ModuleReference module : ModuleFinder.of(jar).findAll()) {
				for (String name : module.descriptor().packages()) {
					Path other = owners.put(name, jar);
					if (other != null) {
						report(jar, "has the package " + name + ", which is also in " + other.getFileName());
					}
				}
			}
		}
	}

	/**
	 * Returns the name that Java derives from the file name of a jar. The jars of version
	 * 0.5 had no other name, so applications on the module path require this one. That of
	 * the auto-configuration belongs to a descriptor, which passes on all Spring modules.
	 */
	private static String javaModuleName(String module) {
		return switch (module) {
			case "lock-spring-module-path" -> "lock.spring.boot.autoconfigure";
			case "lock-spring-boot-autoconfigure" -> "lock.spring.boot.wiring";
			default -> module.replace('-', '.');
		};
	}

	private void inspectSources(Path file, String module, boolean hasCode) throws IOException {
		if (inspect(file, module).stream().noneMatch((name) -> name.endsWith(".java")) && hasCode) {
			report(file, "has no .java files");
		}
	}

	/** Checks the license and the manifest of a jar, and returns the names of its entries. */
	private List<String> inspect(Path file, String module) throws IOException {
		if (!Files.exists(file)) {
			report(file, "is missing");
			return List.of();
		}
		try (JarFile jar = new JarFile(file.toFile())) {
			JarEntry license = jar.getJarEntry("META-INF/LICENSE");
			if (license == null || !Arrays.equals(jar.getInputStream(license).readAllBytes(),
					Files.readAllBytes(Path.of("LICENSE")))) {
				report(file, "lacks the project's license as META-INF/LICENSE");
			}
			Attributes manifest = jar.getManifest().getMainAttributes();
			if (!this.version.equals(manifest.getValue("Implementation-Version"))) {
				report(file, "lacks the Implementation-Version " + this.version);
			}
			if (!javaModuleName(module).equals(manifest.getValue("Automatic-Module-Name"))) {
				report(file, "has a wrong Automatic-Module-Name. Set the property java-module.name to "
						+ javaModuleName(module) + " in the POM of the module");
			}
			return jar.stream().map(JarEntry::getName).toList();
		}
	}

	private void report(Path file, String problem) {
		this.problems.add(file.getFileName() + " " + problem + ".");
	}

}
