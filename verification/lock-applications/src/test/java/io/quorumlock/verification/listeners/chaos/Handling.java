package io.quorumlock.verification.listeners.chaos;

/**
 * One call of a listener that did its work. The times are from the monotonic clock, which
 * all processes of a machine share.
 *
 * @param broker where the message came from
 * @param number the number of the message
 * @param instance the instance that handled it
 * @param term the term of that instance as the leader
 * @param begunAt when the call began
 * @param endedAt when the work was done
 */
record Handling(Broker broker, int number, String instance, long term, long begunAt, long endedAt) {

	boolean overlaps(Handling other) {
		return this.begunAt - other.endedAt < 0 && other.begunAt - this.endedAt < 0;
	}

}
