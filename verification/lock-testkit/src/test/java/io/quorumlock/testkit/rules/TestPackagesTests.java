package io.quorumlock.testkit.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that no test can reach the package-private code of another module. */
class TestPackagesTests {

	private final List<Path> modules = Project.modules();

	@Test
	void noTestIsInAPackageOfAnotherModule() throws IOException {
		assertThat(TestSources.all().stream().map(Path::getParent).distinct()).isNotEmpty()
			.filteredOn(this::belongsToAnotherModule)
			.as("Move these tests to the module of their package, or give them a package of their own")
			.isEmpty();
	}

	private boolean belongsToAnotherModule(Path directory) {
		Path own = Project.moduleOf(directory);
		Path withLanguage = own.resolve("src/test").relativize(directory);
		Path info = withLanguage.subpath(1, withLanguage.getNameCount()).resolve("package-info.java");
		return this.modules.stream()
			.anyMatch((module) -> !module.equals(own) && Files.exists(module.resolve("src/main/java").resolve(info)));
	}

}
