package io.quorumlock.quorum.lease;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.LossCause;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.WatchedLease;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A holder acts after its {@link QuorumLease} has recorded a loss, and before the holder
 * has been told.
 */
class LossReportedAsReleaseTests {

	private final SteppedEngine engine = new SteppedEngine();

	private final CallerLease lease = this.engine.hold(SteppedEngine.ORDERS);

	private final WatchedLease holder = new WatchedLease(this.lease);

	@Test
	void ensureHeldNamesTheLoss() {
		duringTheLoss(this.holder::check);
	}

	@Test
	void releaseDoesNotHideTheLoss() {
		duringTheLoss(this.lease::releaseUnconfirmed);
	}

	@Test
	void causeIsKnown() {
		duringTheLoss(() -> assertThat(this.lease.lossCause()).isEqualTo(LossCause.FORGOTTEN));
	}

	private void duringTheLoss(Runnable action) {
		AtomicBoolean acted = new AtomicBoolean();
		// The losing thread queues the release on the nodes between the two steps
		this.engine.timers().beforeNextTask(() -> {
			CompletableFuture.runAsync(action).join();
			acted.set(true);
		});
		this.lease.lease().lose(LossCause.FORGOTTEN);
		assertThat(acted).isTrue();
		this.engine.assertEndedOnce(this.holder);
		assertThat(this.holder.wasLost()).isTrue();
		this.engine.assertNothingIsLeft();
	}

}
