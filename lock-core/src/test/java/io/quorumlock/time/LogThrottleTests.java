package io.quorumlock.time;

import java.time.Duration;
import java.util.stream.IntStream;

import io.quorumlock.log.Loggers;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LogThrottleTests implements Ticker {

	private Duration time = Duration.ZERO;

	private final LogThrottle throttle = new LogThrottle(Loggers.get("throttled"), this, 2);

	@Test
	void burstIsFollowedByOneLineAMinuteAndComesBackAfterAQuietTime() {
		try (RecordedLog log = new RecordedLog("throttled")) {
			warn("first", 5);
			assertThat(log.warnings()).containsExactly("first", "first");
			assertThat(log.lines()).filteredOn("DEBUG first"::equals).hasSize(3);
			this.time = Duration.ofMinutes(1);
			warn("second", 2);
			assertThat(log.warnings()).hasSize(4).endsWith("second");
			assertThat(log.warnings().get(2)).startsWith("3 lines like the next one were left out");
			this.time = Duration.ofDays(1);
			warn("third", 5);
			assertThat(log.warnings()).filteredOn("third"::equals).hasSize(2);
		}
	}

	private void warn(String text, int times) {
		IntStream.range(0, times).forEach((line) -> this.throttle.atWarn().log(text));
	}

	@Override
	public long nanos() {
		return this.time.toNanos();
	}

	@Override
	public long wallMicros() {
		return 0;
	}

}
