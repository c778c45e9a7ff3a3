package io.quorumlock.node;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a node cannot be used.
 *
 * @param reason the problem in a few words, without secrets
 * @param script the script that an administrator has to run to fix the problem, or
 * {@code null} if none is known
 * @param remedy complete sentences that the log shows after the reason, or {@code null}
 * if the reason or the kind already says what to do
 */
public record NodeProblem(Kind kind, String reason, @Nullable String script, @Nullable String remedy) {

	/**
	 * Begins the reason for a healthy node that conflicts with another instance's list.
	 */
	public static final String LISTS_DIFFER = "the server answers, but is not used until the instances agree";

	public NodeProblem(Kind kind, String reason) {
		this(kind, reason, null);
	}

	public NodeProblem(Kind kind, String reason, @Nullable String script) {
		this(kind, reason, script, null);
	}

	/** Returns the problem of a store that cannot keep locks, and offers other ways. */
	public static NodeProblem unsupported(String reason) {
		return new NodeProblem(Kind.UNSUPPORTED, reason, null, "To keep the locks in another store, such as Redis, "
				+ "set 'lock.nodes'. To run without locks, set 'lock.enabled=false'.");
	}

	public static NodeProblem unreachable(String reason) {
		return new NodeProblem(Kind.UNREACHABLE, reason);
	}

	public static NodeProblem silent(String reason) {
		return new NodeProblem(Kind.SILENT, reason);
	}

	/** The kind of problem, which determines the advice that the user gets. */
	public enum Kind {

		/**
		 * No connection could be made, because of the address, the network or the server.
		 */
		UNREACHABLE,

		/**
		 * The server did not answer in time. It may be down, be slow or not speak TLS, or
		 * this machine may be slow.
		 */
		SILENT,

		/** The user name or the password is wrong or missing. */
		CREDENTIALS,

		/** The user lacks a permission that locks need. */
		PERMISSION,

		/** The certificates are wrong, or only one side expects TLS. */
		TLS,

		/** The server is a replica, or is read-only. */
		REPLICA,

		/**
		 * The server refuses commands that locks need, for example because its disk is
		 * full.
		 */
		REFUSED,

		/** The server is part of a Redis Cluster. */
		CLUSTER,

		/** The server is configured to evict keys, which could delete locks. */
		EVICTION,

		/** The same server is listed twice, under different names. */
		DUPLICATE,

		/**
		 * This instance and another instance use such different nodes that both could
		 * acquire the same lock.
		 */
		NODE_SET,

		/**
		 * Tables are missing in the database, and the application may not create them.
		 */
		TABLES,

		/** The tables belong to another database user, who has not granted access. */
		GRANTS,

		/** The library does not support this database. */
		UNSUPPORTED,

		/** The clock of this machine is too far ahead of the server's clock. */
		CLOCK,

		/** Any other problem, which the reason describes. */
		OTHER;

		/**
		 * Returns whether the server is down or cannot be reached, which may pass by
		 * itself.
		 */
		public boolean isOutage() {
			return this == UNREACHABLE || this == SILENT;
		}

		/**
		 * Returns whether the server is running, but must not or will not serve this
		 * instance.
		 */
		public boolean isRefusal() {
			return !isOutage() && this != OTHER;
		}

	}

}
