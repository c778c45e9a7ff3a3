package io.quorumlock.quorum.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import org.jspecify.annotations.Nullable;

/**
 * The state of a lease. A lease is held until it is released or lost, whichever happens
 * first, and its state never changes after that. Any thread may end or check a lease, so
 * the whole state is a single reference. A thread that sees the loss therefore also sees
 * its cause.
 */
final class LeaseState {

	/** An updater needs less memory than an atomic reference in each of many leases. */
	private static final AtomicReferenceFieldUpdater<LeaseState, Phase> PHASE = AtomicReferenceFieldUpdater
		.newUpdater(LeaseState.class, Phase.class, "phase");

	private static final Phase HELD = new Held(List.of());

	private volatile Phase phase = HELD;

	boolean isHeld() {
		return this.phase instanceof Held;
	}

	/** Returns how the lease was lost, or {@code null} if it was not lost. */
	@Nullable LeaseLoss loss() {
		return (this.phase instanceof Lost lost) ? lost.how() : null;
	}

	/** Marks the lease as released. Returns {@code false} if it had already ended. */
	boolean release() {
		return PHASE.getAndUpdate(this, (now) -> (now instanceof Held) ? new Released() : now) instanceof Held;
	}

	/**
	 * Marks the lease as lost. Returns the callbacks that the caller must run, or
	 * {@code null} if the lease had already ended.
	 */
	@Nullable List<Runnable> lose(LeaseLoss how) {
		Phase before = PHASE.getAndUpdate(this, (now) -> (now instanceof Held) ? new Lost(how) : now);
		return (before instanceof Held held) ? held.callbacks() : null;
	}

	/**
	 * Registers a callback for the loss. Returns {@code false} if the lease is already
	 * lost, in which case the caller must run the callback.
	 */
	boolean onLost(Runnable callback) {
		return !(PHASE.updateAndGet(this,
				(now) -> (now instanceof Held held) ? held.with(callback) : now) instanceof Lost);
	}

	@Override
	public String toString() {
		return String.valueOf(this.phase);
	}

	private sealed interface Phase {

	}

	private record Held(List<Runnable> callbacks) implements Phase {

		Held with(Runnable callback) {
			List<Runnable> more = new ArrayList<>(this.callbacks);
			more.add(callback);
			return new Held(List.copyOf(more));
		}

		@Override
		public String toString() {
			return "held";
		}

	}

	private record Released() implements Phase {

		@Override
		public String toString() {
			return "released";
		}

	}

	private record Lost(LeaseLoss how) implements Phase {

		@Override
		public String toString() {
			return "lost";
		}

	}

}
