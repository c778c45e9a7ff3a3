package io.quorumlock.quorum.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import org.jspecify.annotations.Nullable;

/**
 * The state of a lease: held until it is released or lost, whichever comes first, and
 * final from then on. Any thread may end the lease or check it, so the state is a single
 * reference: a thread that sees the lease lost also sees the cause, and nothing
 * overwrites it.
 */
final class LeaseState {

	/** An updater instead of an atomic reference, as many leases are held at a time. */
	private static final AtomicReferenceFieldUpdater<LeaseState, Phase> PHASE = AtomicReferenceFieldUpdater
		.newUpdater(LeaseState.class, Phase.class, "phase");

	private static final Phase HELD = new Held(List.of());

	private volatile Phase phase = HELD;

	boolean isHeld() {
		return this.phase instanceof Held;
	}

	/** How the lease was lost, {@code null} if it was not. */
	@Nullable Loss loss() {
		return (this.phase instanceof Lost lost) ? lost.how() : null;
	}

	/** By the holder; {@code false} if the lease had ended before. */
	boolean release() {
		return PHASE.getAndUpdate(this, (now) -> (now instanceof Held) ? new Released() : now) instanceof Held;
	}

	/** Returns the callbacks to run, {@code null} if the lease had ended before. */
	@Nullable List<Runnable> lose(Loss how) {
		Phase before = PHASE.getAndUpdate(this, (now) -> (now instanceof Held) ? new Lost(how) : now);
		return (before instanceof Held held) ? held.callbacks() : null;
	}

	/** Returns {@code false} if it is lost already: the caller has to run it then. */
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

	private record Lost(Loss how) implements Phase {

		@Override
		public String toString() {
			return "lost";
		}

	}

}
