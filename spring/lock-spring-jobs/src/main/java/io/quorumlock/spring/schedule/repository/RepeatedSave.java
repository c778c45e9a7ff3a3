package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.MemoryRetry;
import org.jspecify.annotations.Nullable;

/**
 * A save that is retried while the store is unavailable, for as long as the lease is
 * held. Without the retries, a short outage of the store would cause finished work to be
 * repeated.
 */
public final class RepeatedSave {

	private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

	private final CompletableFuture<Void> attempted = new CompletableFuture<>();

	private final CompletableFuture<Void> saved = new CompletableFuture<>();

	private final Runnable fail = () -> this.saved.completeExceptionally(Objects.requireNonNull(this.error));

	private volatile @Nullable Error error;

	private final Lease lease;

	private final TimeSource time;

	private final Supplier<? extends CompletionStage<?>> save;

	private RepeatedSave(Lease lease, TimeSource time, Supplier<? extends CompletionStage<?>> save) {
		this.lease = lease;
		this.time = time;
		this.save = save;
	}

	public static RepeatedSave start(Lease lease, TimeSource time, Supplier<? extends CompletionStage<?>> save) {
		RepeatedSave started = new RepeatedSave(lease, time, save);
		started.attempt(FIRST_PAUSE);
		return started;
	}

	/** Completes if the first attempt has failed and others follow. */
	public CompletableFuture<Void> postponed() {
		return this.attempted;
	}

	/** Completes when the value is saved, or fails when that has become impossible. */
	public CompletableFuture<Void> saved() {
		return this.saved;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void attempt(Duration pause) {
		try {
			Futures.attempt(this.save).whenComplete((done, failure) -> attempted(pause, failure));
		}
		catch (Error ex) {
			giveUp(ex);
		}
	}

	private void attempted(Duration pause, @Nullable Throwable failure) {
		try {
			if (failure == null) {
				this.saved.complete(null);
			}
			else if (isWorthRepeating(failure)) {
				Duration longer = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
				this.time.schedule(pause, () -> attempt(longer));
				this.attempted.complete(null);
			}
			else {
				this.saved.completeExceptionally(Futures.cause(failure));
			}
		}
		catch (Error ex) {
			giveUp(ex);
		}
	}

	/**
	 * The lease is kept until the save has an outcome, so it needs one even on a full
	 * heap.
	 */
	private void giveUp(Error cause) {
		this.error = cause;
		MemoryRetry.run(this.fail);
	}

	private boolean isWorthRepeating(Throwable failure) {
		return Futures.cause(failure) instanceof QuorumUnavailableException && this.lease.isHeld();
	}

}
