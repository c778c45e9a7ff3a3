package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.engine.Coordination;
import io.quorumlock.quorum.lease.EngineAnswers;
import org.jspecify.annotations.Nullable;

/** The store as the engine of the starter's lock manager reaches it. */
record EngineJobStore(Coordination engine) implements JobStore {

	private static final Duration SHORTEST_WAIT = Duration.ofSeconds(3);

	/** How long a catch-up waits for a lock that was free a moment ago. */
	private static final Duration CATCH_UP_WAIT = Duration.ofSeconds(1);

	/**
	 * The most requests that one answer takes: a control lock, a read, a save and a
	 * release.
	 */
	private static final int MOST_REQUESTS = 2 * EngineAnswers.SEVERAL_REQUESTS;

	/** Stands in an exception for the locks of the job. */
	private static final LockName JOBS = LockName.of("jobs");

	@Override
	public String instance() {
		return this.engine.settings().instanceId();
	}

	@Override
	public boolean grantsShortLeases() {
		return !this.engine.isKnownInRollCall();
	}

	@Override
	public boolean hasSeveralNodes() {
		return this.engine.settings().quorum() > 1;
	}

	@Override
	public boolean canBeQueried() {
		return true;
	}

	@Override
	public Duration catchUpWait() {
		return CATCH_UP_WAIT;
	}

	@Override
	public void requirePauses(String job) {
		// Every store of the starter keeps pauses
	}

	@Override
	public void inOneBatch(Runnable requests) {
		// If the engine has ended, the requests fail on the calling thread
		this.engine.thread().run(requests, requests);
	}

	@Override
	public <T> T await(CompletableFuture<T> answer) {
		return answers().get(answer, JOBS, MOST_REQUESTS);
	}

	private EngineAnswers answers() {
		return new EngineAnswers(this.engine.thread(), this.engine.settings());
	}

	@Override
	public CompletableFuture<Void> controlLock(String key, Consumer<Lease> holder) {
		LockName lock = LockName.ofJob(key);
		Duration wait = Collections.max(List.of(SHORTEST_WAIT, this.engine.settings().storeTimeout()));
		CompletableFuture<AcquireResult> result = new CompletableFuture<>();
		CompletableFuture<Void> taken = result.thenAccept((outcome) -> {
			if (outcome instanceof AcquireResult.Acquired acquired) {
				holder.accept(acquired.lease());
				return;
			}
			throw (outcome instanceof AcquireResult.Unavailable unavailable)
					? unavailable.after(wait).toException(lock, this.engine.settings().quorum())
					: new LockNotAcquiredException(lock, wait);
		});
		this.engine.acquire(LeaseRequest.of(lock), wait, result::complete);
		return taken;
	}

	@Override
	public void tryLock(LockName lock, Duration wait, Consumer<@Nullable Lease> holder) {
		this.engine.acquire(LeaseRequest.of(lock), wait, (outcome) -> holder
			.accept((outcome instanceof AcquireResult.Acquired acquired) ? acquired.lease() : null));
	}

	@Override
	public CompletableFuture<Optional<Checkpoint.Saved>> query(LockName lock, String key) {
		return this.engine.queryValue(lock, key);
	}

	@Override
	public CompletableFuture<Optional<OwnerReport>> owner(LockName lock) {
		if (lock.keys().size() > 1) {
			return CompletableFuture.completedFuture(Optional.empty());
		}
		CompletableFuture<OwnerReport> owner = new CompletableFuture<>();
		this.engine.queryAgreedOwner(lock, owner::complete);
		return answers().guard(owner, lock).thenApply((report) -> Optional.of(report).filter(OwnerReport::quorum));
	}

}
