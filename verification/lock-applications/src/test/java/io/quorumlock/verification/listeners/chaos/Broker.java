package io.quorumlock.verification.listeners.chaos;

/**
 * The ways in which each instance consumes. Each of them gets all messages.
 */
enum Broker {

	KAFKA, KAFKA_BATCH, RABBIT,

	/** A simple container on a quorum queue with a delivery limit. */
	RABBIT_QUORUM,

	/** A direct container with manual acknowledgement on such a queue. */
	RABBIT_MANUAL,

	JMS

}
