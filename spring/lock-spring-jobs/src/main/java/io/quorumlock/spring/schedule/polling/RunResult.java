package io.quorumlock.spring.schedule.polling;

import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * The result of an operator's run, for callers that wait for it. The first result counts.
 * Thread-safe.
 */
public final class RunResult {

	private final String job;

	private final CompletableFuture<ScheduledRun> result = new CompletableFuture<>();

	RunResult(String job) {
		this.job = job;
	}

	/** Returns the result for an operator's call, or {@code null} for any other call. */
	public static @Nullable RunResult of(JobState job, TaskCallReason reason) {
		return (reason == TaskCallReason.OPERATOR) ? new RunResult(job.name()) : null;
	}

	/** Reports the end of the run, with its exception if it has failed. */
	public void ended(ScheduledRun run, @Nullable Throwable failure) {
		if (failure != null) {
			failed(failure);
		}
		else {
			this.result.complete(run);
		}
	}

	public void failed(Throwable failure) {
		this.result.completeExceptionally(failure);
	}

	public void didNotRun(String reason) {
		failed(new IllegalStateException("Job " + this.job + " has not run, because " + reason));
	}

	/** Takes the result of another run, which takes the place of this one. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void follow(RunResult other) {
		other.result.whenComplete(this::ended);
	}

	/** Blocks until the run has ended, and throws its exception if it has failed. */
	public ScheduledRun await(Duration timeout) {
		try {
			return Waits.get(this.result, timeout);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw (ex.getCause() instanceof RuntimeException cause) ? cause
					: new UndeclaredThrowableException(ex.getCause());
		}
		catch (TimeoutException ex) {
			throw new IllegalStateException("Job " + this.job + " has not ended within " + timeout.toMillis()
					+ " ms, and may still run. Pass a longer timeout, or check whether "
					+ "another task occupies the scheduler", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(
					"The wait for job " + this.job + " was interrupted, and the job may still run", ex);
		}
	}

}
