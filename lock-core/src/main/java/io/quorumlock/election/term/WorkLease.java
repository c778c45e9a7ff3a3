package io.quorumlock.election.term;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * The lease that one piece of a leader's work receives from the {@link LeaderGate}. It
 * has the lock name and the token of the term's lease. It is held until the work closes
 * it, the work is cancelled, or the term's lease is lost. Closing it does not release the
 * role.
 * <p>
 * The gate learns of a loss through a callback, which may be late. A work lease therefore
 * looks at the term's lease itself before it ends or says why it has ended.
 */
final class WorkLease implements Lease {

	private final LeaderGate gate;

	private final int number;

	private final List<Runnable> callbacks = new ArrayList<>(1);

	/** Changes only once, under the monitor of {@link #callbacks}. */
	private volatile State state = State.HELD;

	/** Whether the work goes on until the leader steps down, and then ends by itself. */
	private final boolean continuous;

	WorkLease(LeaderGate gate, int number, boolean continuous) {
		this.gate = gate;
		this.number = number;
		this.continuous = continuous;
	}

	boolean isContinuous() {
		return this.continuous;
	}

	@Override
	public LockName lock() {
		return this.gate.lease().lock();
	}

	@Override
	public FencingToken fencingToken() {
		return this.gate.lease().fencingToken();
	}

	@Override
	public Duration remaining() {
		return isHeld() ? this.gate.lease().remaining() : Duration.ZERO;
	}

	@Override
	public boolean isHeld() {
		return this.state == State.HELD && !this.gate.isCancelled() && this.gate.lease().isHeld();
	}

	@Override
	public void ensureHeld() {
		if (isHeld()) {
			return;
		}
		// If this lease has not ended yet, the term's lease has, or the gate is about to
		// cancel it
		cancel();
		if (this.state == State.RELEASED) {
			throw lost("was released");
		}
		if (this.state == State.REVOKED) {
			throw lost("was revoked, as the work outlasted the drain timeout");
		}
		this.gate.lease().ensureHeld();
	}

	private LeaseLostException lost(String phrase) {
		return new LeaseLostException(lock(), Duration.ZERO, fencingToken(), phrase);
	}

	@Override
	public void onLost(Runnable callback) {
		synchronized (this.callbacks) {
			if (this.state == State.RELEASED) {
				return;
			}
			if (this.state == State.HELD) {
				this.callbacks.add(callback);
				return;
			}
		}
		this.gate.callBack(callback);
	}

	/** Cancels the work, because the term's lease is lost or about to be given up. */
	void cancel() {
		end(this.gate.lease().isHeld() ? State.REVOKED : State.LOST);
	}

	private void end(State how) {
		List<Runnable> due;
		synchronized (this.callbacks) {
			if (this.state != State.HELD) {
				return;
			}
			this.state = how;
			due = (how == State.RELEASED) ? List.of() : List.copyOf(this.callbacks);
			this.callbacks.clear();
		}
		due.forEach(this.gate::callBack);
	}

	/** Always throws, because a work lease ends with its term. */
	@Override
	public boolean extend(@Nullable Duration maxHold, @Nullable Duration minHold) {
		throw new UnsupportedOperationException("The lease of a leader's work on '" + lock()
				+ "' cannot be extended, because it ends with the term. Remove the call of extend()");
	}

	@Override
	public Checkpoint checkpoint(String name) {
		return this.gate.lease().checkpoint(name);
	}

	@Override
	public CompletionStage<Void> release() {
		close();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public void close() {
		try {
			if (this.gate.isCancelled()) {
				cancel();
			}
			end(this.gate.lease().isHeld() ? State.RELEASED : State.LOST);
		}
		finally {
			this.gate.returned(this);
		}
	}

	/**
	 * Returns the number of this work lease, which is cheaper than an identity hash code.
	 * Few work leases of one gate have the same number at the same time.
	 */
	@Override
	public int hashCode() {
		return this.number;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other;
	}

	@Override
	public String toString() {
		return "WorkLease[" + this.gate.lease() + "]";
	}

	private enum State {

		HELD, RELEASED, REVOKED, LOST

	}

}
