package io.quorumlock.election.term;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Waits for the {@link StepDownPreparation preparations} of one term, and measures how
 * much of the drain timeout they use. Used on the engine's thread only.
 */
final class TermPreparation {

	private final RoleContext context;

	private final LeaderGate gate;

	private final List<Runnable> waiting = new ArrayList<>();

	private @Nullable Long begunAt;

	private @Nullable Long finishedAt;

	private boolean waitIsOver;

	TermPreparation(RoleContext context, LeaderGate gate) {
		this.context = context;
		this.gate = gate;
	}

	/**
	 * Begins the preparations unless they have begun, and runs a task after them. If
	 * there is nothing to wait for, the task runs within this call.
	 */
	void prepare(Duration drainTimeout, Runnable next) {
		if (this.waitIsOver || this.context.preparations().isEmpty() || !this.gate.isOpen()) {
			next.run();
			return;
		}
		this.waiting.add(next);
		if (this.begunAt == null) {
			this.begunAt = this.context.nanos();
			CompletableFuture<?> unused = CompletableFuture
				.allOf(this.context.preparations()
					.stream()
					.map((each) -> each.begin(this.gate.number(), drainTimeout))
					.toArray(CompletableFuture<?>[]::new))
				.whenComplete((done, failure) -> this.context.later(this::finished));
		}
		// The last eighth is kept for the event listeners and the other work of the role
		this.context.schedule(drainTimeout.toNanos() / 8 * 7, this::endWait);
	}

	/** Returns what the preparations have left of a drain timeout. */
	Duration remainderOf(Duration drainTimeout) {
		if (this.begunAt == null) {
			return drainTimeout;
		}
		long until = (this.finishedAt != null) ? this.finishedAt : this.context.nanos();
		Duration remainder = drainTimeout.minusNanos(until - this.begunAt);
		return remainder.isNegative() ? Duration.ZERO : remainder;
	}

	private void finished() {
		this.finishedAt = this.context.nanos();
		endWait();
	}

	private void endWait() {
		this.waitIsOver = true;
		this.waiting.forEach(Runnable::run);
		this.waiting.clear();
	}

}
