package io.quorumlock.redis.server;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.github.resilience4j.core.IntervalFunction;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class RedisNodeSettingsTests {

	@Test
	void durationsArePositive() {
		RedisNodeSettings settings = RedisNodeSettings.defaults();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> settings.withPatience(Duration.ZERO, Duration.ofSeconds(1)))
			.withMessageContaining("'handshakeTimeout'");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> settings.withPatience(Duration.ofSeconds(1), Duration.ZERO))
			.withMessageContaining("'silence'");
		assertThatIllegalArgumentException().isThrownBy(() -> settings.withMaxClockSkew(Duration.ofMillis(-1)))
			.withMessageContaining("'maxClockSkew'");
	}

	@Test
	void longestPausesAreRandomAndAtMostHalfASecond() {
		IntervalFunction pauses = RedisNodeSettings.defaults().reconnectPauses();
		List<Long> longest = IntStream.range(10, 1000).mapToObj(pauses::apply).distinct().toList();
		assertThat(longest).hasSizeGreaterThan(100).allMatch((millis) -> millis <= 500);
	}

	@Test
	void rollCallStaysSwitchedOffInEveryCopy() {
		Duration second = Duration.ofSeconds(1);
		RedisNodeSettings settings = RedisNodeSettings.defaults();
		assertThat(settings.callsRoll()).isTrue();
		assertThat(settings.withRollCall(false)
			.withMaxClockSkew(second)
			.withFailover(true, 1)
			.withParts(1)
			.withPatience(second, second)
			.withNodeTimeout(second)
			.callsRoll()).isFalse();
	}

	@Test
	void pausesStayWithinTheirBounds() {
		RedisNodeSettings settings = RedisNodeSettings.defaults();
		IntervalFunction pauses = settings.reconnectPauses();
		for (int attempt = 1; attempt <= 2000; attempt++) {
			assertThat(pauses.apply(attempt)).isBetween(settings.reconnectInitial().toMillis() / 2,
					settings.reconnectMax().toMillis());
		}
	}

}
