package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.Claim;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.LockEngine;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.Assert;

/**
 * What all instances see of a job without its lock, which a run may hold for hours. A
 * pause is therefore saved under a second lock, which is held for a moment only. The
 * engine is {@code null} if the application has a lock manager of its own.
 */
public record JobStore(Supplier<@Nullable LockEngine> engine, Ticker ticker) {

	private static final Logger logger = LoggerFactory.getLogger(JobStore.class);

	private static final String PAUSE = "pause";

	private static final Duration WAIT = Duration.ofSeconds(3);

	String instance() {
		LockEngine found = this.engine.get();
		return (found != null) ? found.settings().instanceId() : "unknown";
	}

	/** Takes the second lock, which no policy forbids and no meter counts. */
	Lease lock(ScheduledJob job) {
		LockEngine found = this.engine.get();
		if (found == null) {
			return LeaseScope.unlocked();
		}
		LockName lock = LockName.ofJob(job.name());
		CompletableFuture<AcquireResult> result = new CompletableFuture<>();
		found.acquire(LeaseRequest.of(lock), WAIT, 0, result::complete);
		AcquireResult outcome = result.join();
		if (outcome instanceof AcquireResult.Acquired acquired) {
			return acquired.lease();
		}
		throw (outcome instanceof AcquireResult.Unavailable unavailable)
				? new QuorumUnavailableException(lock, WAIT, found.settings().quorum(), unavailable.votes())
				: new LockNotAcquiredException(lock, WAIT);
	}

	void savePause(JobState job, @Nullable JobPause pause) {
		Assert.state(this.engine.get() != null,
				"Jobs cannot be paused, as the LockManager of the starter was replaced");
		try (Lease lease = lock(job.job())) {
			// Also if it ends soon: an older one would come to light on a node that has
			// missed this one
			lease.checkpoint(PAUSE).save((pause != null) ? pause.text() : JobPause.NONE, Checkpoint.MAX_RETENTION);
		}
		job.sawPause(pause);
	}

	CompletableFuture<Boolean> isPaused(JobState job) {
		return query(LockName.ofJob(job.job().name()), PAUSE).thenApply((saved) -> {
			JobPause pause = saved.map((text) -> JobPause.read(text, this.ticker.now())).orElse(null);
			if (job.sawPause(pause) != null && saved.isEmpty()) {
				logger.atWarn()
					.addKeyValue("job", job.job().name())
					.log("The nodes have lost the pause of scheduled method {}, so it runs again. Pause it anew",
							job.job().name());
			}
			return pause != null;
		});
	}

	CompletableFuture<RunHistory> history(JobState job) {
		LockName lock = job.lock();
		LockEngine found = this.engine.get();
		if (lock == null || found == null) {
			return CompletableFuture.completedFuture(job.history());
		}
		Supplier<CompletableFuture<RunHistory>> read = () -> query(lock, RunHistory.key(job.job()))
			.thenApply(RunHistory::of);
		return read.get().thenCompose((history) -> {
			if (!history.isRunning() || job.hasItems() || lock.keys().size() > 1) {
				return CompletableFuture.completedFuture(history);
			}
			// An instance that has died could not say so. The second look is for a run
			// that has just ended
			CompletableFuture<OwnerReport> owner = new CompletableFuture<>();
			found.queryOwner(lock, owner::complete);
			return owner.thenCompose((report) -> read.get()
				.thenApply((again) -> (again.equals(history) && hasLeft(history.runs().get(0), report))
						? again.end(null, PastRun.Outcome.CUT_SHORT, null) : again));
		});
	}

	private static boolean hasLeft(PastRun run, OwnerReport report) {
		Claim holder = report.holder();
		return report.quorum() && (holder == null || !holder.instanceId().startsWith(run.instance()));
	}

	CompletableFuture<Optional<Checkpoint.Saved>> query(LockName lock, String key) {
		LockEngine found = this.engine.get();
		return (found != null) ? found.monitor().queryText(lock, key)
				: CompletableFuture.completedFuture(Optional.empty());
	}

	static <T> T await(CompletableFuture<T> answer) {
		try {
			return answer.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

}
