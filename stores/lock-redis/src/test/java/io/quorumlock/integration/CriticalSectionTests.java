package io.quorumlock.integration;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CriticalSection}.
 */
class CriticalSectionTests {

	@Test
	void seesAnOverlap(@TempDir Path directory) {
		CriticalSection section = CriticalSection.open(directory.resolve("section"));
		long first = section.enter(1);
		section.leave(1, first);
		assertThat(section.overlaps()).isZero();
		long second = section.enter(1);
		long third = section.enter(2);
		section.leave(1, second);
		section.leave(2, third);
		assertThat(section.overlaps()).isPositive();
		assertThat(section.visits()).isEqualTo(2);
	}

}
