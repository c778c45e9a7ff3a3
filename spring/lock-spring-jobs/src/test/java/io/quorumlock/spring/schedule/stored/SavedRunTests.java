package io.quorumlock.spring.schedule.stored;

import java.time.Instant;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SavedRun}.
 */
class SavedRunTests {

	/** What version 0.2 saves and reads. */
	@Test
	void runOfTheLastReleaseIsRead() {
		Instant due = Instant.parse("2026-12-22T00:25:00Z");
		String saved = "1797899100000 1797899100002 1797899101000 0 shop-1 b";
		SavedRun run = new SavedRun(due, due.plusMillis(2), due.plusSeconds(1), null, "shop-1 b");
		assertThat(SavedRun.parse(saved)).isEqualTo(run);
		assertThat(run.text()).isEqualTo(saved);
	}

	@Test
	void runThatIsReadEqualsTheOneThatWasSaved() {
		Instant due = Instant.parse("2026-12-22T00:25:11.663975063Z");
		SavedRun run = new SavedRun(due, due.plusNanos(1), due.plusSeconds(1), null, "instance");
		assertThat(SavedRun.parse(run.text())).isEqualTo(run);
		SavedRun success = new SavedRun(due, due.plusNanos(1), due.plusSeconds(1), due, "instance");
		assertThat(SavedRun.parse(success.text())).isEqualTo(success);
	}

}
