package io.quorumlock.election.term;

import java.time.Duration;
import java.util.function.Consumer;

import io.quorumlock.quorum.lease.RoleLease;
import io.quorumlock.time.EngineThread;

/**
 * Detects when a leader's lease is at risk, and when renewals succeed again. It is at
 * risk as soon as a renewal or an attempt to reconnect has failed on so many nodes that
 * the others are no quorum. It is also at risk if half of the lease time or less is left,
 * because a renewal is due after a third: the store is then slow, or this process was
 * paused. Used on the engine's thread only.
 */
final class LeaseRiskDetector {

	private final EngineThread thread;

	private final RoleLease lease;

	private final long leaseNanos;

	private final Consumer<Boolean> atRisk;

	private final Consumer<Boolean> overdue;

	private Runnable stopObserving = () -> {
	};

	private boolean risky;

	private boolean isOverdue;

	private boolean stopped;

	/**
	 * Creates a detector.
	 * @param overdue is told when half of the lease time has passed, and when such a
	 * lease is out of risk again. A short outage ends before that
	 */
	LeaseRiskDetector(EngineThread thread, RoleLease lease, Duration leaseTime, Consumer<Boolean> atRisk,
			Consumer<Boolean> overdue) {
		this.overdue = overdue;
		this.thread = thread;
		this.lease = lease;
		this.leaseNanos = leaseTime.toNanos();
		this.atRisk = atRisk;
	}

	boolean isAtRisk() {
		return this.risky;
	}

	void start() {
		this.stopObserving = this.lease.observeRisk(this::check);
		checkLater();
	}

	void stop() {
		this.stopped = true;
		this.stopObserving.run();
	}

	private void checkLater() {
		long spare = this.lease.held().remaining().toNanos() - this.leaseNanos / 2;
		this.thread.schedule((spare > 0) ? spare : this.leaseNanos / 20, () -> {
			if (isActive()) {
				checkLater();
				check();
			}
		});
	}

	private void check() {
		if (!isActive()) {
			return;
		}
		boolean isLate = this.lease.held().remaining().toNanos() <= this.leaseNanos / 2;
		boolean now = isLate || this.lease.isAtRisk();
		if (this.isOverdue ? !now : isLate) {
			this.isOverdue = isLate;
			this.overdue.accept(isLate);
		}
		if (now != this.risky) {
			this.risky = now;
			this.atRisk.accept(now);
		}
	}

	private boolean isActive() {
		return !this.stopped && this.lease.held().isHeld();
	}

}
