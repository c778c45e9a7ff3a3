package io.quorumlock.election.term;

import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;

import io.quorumlock.quorum.engine.Coordination;
import io.quorumlock.time.Timers;

/**
 * What a campaign shares with its terms: the role, its settings, the engine that talks to
 * the store, and the delivery of events.
 */
public record RoleContext(String role, Coordination engine, RoleSettings settings, RoleEventDispatcher events,
		LeaderGate.Factory gates, Collection<StepDownPreparation> preparations) {

	public String self() {
		return this.engine.settings().instanceId();
	}

	/** Returns how long the leader's lease lasts without a renewal. */
	public Duration leaseTime() {
		return Objects.requireNonNullElse(this.settings.leaseTime(), this.engine.settings().leaseTime());
	}

	/** Returns the time on the monotonic clock. */
	public long nanos() {
		return this.engine.thread().nanos();
	}

	public Timers.Timer schedule(long delayNanos, Runnable task) {
		return this.engine.thread().schedule(delayNanos, task);
	}

	/**
	 * Queues a task for the engine's thread. The task never runs within this call.
	 * @return {@code false} if the engine's thread has ended
	 */
	public boolean later(Runnable task) {
		try {
			return this.engine.thread().timers().later(task);
		}
		catch (Error ex) {
			// The campaign would wait for this step for ever
			this.engine.thread().breakdown().report(ex);
			throw ex;
		}
	}

	/**
	 * Completes a future that the application has received. This is done on the callback
	 * executor, because completing a future may run application code, which must not
	 * block the engine's thread.
	 */
	public void complete(Runnable completion) {
		try {
			this.engine.thread().callBack(completion);
		}
		catch (RejectedExecutionException ex) {
			completion.run();
		}
	}

	/**
	 * Runs a task on the engine's thread after the listeners have handled all events so
	 * far.
	 */
	public void afterListeners(Runnable task) {
		this.events.afterwards(() -> later(task));
	}

}
