package io.quorumlock.etcd.client;

/**
 * Notices that a cluster has gone back in time. The revision counts all changes, and each
 * linearizable answer names it, so it only falls when a snapshot was restored.
 */
final class RevisionCheck {

	private long latest;

	private State state = State.STEADY;

	/**
	 * Records the revision of an answer.
	 * @param changed whether the request has changed a key, which raises the revision
	 * @param wroteMarker whether the request has written the incarnation marker
	 */
	void record(long revision, boolean changed, boolean wroteMarker) {
		if ((changed ? revision - 1 : revision) < this.latest) {
			this.state = State.FELL;
		}
		else if (wroteMarker && this.state == State.REPORTED) {
			this.state = State.STEADY;
		}
		this.latest = revision;
	}

	/**
	 * Returns whether the revision has fallen. The answer stays the same until the caller
	 * has written the marker after learning of it.
	 */
	boolean reportFall() {
		if (this.state == State.FELL) {
			this.state = State.REPORTED;
		}
		return this.state == State.REPORTED;
	}

	private enum State {

		STEADY, FELL, REPORTED

	}

}
