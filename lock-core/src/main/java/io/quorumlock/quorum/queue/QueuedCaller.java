package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LeaseEvent.Reason;
import io.quorumlock.event.LockListener;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * A caller that waits in the queue of a lock. The wait ends exactly once, with whatever
 * happens first: the caller gets a lease, is refused, runs out of wait time, or gives up.
 * This class is thread-safe.
 */
public final class QueuedCaller {

	private final LeaseRequest request;

	private final AcquisitionStrategy strategy;

	private final Duration leaseTime;

	private final long waitNanos;

	private final Consumer<AcquireResult> result;

	private final Ticker ticker;

	private final LockListener events;

	private final String holder;

	private final long since;

	/** Whether the wait has ended. */
	private final AtomicBoolean taken = new AtomicBoolean();

	/** Cancels the request to the nodes. It is also set if the caller withdrew first. */
	private @Nullable Runnable withdrawal;

	/**
	 * Creates a caller whose wait begins now. The consumer {@code result} receives the
	 * outcome, unless the caller gives up.
	 */
	public QueuedCaller(LeaseRequest request, AcquisitionStrategy strategy, Duration leaseTime, Duration wait,
			Consumer<AcquireResult> result, Ticker ticker, LockListener events) {
		this.request = request;
		this.strategy = strategy;
		this.leaseTime = leaseTime;
		this.waitNanos = wait.toNanos();
		this.result = result;
		this.ticker = ticker;
		this.events = events;
		this.holder = Thread.currentThread().getName();
		this.since = ticker.nanos();
		events.onEvent(new LeaseEvent.Requested(request.lock()));
	}

	public LeaseRequest request() {
		return this.request;
	}

	AcquisitionStrategy strategy() {
		return this.strategy;
	}

	public Duration leaseTime() {
		return this.leaseTime;
	}

	/** Returns how long the lease may be retained after its release. */
	public long retainNanos() {
		Duration retain = this.request.retain();
		return (retain != null) ? retain.toNanos() : 0;
	}

	/** Returns whether the caller has a wait time. */
	public boolean waits() {
		return this.waitNanos > 0;
	}

	/** Returns the remaining wait time, which is zero or negative if it is over. */
	long leftNanos() {
		return this.waitNanos - waitedNanos();
	}

	/** Returns when the wait began, on the monotonic clock. */
	long since() {
		return this.since;
	}

	long waitedNanos() {
		return this.ticker.nanos() - this.since;
	}

	/** Ends the wait. Only the thread that gets {@code true} may report the outcome. */
	public boolean take() {
		return this.taken.compareAndSet(false, true);
	}

	boolean isOver() {
		return this.taken.get();
	}

	/** Publishes the outcome and informs the caller, after {@link #take()} succeeded. */
	public void tell(AcquireResult outcome) {
		this.events.onEvent(event(outcome));
		this.result.accept(outcome);
	}

	private LeaseEvent event(AcquireResult outcome) {
		if (outcome instanceof AcquireResult.Acquired acquired) {
			CallerLease lease = acquired.lease();
			return new LeaseEvent.Acquired(lease.lock(), lease.fencingToken(), waited(), lease.source());
		}
		return refused((outcome instanceof AcquireResult.Contended) ? Reason.CONTENDED
				: (outcome instanceof AcquireResult.Unavailable) ? Reason.UNAVAILABLE : Reason.CLOSED);
	}

	private LeaseEvent refused(Reason reason) {
		return new LeaseEvent.Refused(this.request.lock(), waited(), reason);
	}

	private Duration waited() {
		return Duration.ofNanos(waitedNanos());
	}

	/** Ends the wait at the caller's request. Returns {@code false} if it had ended. */
	public boolean giveUp() {
		if (!take()) {
			return false;
		}
		this.events.onEvent(refused(Reason.ABANDONED));
		return true;
	}

	/** Returns the name of the thread that requested the lock. */
	public String holder() {
		return this.holder;
	}

	/** Ends the wait with a refusal. Does nothing if the wait has already ended. */
	public void refuse(AcquireResult outcome) {
		if (!take()) {
			return;
		}
		// Report the whole wait, which includes the time in the queue
		if (outcome instanceof AcquireResult.Contended contended) {
			tell(new AcquireResult.Contended(waited(), contended.remaining(), contended.holder(),
					contended.explanation()));
		}
		else {
			tell((outcome instanceof AcquireResult.Unavailable lacking) ? lacking.after(waited()) : outcome);
		}
	}

	/** Refuses the caller because the lock is taken. The holder may be unknown. */
	void refuse(Duration remaining, @Nullable HolderOrWaiter holder) {
		refuse(new AcquireResult.Contended(waited(), remaining, holder));
	}

	/**
	 * Stores the task that cancels this caller's request to the nodes. Runs the task at
	 * once if the caller has already withdrawn.
	 */
	void asked(Runnable cancellation) {
		synchronized (this) {
			if (this.withdrawal == null) {
				this.withdrawal = cancellation;
				return;
			}
		}
		cancellation.run();
	}

	/** Cancels this caller's request to the nodes, now or as soon as it has been made. */
	void withdraw() {
		Runnable cancellation;
		synchronized (this) {
			cancellation = this.withdrawal;
			this.withdrawal = () -> {
			};
		}
		if (cancellation != null) {
			cancellation.run();
		}
	}

}
