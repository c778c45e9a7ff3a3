package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/** Lets an endpoint wait for an answer of the lock engine or the election. */
public final class EndpointWait {

	// An answer normally comes within the node timeout. This limit only guards against a
	// thread that hangs
	private static final long LIMIT_SECONDS = 10;

	private static final Duration JOBS_LIMIT = Duration.ofMinutes(1);

	private EndpointWait() {
	}

	/** Brings the candidates of all roles up to date, as far as the store answers. */
	public static void awaitCandidates(LeaderElection election) {
		if (election instanceof QuorumLeaderElection own) {
			awaitUnlessInterrupted(own.refreshCandidates());
		}
	}

	/**
	 * Does what {@link #await} does, but also returns {@code null} after an interrupt,
	 * which stays set.
	 */
	static <T> @Nullable T awaitUnlessInterrupted(CompletionStage<T> answer) {
		try {
			return await(answer);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
	}

	/**
	 * Returns the status of jobs, for which the store may be asked several times in a
	 * row.
	 */
	static <T> T awaitJobs(CompletableFuture<T> status) {
		Waits.atMost(JOBS_LIMIT, status);
		Assert.state(status.isDone(), "The lock engine has not read the jobs within a minute. "
				+ "Check the store and the health indicator 'lock'");
		return Waits.join(status);
	}

	/** Returns the answer, or {@code null} if it has failed or has not come in time. */
	public static <T> @Nullable T await(CompletionStage<T> answer) throws InterruptedException {
		try {
			return Waits.get(answer, Duration.ofSeconds(LIMIT_SECONDS));
		}
		catch (ExecutionException | TimeoutException ex) {
			return null;
		}
	}

}
