package io.quorumlock.spring.leader;

import java.time.Duration;
import java.util.List;

import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.testing.ManualTimers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReadinessListener}.
 */
class ReadinessListenerTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final Duration ALMOST = TIMEOUT.minusMillis(1);

	private static final Duration THE_REST = Duration.ofMillis(1);

	private static final String PAUSE = ": " + new LeadershipCommand.Pause(PauseReason.UNHEALTHY);

	private static final String RESUME = ": " + new LeadershipCommand.Resume(PauseReason.UNHEALTHY);

	private final FakeLeaderElection election = new FakeLeaderElection();

	private final ManualTimers timers = new ManualTimers();

	private final ReadinessListener readinessListener = new ReadinessListener(this.election, TIMEOUT, this.timers);

	@BeforeEach
	void start() {
		this.election.campaigns.addAll(List.of("reports", "mail"));
		this.readinessListener.start();
		accept();
	}

	@Test
	void rolesAreGivenUpOnceTrafficWasRefusedForLong() {
		refuse();
		this.timers.advance(ALMOST);
		assertThat(this.election.commands).isEmpty();
		this.timers.advance(THE_REST);
		assertThat(this.election.commands).containsExactly("reports" + PAUSE, "mail" + PAUSE);
		this.timers.advance(TIMEOUT);
		assertThat(this.election.commands).hasSize(2);
	}

	@Test
	void shortUnreadinessKeepsTheRoles() {
		refuse();
		this.timers.advance(ALMOST);
		accept();
		this.timers.advance(TIMEOUT);
		assertThat(this.election.commands).isEmpty();
	}

	@Test
	void eachRefusalIsCountedAnew() {
		refuse();
		this.timers.advance(ALMOST);
		accept();
		refuse();
		this.timers.advance(ALMOST);
		assertThat(this.election.commands).isEmpty();
		this.timers.advance(THE_REST);
		assertThat(this.election.commands).hasSize(2);
	}

	@Test
	void refusalThatIsRepeatedIsNotCountedAnew() {
		refuse();
		this.timers.advance(ALMOST);
		refuse();
		this.timers.advance(THE_REST);
		assertThat(this.election.commands).hasSize(2);
	}

	@Test
	void campaignsGoOnOnceTrafficWasAcceptedForAsLong() {
		refuse();
		this.timers.advance(TIMEOUT);
		this.election.commands.clear();
		accept();
		this.timers.advance(ALMOST);
		refuse();
		accept();
		this.timers.advance(ALMOST);
		assertThat(this.election.commands).isEmpty();
		this.timers.advance(THE_REST);
		assertThat(this.election.commands).containsExactly("reports" + RESUME, "mail" + RESUME);
		refuse();
		this.timers.advance(TIMEOUT);
		assertThat(this.election.commands).endsWith("reports" + PAUSE, "mail" + PAUSE);
	}

	@Test
	void timerThatIsCancelledTooLateChangesNothing() {
		this.timers.cancelTooLate();
		refuse();
		this.timers.advance(ALMOST);
		accept();
		refuse();
		this.timers.advance(THE_REST);
		assertThat(this.election.commands).isEmpty();
		this.timers.advance(TIMEOUT);
		assertThat(this.election.commands).hasSize(2);
	}

	@Test
	void refusalOfAnApplicationThatShutsDownIsNoReason() {
		refuse();
		this.readinessListener.stop();
		assertThat(this.readinessListener.isRunning()).isFalse();
		refuse();
		this.timers.advance(TIMEOUT);
		assertThat(this.election.commands).isEmpty();
	}

	private void refuse() {
		publish(ReadinessState.REFUSING_TRAFFIC);
	}

	private void accept() {
		publish(ReadinessState.ACCEPTING_TRAFFIC);
	}

	private void publish(ReadinessState state) {
		this.readinessListener.onApplicationEvent(new AvailabilityChangeEvent<>(this, state));
	}

}
