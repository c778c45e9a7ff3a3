package io.quorumlock.quorum.order;

import io.quorumlock.LockName;

/**
 * Two locks in the order in which a call has taken them. They are either two different
 * names without keys, or two locks of one name with at most one key each.
 */
record LockPair(LockName first, LockName then) {

	LockPair reversed() {
		return new LockPair(this.then, this.first);
	}

	@Override
	public String toString() {
		return "'" + this.first + "' before '" + this.then + "'";
	}

}
