package io.quorumlock.testkit.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.testkit.Project;

/** Finds the source files of the tests of all modules. */
final class TestSources {

	private TestSources() {
	}

	static List<Path> all() throws IOException {
		List<Path> sources = new ArrayList<>();
		for (Path module : Project.modules()) {
			Path tests = module.resolve("src/test");
			if (Files.isDirectory(tests)) {
				try (Stream<Path> files = Files.walk(tests)) {
					files.filter((file) -> file.toString().matches(".*\\.(java|kt)")).forEach(sources::add);
				}
			}
		}
		return sources.stream().sorted().toList();
	}

}
