package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.spring.method.call.ForwardingLease;
import io.quorumlock.spring.reads.EarlierReads;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The lease that the application gets from {@code acquire}, {@code tryAcquire} or
 * {@code enter}. It behaves like the lease behind it, and collects what its thread does
 * without protection.
 * <p>
 * The verdict waits for the release. Only then is it known whether the thread has used
 * the lease itself, or has passed it on and continued with unrelated work, and only then
 * is the code that handles the lease certain to be on the stack. A lease that is kept for
 * long may never be released. Its verdict does not wait if the acquiring thread keeps
 * checking the lease, which a thread that has passed it on does not do.
 * <p>
 * If the template has run a block under this lease within a transaction, the release
 * waits for the end of that transaction, as it does for a lock that the template has
 * taken.
 */
final class WatchedLease extends ForwardingLease {

	/** How long a thread may go on committing before it is warned without a release. */
	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private final Thread thread = Thread.currentThread();

	private final long number = TransactionPhases.nextLeaseNumber();

	private final UnprotectedLeaseWarnings warnings;

	/**
	 * The transactions that were running, and could write, when the lease was acquired.
	 */
	private final List<OpenTransaction> running;

	private final EarlierReads earlierReads;

	/** Whether the lease has been released, passed on, protected or reported. */
	private volatile boolean settled;

	/** Completes with the transactions that keep the lease. Guarded by this object. */
	private @Nullable CompletableFuture<Void> keptUntil;

	// Only the acquiring thread uses the remaining fields

	private boolean tokenRead;

	private boolean usedSinceCommit;

	private boolean committedUnfenced;

	private boolean committedOutdated;

	/** When the first commit at risk took place, or {@code null} if there was none. */
	private @Nullable Long atRiskSince;

	WatchedLease(Lease lease, List<OpenTransaction> running, EarlierReads earlierReads,
			UnprotectedLeaseWarnings warnings) {
		super(lease);
		this.running = running;
		this.earlierReads = earlierReads;
		this.warnings = warnings;
	}

	@Override
	protected Lease delegate() {
		if (Thread.currentThread() != this.thread) {
			this.settled = true;
		}
		else {
			this.usedSinceCommit = true;
		}
		return target();
	}

	/**
	 * Returns the lease behind this one, for questions that are not the application's.
	 */
	Lease target() {
		return super.delegate();
	}

	/** Ends the watch, because the work under this lease needs no warning. */
	void settle() {
		this.settled = true;
	}

	/** Postpones the release until a transaction is complete. */
	synchronized void keepUntil(CompletableFuture<Void> completion) {
		CompletableFuture<Void> earlier = this.keptUntil;
		this.keptUntil = (earlier == null || earlier.isDone()) ? completion
				: CompletableFuture.allOf(earlier, completion);
	}

	/** Returns whether the release has been left to the end of a transaction. */
	private synchronized boolean releaseLater() {
		if (this.keptUntil == null || this.keptUntil.isDone()) {
			return false;
		}
		try {
			CompletableFuture<Void> unused = this.keptUntil.thenRun(target()::release);
		}
		catch (Error ex) {
			// The transaction checks the lease before it commits
			discard();
			throw ex;
		}
		return true;
	}

	boolean isSettled() {
		return this.settled;
	}

	/** Returns whether the innermost transaction is older than the lease. */
	boolean wasAcquiredInCurrentTransaction() {
		return TransactionPhases.isOlder(null, this.number);
	}

	boolean wasAcquiredIn(OpenTransaction transaction) {
		return TransactionPhases.isOlder(transaction.execution(), this.number);
	}

	@Override
	public FencingToken fencingToken() {
		FencingToken token = super.fencingToken();
		this.tokenRead = true;
		return token;
	}

	/**
	 * Notes that the acquiring thread commits a writing transaction.
	 * @param fenceable whether the annotation would have fenced it
	 */
	void committing(boolean fenceable, Ticker ticker) {
		boolean isInUse = this.usedSinceCommit;
		this.usedSinceCommit = false;
		this.committedUnfenced |= fenceable;
		this.committedOutdated = this.committedOutdated || this.earlierReads.areStillCached();
		if (!lacksFence() && !this.committedOutdated) {
			return;
		}
		if (this.atRiskSince == null) {
			this.atRiskSince = ticker.nanos();
		}
		else if (isInUse && ticker.nanos() - this.atRiskSince >= PATIENCE.toNanos()) {
			this.settled = true;
			this.warnings.committedForLong(lock(), lacksFence(), this.committedOutdated);
		}
	}

	private boolean lacksFence() {
		return this.committedUnfenced && !this.tokenRead;
	}

	@Override
	public CompletionStage<Void> release() {
		if (releaseLater()) {
			// A caller that waits for the stage would wait for its own transaction
			return CompletableFuture.completedFuture(null);
		}
		CompletionStage<Void> released = super.release();
		report();
		return released;
	}

	@Override
	public void close() {
		if (!releaseLater()) {
			super.close();
			report();
		}
	}

	private void report() {
		if (this.settled) {
			return;
		}
		this.settled = true;
		if ((!this.running.isEmpty() && this.running.stream().anyMatch(OpenTransaction::mayWrite))
				|| (TransactionPhases.isKnown() && !OpenTransactions.writing().isEmpty())) {
			this.warnings.releasedBeforeCommit(lock());
		}
		if (lacksFence() || this.committedOutdated) {
			this.warnings.committed(lock(), lacksFence(), this.committedOutdated);
		}
	}

}
