package io.quorumlock.node.set;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RegisteredLockManager}. */
class RegisteredLockManagerTests {

	private static final Pattern PROJECT_VERSION = Pattern.compile("<version>(\\d+)\\.(\\d+)\\.");

	@Test
	void idEndsWithTheMajorAndTheMinorVersionOfTheProject() throws IOException {
		Matcher version = PROJECT_VERSION.matcher(Files.readString(Project.ROOT.resolve("pom.xml")));
		assertThat(version.find()).isTrue();
		assertThat(RegisteredLockManager.ofApplication("shop", "ann", Duration.ofSeconds(30)).id())
			.as("the id, which ends with Member.VERSION")
			.matches("ann/[0-9a-f]{32}" + version.group(1) + version.group(2));
	}

}
