package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ConnectionTenure}. */
class ConnectionTenureTests {

	private static final Duration IDLE = Duration.ofDays(1);

	@Test
	void idleConnectionEndsLaterThanItWasServed() {
		ConnectionTenure tenure = new ConnectionTenure();
		tenure.served(tenure.now() - IDLE.toNanos());
		assertThat(tenure.arguments().get(1)).isEqualTo("0");
		tenure.ended();
		List<String> arguments = tenure.arguments();
		assertThat(Long.parseLong(arguments.get(0))).isGreaterThanOrEqualTo(IDLE.toMillis());
		assertThat(Long.parseLong(arguments.get(1))).isLessThan(IDLE.toMillis());
	}

}
