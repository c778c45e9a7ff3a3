package io.quorumlock.quorum.order;

/** A pair of locks, and the place at which a call has requested the second lock. */
record ObservedLockPair(LockPair pair, CodePlace place) {

	@Override
	public String toString() {
		return this.pair + " " + this.place;
	}

}
