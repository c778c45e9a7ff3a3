package io.quorumlock.quorum.queue;

import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;

/**
 * Rules by which a lease is handed on when it should not be, or wrongly.
 */
public final class HandOverMutants {

	public static final HandOverPolicy ANY_REMAINDER = new HandOverPolicy() {

		@Override
		boolean isLongEnough(QuorumLease lease) {
			return true;
		}

	};

	public static final HandOverPolicy ENDLESS_TURN = new HandOverPolicy() {

		@Override
		boolean isTurnOver(long ageNanos) {
			return false;
		}

	};

	public static final HandOverPolicy SAME_TOKEN = new HandOverPolicy() {

		@Override
		long nextToken(CallerLease last) {
			return last.token();
		}

	};

	/** Who gave up keeps its place, and gets what it no longer takes. */
	public static final HandOverPolicy TO_WHOM_HAS_LEFT = new HandOverPolicy() {

		@Override
		boolean hasLeft(QueuedCaller caller) {
			return false;
		}

		@Override
		boolean take(QueuedCaller caller) {
			caller.take();
			return true;
		}

	};

	public static final HandOverPolicy WITHOUT_BUDGET = new HandOverPolicy() {

		@Override
		boolean isWithinBudget(int handOffs, long nanos) {
			return true;
		}

	};

	private HandOverMutants() {
	}

}
