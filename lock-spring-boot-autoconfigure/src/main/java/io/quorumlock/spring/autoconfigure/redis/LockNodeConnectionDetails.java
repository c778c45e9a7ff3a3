package io.quorumlock.spring.autoconfigure.redis;

import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;

import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Details required to connect to one node that runs as a service, such as a container.
 * All of them together make {@link LockConnectionDetails}.
 */
interface LockNodeConnectionDetails extends ConnectionDetails {

	/** The port of a node in its container. */
	int PORT = Node.DEFAULT_PORT;

	/**
	 * The connection name, which distinguishes nodes from services for
	 * {@code spring.data.redis}.
	 */
	String CONNECTION_NAME = "lock";

	Node getNode();

}
