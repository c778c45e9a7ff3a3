package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.quorumlock.Claim;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LeaseEvent.Reason;
import io.quorumlock.event.LockListener;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * A caller that waits in the queue of a lock. The wait ends once, by whichever comes
 * first: a lease, a refusal, the end of the wait time or the caller itself. Thread-safe.
 */
public final class QueuedCaller {

	private final LeaseRequest request;

	private final List<String> oneOf;

	private final Duration leaseTime;

	private final long waitNanos;

	private final Consumer<AcquireResult> result;

	private final Ticker ticker;

	private final LockListener events;

	private final String holder;

	private final long since;

	private final AtomicBoolean taken = new AtomicBoolean();

	private @Nullable Runnable withdrawal;

	/** The wait begins now. The result is told unless the caller gives up. */
	public QueuedCaller(LeaseRequest request, List<String> oneOf, Duration leaseTime, Duration wait,
			Consumer<AcquireResult> result, Ticker ticker, LockListener events) {
		this.request = request;
		this.oneOf = oneOf;
		this.leaseTime = leaseTime;
		this.waitNanos = wait.toNanos();
		this.result = result;
		this.ticker = ticker;
		this.events = events;
		this.holder = Thread.currentThread().getName();
		this.since = ticker.nanos();
		events.onEvent(new LeaseEvent.Requested(request.lock()));
	}

	LeaseRequest request() {
		return this.request;
	}

	/** The further keys, of which the lease has to include any one; usually empty. */
	List<String> oneOf() {
		return this.oneOf;
	}

	/** Whether a lease that was granted for another caller includes such a key. */
	boolean accepts(LockName granted) {
		return this.oneOf.isEmpty() || !Collections.disjoint(this.oneOf, granted.keys());
	}

	Duration leaseTime() {
		return this.leaseTime;
	}

	/** How long the lease may be retained after its release, in ns. */
	long retainNanos() {
		Duration retain = this.request.retain();
		return (retain != null) ? retain.toNanos() : 0;
	}

	boolean waits() {
		return this.waitNanos > 0;
	}

	/** How long the caller still waits, in ns; not positive if its wait is over. */
	long leftNanos() {
		return this.waitNanos - waitedNanos();
	}

	/** When the wait began, on the monotonic clock. */
	long since() {
		return this.since;
	}

	long waitedNanos() {
		return this.ticker.nanos() - this.since;
	}

	/** Ends the wait. Only the thread that gets {@code true} may report the outcome. */
	boolean take() {
		return this.taken.compareAndSet(false, true);
	}

	boolean isOver() {
		return this.taken.get();
	}

	/** Informs the caller after its wait was ended by {@link #take()}. */
	void tell(AcquireResult outcome) {
		this.events.onEvent(event(outcome));
		this.result.accept(outcome);
	}

	private LeaseEvent event(AcquireResult outcome) {
		if (outcome instanceof AcquireResult.Acquired acquired) {
			CallerLease lease = (CallerLease) acquired.lease();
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

	/** Returns {@code false} if the wait has ended before. */
	boolean giveUp() {
		if (!take()) {
			return false;
		}
		this.events.onEvent(refused(Reason.ABANDONED));
		return true;
	}

	/** The name of the thread that waits. */
	String holder() {
		return this.holder;
	}

	/** Ends the wait with a refusal, unless it has ended. */
	void refuse(AcquireResult outcome) {
		if (!take()) {
			return;
		}
		// The caller has waited for longer than the nodes were asked
		if (outcome instanceof AcquireResult.Contended contended) {
			tell(new AcquireResult.Contended(waited(), contended.remaining(), contended.holder()));
		}
		else {
			tell((outcome instanceof AcquireResult.Unavailable lacking)
					? new AcquireResult.Unavailable(waited(), lacking.votes()) : outcome);
		}
	}

	/** Refuses because another holder of this process has the lock. */
	void refuse(Duration remaining, @Nullable Claim holder) {
		refuse(new AcquireResult.Contended(waited(), remaining, holder));
	}

	/** The nodes are being asked for this caller. */
	void asked(Runnable cancellation) {
		synchronized (this) {
			if (this.withdrawal == null) {
				this.withdrawal = cancellation;
				return;
			}
		}
		cancellation.run();
	}

	/** The nodes no longer have to be asked for this caller. */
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
