package io.quorumlock.node;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a node cannot be used.
 *
 * @param reason the problem in a few words, without secrets
 * @param script what an administrator has to run, {@code null} if that is not known
 */
public record NodeProblem(Kind kind, String reason, @Nullable String script) {

	public NodeProblem(Kind kind, String reason) {
		this(kind, reason, null);
	}

	public static NodeProblem unreachable(String reason) {
		return new NodeProblem(Kind.UNREACHABLE, reason);
	}

	public static NodeProblem silent(String reason) {
		return new NodeProblem(Kind.SILENT, reason);
	}

	/** Where a problem has to be fixed. */
	public enum Kind {

		/** The address, the network or the server: there was no connection. */
		UNREACHABLE,

		/**
		 * Unknown: the server did not answer in time. It may be down, slow, or not speak
		 * TLS; or this machine is slow.
		 */
		SILENT,

		/** The user name or password. */
		CREDENTIALS,

		PERMISSION,

		/** The certificates, or whether the connection is encrypted at all. */
		TLS,

		REPLICA,

		/**
		 * The server: it refuses commands that locks need, for example because its disk
		 * is full.
		 */
		REFUSED,

		/** The server: it is part of a Redis Cluster. */
		CLUSTER,

		/** The server's configuration: it may delete locks. */
		EVICTION,

		/** The list of nodes: the same server is in it under another name. */
		DUPLICATE,

		/**
		 * The list of nodes: with the list of another instance, both could win the same
		 * lock.
		 */
		NODE_SET,

		/** The database: tables are missing, and this application may not create them. */
		TABLES,

		/** The database: the tables belong to another user, who has not shared them. */
		GRANTS,

		/** The database: locks do not work on it. */
		UNSUPPORTED,

		/** The clock of this machine, which is too far ahead of the server's. */
		CLOCK,

		/** Something else, see the reason. */
		OTHER

	}

}
