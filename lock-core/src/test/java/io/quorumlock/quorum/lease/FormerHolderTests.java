package io.quorumlock.quorum.lease;

import java.time.Duration;

import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.testing.SteppedEngine;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What was meant to end one caller's lease must not end that of the next caller. */
class FormerHolderTests {

	private static final Duration MAX_HOLD = Duration.ofSeconds(77);

	private final SteppedEngine engine = new SteppedEngine();

	private final CallerLease former = this.engine.hold(SteppedEngine.ORDERS.withMaxHold(MAX_HOLD));

	@Test
	void timerForMaxHoldThatWasCancelledTooLateEndsNothing() {
		assertHarmlessAfterHandOff(this.engine.timers().setFor(MAX_HOLD).get(0));
	}

	@Test
	void revokingAReleasedLeaseEndsNothing() {
		assertHarmlessAfterHandOff(() -> EngineAccess.revoke(this.former));
	}

	private void assertHarmlessAfterHandOff(Runnable late) {
		SteppedEngine.Caller next = this.engine.ask();
		this.former.releaseUnconfirmed();
		assertThat(next.lease().lease()).isSameAs(this.former.lease());
		this.engine.timers().asEngine(late);
		assertThat(next.lease().isHeld()).isTrue();
	}

}
