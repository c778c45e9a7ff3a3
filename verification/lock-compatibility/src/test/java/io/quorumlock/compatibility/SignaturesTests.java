package io.quorumlock.compatibility;

import java.io.IOException;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The signatures that the releases offer are recorded without code, and the build
 * compares them with today's classes. This test keeps their types on the list of what is
 * offered.
 */
class SignaturesTests {

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3", "0.4", "0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3" })
	void whatWasReleasedIsStillOffered(String release) throws IOException {
		Offered offered = Offered.read();
		try (JarFile jar = new JarFile(Offered.signatures(release).toFile())) {
			assertThat(jar.stream().map(ZipEntry::getName)).hasSizeGreaterThan(100)
				.allMatch((file) -> offered.hasType(file.replace(".class", "").replace('/', '.')));
		}
	}

}
