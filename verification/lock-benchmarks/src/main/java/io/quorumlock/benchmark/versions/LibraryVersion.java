package io.quorumlock.benchmark.versions;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.testkit.Project;

import org.springframework.util.Assert;

/**
 * A version of this library on which the programs of the benchmarks run. A class that
 * another version lacks is never taken from the present version.
 *
 * @param label its name in tables
 * @param modules returns what replaces a jar or a folder of the present version
 */
public record LibraryVersion(String label, Function<Path, List<Path>> modules) {

	/** The version that the benchmarks were built with. */
	public static final LibraryVersion PRESENT = new LibraryVersion("Quorum Lock", List::of);

	/** Finds the module in the path of a jar or of compiled classes. */
	private static final Pattern MODULE = Pattern
		.compile("/(lock-(?!benchmarks|testkit)[a-z-]+)(/target/classes|-\\d[^/]*\\.jar)$");

	/** Returns the core, Redis and the databases of a release, built from the history. */
	public static LibraryVersion released(String version) {
		return new LibraryVersion("Quorum Lock " + version,
				(present) -> List.of(Path.of(ReleasedVersion.jar(version))));
	}

	/** Returns the version that the system property {@code baseline} names, if any. */
	public static Optional<LibraryVersion> baseline() {
		return Optional.of(System.getProperty("baseline", ""))
			.filter((folder) -> !folder.isEmpty())
			.map((folder) -> builtIn(Project.ROOT.resolve(folder)));
	}

	/** Returns the version whose jars Maven has built in another checkout. */
	static LibraryVersion builtIn(Path checkout) {
		try (Stream<Path> files = Files.find(checkout, 4,
				(file, attributes) -> file.toString().matches(".*/target/[^/]*(\\d|SNAPSHOT)\\.jar"))) {
			Map<String, List<Path>> jars = files.collect(Collectors.groupingBy(LibraryVersion::moduleOf));
			Assert.isTrue(jars.containsKey("lock-core"),
					() -> "There are no jars of the library in " + checkout + ". Run 'mvn package -DskipTests' there");
			return new LibraryVersion("Baseline", (present) -> jars.getOrDefault(moduleOf(present), List.of()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read the checkout that -Dbaseline names", ex);
		}
	}

	/**
	 * Returns the module of this library to which an entry belongs, or an empty string.
	 */
	private static String moduleOf(Path entry) {
		Matcher module = MODULE.matcher(entry.toString());
		return module.find() ? module.group(1) : "";
	}

	/** Puts this version into a class path that has the present version. */
	public List<Path> replaceIn(List<Path> classPath) {
		return classPath.stream()
			.flatMap((entry) -> moduleOf(entry).isEmpty() ? Stream.of(entry) : this.modules.apply(entry).stream())
			.distinct()
			.toList();
	}

	/** Returns the class path of this JVM, with this version in it. */
	public String classPath() {
		List<Path> present = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
			.map(Path::of)
			.toList();
		return replaceIn(present).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
	}

}
