package io.quorumlock.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Records the signatures that a release offers. Only {@code src/release/signatures} runs
 * it, after it has compiled the sources of that release.
 */
class SignaturesRecorder {

	@Test
	void record() throws IOException {
		Signatures signatures = new Signatures(Offered.read());
		for (Path file : classes(Path.of(System.getProperty("signatures.of")))) {
			signatures.add(Files.readAllBytes(file));
		}
		assertThat(signatures.leaks()).isEmpty();
		Path jar = Offered.signatures(System.getProperty("signatures.version"));
		signatures.write(jar);
		assertThat(jar).isNotEmptyFile();
	}

	private static List<Path> classes(Path sources) throws IOException {
		try (Stream<Path> files = Files.walk(sources)) {
			return files.filter((file) -> file.toString().matches(".*/target/classes/.*\\.class")).toList();
		}
	}

}
