package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The directories of this project, for tests that read files outside their own module.
 */
public final class Project {

	/** The absolute path of the directory with the parent POM. */
	public static final Path ROOT = findRoot();

	private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

	private Project() {
	}

	/**
	 * Returns the directories of all modules, including those that only a profile builds.
	 */
	public static List<Path> modules() {
		try {
			return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
				.results()
				.map((module) -> ROOT.resolve(module.group(1)))
				.distinct()
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the directory of the module that contains the given absolute path. */
	public static Path moduleOf(Path file) {
		return modules().stream()
			.filter(file::startsWith)
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(file + " belongs to no module"));
	}

	private static Path findRoot() {
		Path start = Path.of("").toAbsolutePath();
		for (Path directory = start; directory != null; directory = directory.getParent()) {
			if (Files.isDirectory(directory.resolve(".mvn"))) {
				return directory;
			}
		}
		throw new IllegalStateException("Run the tests in a directory of the project, and not in " + start);
	}

}
