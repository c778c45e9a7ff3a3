package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.function.Supplier;

import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Checks regularly whether a leader should hand over to a preferred candidate. Used on
 * the engine's thread only.
 */
final class PreemptionCheck {

	private final RoleContext context;

	private final CandidateTracker candidates;

	private final Supplier<@Nullable TermLifecycle> term;

	private Timers.@Nullable Timer next;

	PreemptionCheck(RoleContext context, CandidateTracker candidates, Supplier<@Nullable TermLifecycle> term) {
		this.context = context;
		this.candidates = candidates;
		this.term = term;
	}

	/**
	 * Steps down if a better candidate should take over, and otherwise schedules the next
	 * check.
	 */
	void check() {
		if (this.next != null) {
			this.next.cancel();
		}
		TermLifecycle current = this.term.get();
		if (current == null || current.isEnding()) {
			return;
		}
		StepDownPlan plan = this.candidates.preemption(current.led(), current.gate());
		if (plan != null) {
			current.stepDown(plan);
			return;
		}
		Duration interval = this.context.settings().retryInterval();
		this.next = this.context.schedule(interval.toNanos(), this::check);
	}

}
