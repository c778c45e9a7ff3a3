package io.quorumlock.quorum.link;

import java.time.Duration;

import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeCircuitBreaker}.
 */
class NodeCircuitBreakerTests {

	/** The calls are written as + for a success, - for a failure and r for a reset. */
	@ParameterizedTest
	@CsvSource({ "++++++++, CLOSED", "-----, CLOSED", "------, OPEN", "++---, CLOSED", "+++---, OPEN",
			"++++++++--, CLOSED", "++++++++---, OPEN", "------+, CLOSED", "------r, CLOSED", "+++r---, CLOSED" })
	void opensWhenHalfOfTheLastSixCallsHaveFailed(String calls, String state) {
		// Holds at any speed: the breaker does not use these timeouts
		LinkSettings settings = LinkSettings.withTimeouts(TestTimeouts.LIMIT, TestTimeouts.LIMIT, Duration.ZERO);
		NodeCircuitBreaker breaker = new NodeCircuitBreaker("a", settings, Ticker.system());
		for (int i = 0; i < calls.length(); i++) {
			switch (calls.charAt(i)) {
				case '+' -> breaker.succeeded(1);
				case '-' -> breaker.failed(1, "no answer");
				default -> breaker.reset();
			}
		}
		assertThat(breaker.state()).isEqualTo(state);
		assertThat(breaker.isClosed()).isEqualTo(breaker.permits()).isEqualTo(state.equals("CLOSED"));
	}

}
