package io.quorumlock.quorum.queue;

import java.util.concurrent.TimeUnit;

import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;

/**
 * Decides when a lease may be handed from one holder of this process to the next. After
 * lock cohorting: Dice, Marathe, Shavit, "Lock Cohorting: A General Technique for
 * Designing NUMA Locks" (PPoPP 2012).
 */
public class HandOverPolicy {

	/**
	 * How many tokens to reserve if no caller is known to wait: no more than the
	 * microseconds until the lock can be requested again, as the clock proposes one token
	 * per microsecond.
	 */
	private static final int FEW = 16;

	/** How many holders may follow each other under a contended lease. */
	private static final int MANY = 1 << 14;

	private static final int MAX_BYPASSES = 32;

	private static final long MAX_BYPASS_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/**
	 * How long a lease may stay in this process if messages are lost. A waiting instance
	 * then needs up to half a second to notice that the nodes have granted it the lock.
	 */
	private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

	/**
	 * The share of the lease time that must be left; otherwise the lease is released and
	 * acquired again.
	 */
	private static final int LEAST_SHARE = 4;

	public int tokens(boolean contended, boolean elsewhere) {
		if (elsewhere) {
			// The tokens of others that wait must lie above them
			return 1 + MAX_BYPASSES;
		}
		return contended ? MANY : FEW;
	}

	/** Whether enough time of a lease is left for the next holder. */
	boolean isLongEnough(QuorumLease lease) {
		return lease.isHeld() && lease.remainingNanos() >= lease.leaseTime().toNanos() / LEAST_SHARE;
	}

	/** Whether callers of this process may still overtake other instances. */
	boolean isWithinBudget(int handOffs, long nanos) {
		return handOffs < MAX_BYPASSES && nanos < MAX_BYPASS_NANOS;
	}

	/**
	 * Whether a lease of this age has to be released if messages are lost, because
	 * another instance may be waiting unnoticed.
	 */
	boolean isTurnOver(long ageNanos) {
		return ageNanos >= TURN_NANOS;
	}

	long nextToken(CallerLease last) {
		return last.token() + 1;
	}

	boolean hasLeft(QueuedCaller caller) {
		return caller.isOver();
	}

	/** Ends the wait of the next holder, unless that has ended already. */
	boolean take(QueuedCaller caller) {
		return caller.take();
	}

}
