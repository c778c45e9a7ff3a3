package io.quorumlock.simulation;

/**
 * A resource that refuses a write if its token is lower than one it has seen.
 */
final class GuardedRegister {

	private long highest;

	private long accepted;

	private long refused;

	boolean write(long token) {
		if (token < this.highest) {
			this.refused++;
			return false;
		}
		this.highest = token;
		this.accepted++;
		return true;
	}

	long highest() {
		return this.highest;
	}

	long accepted() {
		return this.accepted;
	}

	long refused() {
		return this.refused;
	}

}
