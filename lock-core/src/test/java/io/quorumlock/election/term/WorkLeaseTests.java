package io.quorumlock.election.term;

import java.util.concurrent.RejectedExecutionException;

import io.quorumlock.LossCause;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.WatchedLease;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A {@link WorkLease} ends once, and keeps saying how. */
class WorkLeaseTests {

	private final CallerLease term = new SteppedEngine().hold(SteppedEngine.ORDERS);

	private final LeaderGate gate = new LeaderGate(this.term, Runnable::run, () -> {
	});

	@Test
	void workThatEndsBeforeTheGateHearsOfTheLossIsTold() {
		WatchedLease work = enter(this.gate);
		this.term.lease().lose(LossCause.FORGOTTEN);
		work.finishWork();
		this.gate.cancelWork();
		work.assertOneEnd();
		assertThatThrownBy(work.lease()::ensureHeld).hasMessageContaining(LossCause.FORGOTTEN.phrase());
	}

	@Test
	void cancelledWorkStaysRevokedWhenTheRoleIsReleased() {
		WatchedLease work = enter(this.gate);
		this.gate.cancelWork();
		this.term.releaseUnconfirmed();
		assertThatThrownBy(work.lease()::ensureHeld).hasMessageContaining("outlasted the drain timeout");
	}

	@Test
	void lostWorkCanBeClosedAfterTheCallbackExecutorHasEnded() {
		LeaderGate late = new LeaderGate(this.term, (callback) -> {
			throw new RejectedExecutionException();
		}, () -> {
		});
		WatchedLease work = enter(late);
		this.term.lease().lose(LossCause.FORGOTTEN);
		work.finishWork();
		assertThat(late.inFlight()).isZero();
	}

	private static WatchedLease enter(LeaderGate gate) {
		gate.open();
		return new WatchedLease(gate.enter());
	}

}
