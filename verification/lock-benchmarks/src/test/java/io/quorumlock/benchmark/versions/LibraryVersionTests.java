package io.quorumlock.benchmark.versions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests that no class of the present version reaches the class path of another. */
class LibraryVersionTests {

	@TempDir
	private Path checkout;

	@Test
	void jarsOfACheckoutReplaceTheModulesOfTheLibrary() throws IOException {
		Path core = create("lock-core/target/lock-core-0.9.0-SNAPSHOT.jar");
		Path jdbc = create("stores/lock-jdbc/target/lock-jdbc-0.9.0.jar");
		create("lock-core/target/lock-core-0.9.0-SNAPSHOT-tests.jar");
		create("verification/lock-testkit/target/lock-testkit-0.9.0.jar");
		Path shedLock = Path.of("/repository/shedlock-core-7.10.1.jar");
		Path testKit = Path.of("/project/verification/lock-testkit/target/classes");
		List<Path> present = List.of(Path.of("/project/lock-core/target/classes"), shedLock,
				Path.of("/repository/lock-jdbc-0.9.1-SNAPSHOT.jar"), testKit,
				Path.of("/project/spring/lock-spring-jpa/target/lock-spring-jpa-0.9.1-SNAPSHOT.jar"));
		assertThat(LibraryVersion.builtIn(this.checkout).replaceIn(present)).containsExactly(core, shedLock, jdbc,
				testKit);
		assertThat(LibraryVersion.PRESENT.replaceIn(present)).isEqualTo(present);
	}

	@Test
	void checkoutWithoutJarsIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> LibraryVersion.builtIn(this.checkout))
			.withMessageContaining("mvn package -DskipTests");
	}

	private Path create(String name) throws IOException {
		Path file = this.checkout.resolve(name);
		Files.createDirectories(file.getParent());
		return Files.createFile(file);
	}

}
