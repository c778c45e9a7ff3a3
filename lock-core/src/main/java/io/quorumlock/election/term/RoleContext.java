package io.quorumlock.election.term;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;

import io.quorumlock.election.RoleSettings;
import io.quorumlock.quorum.LockEngine;

/**
 * The context that a campaign shares with its terms: the role, its settings, and the ways
 * to the nodes and the listeners.
 */
public record RoleContext(String role, LockEngine engine, RoleSettings settings, RoleEvents events,
		LeaderGate.Factory gates) {

	public String self() {
		return this.engine.settings().instanceId();
	}

	/** How long the lease of a term lasts unless renewed. */
	public Duration leaseTime() {
		return Objects.requireNonNullElse(this.settings.leaseTime(), this.engine.settings().leaseTime());
	}

	/**
	 * Runs a task on the engine's thread, never within this call.
	 * @return {@code false} if that thread has ended
	 */
	public boolean later(Runnable task) {
		return this.engine.timers().later(task);
	}

	/**
	 * Completes a stage of a user on another thread than the engine's, as it may run code
	 * of the user.
	 */
	public void complete(Runnable completion) {
		try {
			this.engine.callBack(completion);
		}
		catch (RejectedExecutionException ex) {
			completion.run();
		}
	}

	/**
	 * Runs a task on the engine's thread after the listeners have handled all events so
	 * far.
	 */
	void afterListeners(Runnable task) {
		this.events.afterwards(() -> later(task));
	}

}
