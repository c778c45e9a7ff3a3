package io.quorumlock.verification.jobs.simulation;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.springframework.core.task.TaskDecorator;

/**
 * What the jobs of the tests do: they record an {@link Execution}, take the time that the
 * {@link Deployment} prescribes, and fail if it says so.
 */
final class Work {

	private static final ThreadLocal<Boolean> DECORATED = ThreadLocal.withInitial(() -> false);

	private final Deployment deployment;

	private final Instance instance;

	Work(Deployment deployment, Instance instance) {
		this.deployment = deployment;
		this.instance = instance;
	}

	/** Is the application's {@link TaskDecorator}. */
	static Runnable decorate(Runnable task) {
		return () -> {
			boolean outer = DECORATED.get();
			DECORATED.set(true);
			try {
				task.run();
			}
			finally {
				DECORATED.set(outer);
			}
		};
	}

	static boolean isDecorated() {
		return DECORATED.get();
	}

	void perform(String what) {
		this.instance.process().requireAlive();
		Execution execution = new Execution(what, this.instance, this.deployment::now);
		this.deployment.begins(execution);
		Execution.End end = Execution.End.KILLED;
		try {
			this.instance.process().await(() -> false, this.deployment.durationOf(execution).toNanos());
			end = this.deployment.isToFail(execution) ? Execution.End.FAILED : Execution.End.SUCCEEDED;
		}
		catch (InterruptedException ex) {
			end = Execution.End.INTERRUPTED;
			Thread.currentThread().interrupt();
			throw new Failure(what + " was interrupted", ex);
		}
		finally {
			execution.ended(end, this.deployment.now());
			this.deployment.note("  " + end + ": " + execution);
		}
		if (execution.hasFailed()) {
			throw new Failure(what + " has failed", new IOException("No paper\nin tray 2"));
		}
	}

	/** Performs a query, and returns the ids of the items. */
	List<String> query(String what) {
		perform(what);
		return this.deployment.items();
	}

	/** Returns a future that another thread of the instance completes. */
	CompletableFuture<Boolean> onAnotherThread() {
		return this.instance.submit(() -> true);
	}

	/** The exception of work that was meant to fail, or was interrupted. */
	static final class Failure extends RuntimeException {

		private static final long serialVersionUID = 1;

		Failure(String message, Throwable cause) {
			super(message, cause);
		}

	}

}
