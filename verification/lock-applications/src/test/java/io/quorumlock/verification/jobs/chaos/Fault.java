package io.quorumlock.verification.jobs.chaos;

/**
 * Something that happened to a pod or a node. Times are those of the machine's clock, in
 * milliseconds.
 *
 * @param kind what happened
 * @param target the pod or the node
 * @param from when it began
 * @param until when the pod or node was well again
 */
record Fault(Kind kind, String target, long from, long until) {

	/** The time that it takes to save a run if nodes do not answer at once. */
	private static final long SAVING = 750;

	/**
	 * Whether the fault may be why a run was not saved, so that another pod repeated it.
	 */
	boolean mayHaveHit(String pod, long begunAt, long endedAt) {
		return (this.kind == Kind.NODE_RESTART || this.target.equals(pod)) && this.until >= begunAt
				&& this.from <= endedAt + SAVING;
	}

	enum Kind {

		/** The pod ends in an orderly way, and another one takes its place. */
		STOP,

		/** The pod is killed, and another one takes its place. */
		KILL,

		/** The pod stands still, often for longer than its leases last. */
		PAUSE,

		/** A node is killed and comes back, but does not vote at once. */
		NODE_RESTART

	}

}
