package io.quorumlock.node.connection;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.ManualTimers;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReconnectSchedulerTests {

	private final ManualTimers timers = new ManualTimers();

	private final AtomicInteger attempts = new AtomicInteger();

	private final ReconnectScheduler reconnect = new ReconnectScheduler(this.timers,
			IntervalFunction.ofExponentialBackoff(100, 2, 300), this.attempts::incrementAndGet);

	@Test
	void pausesGrowToTheirLimit() {
		int[] pauses = { 100, 200, 300, 300 };
		for (int i = 0; i < pauses.length; i++) {
			this.reconnect.later();
			this.timers.advance(Duration.ofMillis(pauses[i] - 1));
			assertThat(this.attempts).hasValue(i);
			this.timers.advance(Duration.ofMillis(1));
			assertThat(this.attempts).hasValue(i + 1);
		}
	}

	@Test
	void successStartsPausesAnew() {
		this.reconnect.later();
		this.timers.advance(Duration.ofMillis(100));
		this.reconnect.later();
		this.timers.advance(Duration.ofMillis(200));
		this.reconnect.succeeded();
		this.reconnect.later();
		this.timers.advance(Duration.ofMillis(100));
		assertThat(this.attempts).hasValue(3);
	}

	@Test
	void oneAttemptIsPlannedAtATime() {
		this.reconnect.later();
		this.reconnect.later();
		this.timers.advance(Duration.ofSeconds(1));
		assertThat(this.attempts).hasValue(1);
	}

	@Test
	void onlyRenewalsEndAPauseAndNotForEver() {
		this.reconnect.later();
		this.reconnect.notSent(List.of(new Operation.QueryStatus(1)));
		assertThat(this.attempts).hasValue(0);
		for (int i = 0; i < 100; i++) {
			this.reconnect.notSent(List.of(new Operation.Renew(new SessionId("session-of-a-holder"), 1000)));
			this.reconnect.later();
		}
		assertThat(this.attempts).hasValue(29);
		assertThat(this.timers.pending()).isOne();
	}

	@Test
	void usualPausesAreRandomAndNeverExceedTheLongest() {
		IntervalFunction pauses = ReconnectScheduler.pauses(Duration.ofMillis(50), Duration.ofMillis(500));
		List<Long> millis = IntStream.rangeClosed(10, 2000).mapToObj(pauses::apply).toList();
		assertThat(millis).allMatch((pause) -> pause >= 100 && pause <= 500);
		assertThat(Set.copyOf(millis)).hasSizeGreaterThan(50);
	}

	@Test
	void wrongPasswordIsTriedLessOftenThanAServerThatIsDown() {
		this.reconnect.later(new NodeProblem(NodeProblem.Kind.CREDENTIALS, "wrong password"));
		this.timers.advance(Duration.ofMillis(999));
		assertThat(this.attempts).hasValue(0);
		this.timers.advance(Duration.ofMillis(1));
		this.reconnect.later(NodeProblem.unreachable("refused"));
		this.timers.advance(Duration.ofMillis(200));
		assertThat(this.attempts).hasValue(2);
	}

	@Test
	void firstFailedAttemptOfEachOutageIsReported() {
		AtomicInteger reports = new AtomicInteger();
		this.reconnect.onFailed(reports::incrementAndGet);
		for (int expected : new int[] { 0, 1, 1, 1 }) {
			this.reconnect.later();
			assertThat(reports).hasValue(expected);
			this.timers.advance(Duration.ofSeconds(1));
		}
		this.reconnect.succeeded();
		this.reconnect.later();
		this.timers.advance(Duration.ofSeconds(1));
		this.reconnect.later();
		assertThat(reports).hasValue(2);
	}

	@Test
	void stopEndsAttempts() {
		this.reconnect.later();
		this.reconnect.stop();
		this.reconnect.later();
		this.reconnect.now();
		assertThat(this.timers.pending()).isZero();
		assertThat(this.attempts).hasValue(0);
	}

}
