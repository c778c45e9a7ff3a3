package io.quorumlock.jdbc.fence;

/** Who ends a statement of the {@link Fence} that waits for too long on PostgreSQL. */
public enum FenceWaitMode {

	/**
	 * The client, if the address is that of RDS Proxy or if the connections show that
	 * there is no pooler. Otherwise the server.
	 */
	AUTO,

	/** The server, whose timeouts each fenced transaction lowers and restores. */
	SERVER,

	/**
	 * The client, which cancels the statement or gives its connection up. On all
	 * databases, the cleanup also avoids the statements after which RDS Proxy pins a
	 * session.
	 */
	CLIENT

}
