package io.quorumlock.spring.listener.chaos;

/**
 * The brokers from which each instance consumes.
 */
enum Broker {

	KAFKA, RABBIT, JMS

}
