package io.quorumlock.simulation;

import java.util.Objects;

import io.quorumlock.Lease;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * One lease on one name as the oracle sees it.
 */
final class HeldRecord {

	private final Lease lease;

	private final SimulatedProcess process;

	private final String name;

	private final long token;

	private @Nullable Moment deadline;

	private long clockSetting;

	private long endsAt;

	private @Nullable Moment passedDeadline;

	private int lossSignals;

	private boolean released;

	HeldRecord(Lease lease, String name, SimulatedProcess process) {
		this.lease = lease;
		this.process = process;
		this.name = name;
		this.token = lease.fencingToken().value();
	}

	Lease lease() {
		return this.lease;
	}

	String name() {
		return this.name;
	}

	SimulatedProcess process() {
		return this.process;
	}

	long token() {
		return this.token;
	}

	/** Whether another holder of the same process has handed the lease on to this one. */
	boolean isHandedOn() {
		return this.token != grantedToken();
	}

	/** The token of the lease on the nodes. */
	long grantedToken() {
		return EngineAccess.grantedToken(this.lease);
	}

	boolean isHeld() {
		return !this.process.isDead() && EngineAccess.wouldBeHeld(this.lease, this.process.clock());
	}

	/** Whether it may be held now or later, according to its own state. */
	boolean isLive() {
		return !this.process.isDead() && !EngineAccess.hasEnded(this.lease);
	}

	/**
	 * Updates the deadline.
	 * @return whether it has moved since the last call, or its clock has been set
	 */
	boolean follow() {
		Moment current = EngineAccess.deadline(this.lease);
		long setting = this.process.clock().wallOffsetMicros();
		if (current.equals(this.deadline) && setting == this.clockSetting) {
			return false;
		}
		this.deadline = current;
		this.clockSetting = setting;
		this.endsAt = this.process.clock().trueTimeOf(current);
		return true;
	}

	/** The true time from which the holder no longer reports the lease as held. */
	long endsAt() {
		return this.endsAt;
	}

	/** Returns the true time until the monotonic clock reaches the deadline. */
	long monotonicNanosLeft() {
		SimulatedClock clock = this.process.clock();
		return clock.trueNanos(Math.max(0, EngineAccess.deadline(this.lease).nanos() - clock.nanos()));
	}

	/** The deadline has passed, whether or not the holder has noticed. */
	void pass() {
		this.passedDeadline = this.deadline;
	}

	boolean hasPassed() {
		return this.passedDeadline != null;
	}

	/** The deadline has not passed any more, as the clock was set back. */
	boolean hasReturned() {
		return Objects.equals(this.passedDeadline, this.deadline);
	}

	void returned() {
		this.passedDeadline = null;
	}

	void lost() {
		this.lossSignals++;
	}

	int lossSignals() {
		return this.lossSignals;
	}

	void release() {
		this.released = true;
	}

	boolean isReleased() {
		return this.released;
	}

}
