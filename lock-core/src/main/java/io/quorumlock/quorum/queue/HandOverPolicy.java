package io.quorumlock.quorum.queue;

import java.util.concurrent.TimeUnit;

import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;

/**
 * Decides when a queue may hand a lease from one caller of this instance to the next
 * caller. A hand-off saves a round trip to the store, but it lets the next caller
 * overtake other instances that wait. The rules are overridable methods so that the
 * simulation can break each rule and show that it is needed.
 * <p>
 * The design follows Dice, Marathe and Shavit, "Lock Cohorting: A General Technique for
 * Designing NUMA Locks" (PPoPP 2012).
 */
public class HandOverPolicy {

	/**
	 * The number of tokens to reserve if no other caller is known to wait. The clock
	 * proposes one token per microsecond, so it has passed this many tokens before the
	 * lock can be requested again.
	 */
	private static final int FEW = 16;

	/** The number of tokens to reserve if callers of this instance queue for the lock. */
	private static final int MANY = 1 << 14;

	/** The most hand-offs while another instance waits. */
	private static final int MAX_BYPASSES = 32;

	/** The longest time for which hand-offs may keep another instance waiting. */
	private static final long MAX_BYPASS_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/**
	 * How long a lease may stay with this instance if messages are lost. A waiting
	 * instance then needs up to half a second to notice that the nodes have granted it
	 * the lock.
	 */
	private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

	/**
	 * A hand-off requires that at least one part in this many of the lease time is left.
	 * Otherwise the lease is released and acquired again.
	 */
	private static final int LEAST_SHARE = 4;

	/**
	 * Returns how many tokens to reserve with a lease, which limits its hand-offs.
	 * @param contended whether further callers of this instance are expected
	 * @param elsewhere whether another instance waited for the previous lease
	 */
	public int tokens(boolean contended, boolean elsewhere) {
		if (elsewhere) {
			// Waiting instances need tokens above this block, so keep the block small
			return 1 + MAX_BYPASSES;
		}
		return contended ? MANY : FEW;
	}

	/**
	 * Returns how many tokens to reserve with a permit, which limits its hand-offs.
	 * @param callers how many callers of this instance hold or want one of the permits
	 */
	int tokensOfPermit(int callers) {
		return (callers > 1) ? 1 + MAX_BYPASSES : 1;
	}

	/**
	 * Returns whether the next caller may take over a permit. A permit is treated as if
	 * another instance had been waiting since the grant, so fairness needs no messages.
	 * @param ageNanos how long ago the nodes granted the permit
	 */
	boolean mayHandOffPermit(CallerLease ended, long ageNanos) {
		QuorumLease lease = ended.lease();
		return ended.keptNanos() <= 0 && nextToken(ended) <= lease.highestToken()
				&& isWithinBudget((int) (ended.token() - lease.token()), ageNanos) && isLongEnough(lease);
	}

	/** Returns whether the lease has enough time left for the next holder. */
	boolean isLongEnough(QuorumLease lease) {
		return lease.isHeld() && lease.remainingNanos() >= lease.leaseTime().toNanos() / LEAST_SHARE;
	}

	/**
	 * Returns whether callers of this instance may still overtake a waiting instance.
	 * @param handOffs how many callers have overtaken it so far
	 * @param nanos how long it has been known to wait
	 */
	boolean isWithinBudget(int handOffs, long nanos) {
		return handOffs < MAX_BYPASSES && nanos < MAX_BYPASS_NANOS;
	}

	/**
	 * Returns whether a lease of this age must be released while messages are lost,
	 * because another instance may be waiting unnoticed.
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

	/**
	 * Ends the wait of the next holder. Returns {@code false} if it had already ended.
	 */
	boolean take(QueuedCaller caller) {
		return caller.take();
	}

}
