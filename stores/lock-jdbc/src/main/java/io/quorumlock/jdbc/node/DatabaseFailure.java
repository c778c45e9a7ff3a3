package io.quorumlock.jdbc.node;

import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Set;
import java.util.stream.Stream;

import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.quorumlock.jdbc.store.AmbiguousTablesException;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.ForeignTableException;
import io.quorumlock.jdbc.store.LockedRowTracker;
import io.quorumlock.jdbc.store.MissingKeysException;
import io.quorumlock.jdbc.store.ReadWriteSplittingException;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.UnknownFormatException;
import io.quorumlock.jdbc.store.UnstableMarkerException;
import io.quorumlock.jdbc.store.UnsupportedDatabaseException;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a database cannot be used. A driver's message is shown only if it comes
 * from the server, because other messages may repeat the URL with its password.
 */
final class DatabaseFailure {

	/** MySQL's error codes for a read-only server. Their SQL state is not specific. */
	private static final Set<Integer> MYSQL_READ_ONLY = Set.of(1290, 1836);

	/** MySQL's error codes for a missing privilege on a database, table or column. */
	private static final Set<Integer> MYSQL_FORBIDDEN = Set.of(1044, 1142, 1143);

	/**
	 * PostgreSQL's answer if a standby server is asked for a table that is not logged.
	 */
	private static final String NOT_ON_STANDBY = "0A000";

	/** MySQL's error codes for too many connections, in all or of one user. */
	private static final Set<Integer> MYSQL_FULL = Set.of(1040, 1203, 1226);

	/**
	 * MySQL's error codes for a blocked or unknown host, an expired password and a locked
	 * account.
	 */
	private static final Set<Integer> MYSQL_LOGIN = Set.of(1129, 1130, 1820, 1862, 3118, 4151);

	private static final int MYSQL_NO_DATABASE = 1049;

	/** MySQL's error codes for a shutdown, a killed connection and an idle one. */
	private static final Set<Integer> MYSQL_ENDED = Set.of(1053, 1927, 4031);

	/**
	 * The SQL states outside of class 08 for a connection that has ended: those of
	 * PostgreSQL, that of MariaDB's driver after it has reconnected, and those of H2.
	 */
	private static final Set<String> ENDED = Set.of("57P01", "57P02", "57P03", "57P05", "25S03", "90067", "90098",
			"90121");

	private DatabaseFailure() {
	}

	/**
	 * Describes a failure.
	 * @param wasReached whether an earlier connection has shown that the URL is right
	 */
	static NodeProblem problem(SQLException failure, boolean wasReached) {
		NodeProblem own = ofLibrary(failure);
		return (own != null) ? own : describe(ServerMessageExtractor.origin(failure), wasReached);
	}

	/** Returns the problems that the library has found itself. */
	private static @Nullable NodeProblem ofLibrary(SQLException failure) {
		if (failure instanceof UnusableTablesException tables) {
			return tables.problem();
		}
		if (failure instanceof UnsupportedDatabaseException) {
			return NodeProblem.unsupported(String.valueOf(failure.getMessage()));
		}
		if (failure instanceof AmbiguousTablesException || failure instanceof ForeignTableException
				|| failure instanceof UnstableMarkerException) {
			return new NodeProblem(Kind.REFUSED, String.valueOf(failure.getMessage()));
		}
		if (lacksKeys(failure)) {
			return new NodeProblem(Kind.REFUSED, MissingKeysException.REASON);
		}
		if (failure instanceof UnknownFormatException) {
			return new NodeProblem(Kind.NODE_SET, String.valueOf(failure.getMessage()));
		}
		if (failure instanceof ReadWriteSplittingException) {
			return new NodeProblem(Kind.REPLICA, String.valueOf(failure.getMessage()));
		}
		return null;
	}

	private static NodeProblem describe(SQLException failure, boolean wasReached) {
		if (isOutage(failure)) {
			return switch (String.valueOf(failure.getSQLState())) {
				case "57P03" -> NodeProblem.unreachable("the database is starting or stopping");
				case "57P01", "57P02", "57P05", "70100" ->
					NodeProblem.unreachable("the database closed the connection");
				default -> NodeProblem.unreachable("no connection to the database" + ServerMessageExtractor.of(failure)
						+ (wasReached ? "" : ". Check its URL and the firewalls"));
			};
		}
		NodeProblem refusal = refusal(failure);
		if (refusal != null) {
			return refusal;
		}
		return new NodeProblem(Kind.REFUSED,
				(failure.getSQLState() == null) ? withoutState(root(failure))
						: "the database answered with SQL state " + failure.getSQLState()
								+ ServerMessageExtractor.of(failure)
								+ ". Look up that state in the manual of the database, and read its log");
	}

	/** Names the exception and its place, but not its message. */
	private static String withoutState(Throwable root) {
		StackTraceElement[] calls = root.getStackTrace();
		String place = (calls.length > 0) ? " in " + calls[0].getClassName() + "." + calls[0].getMethodName() : "";
		boolean isRouting = Stream.of(calls)
			.anyMatch((call) -> call.getMethodName().equals("determineTargetDataSource"));
		return "the DataSource or its connection failed with " + root.getClass().getSimpleName() + place
				+ ". The log has the stack trace"
				+ (isRouting ? ". A routing DataSource needs a default target for threads without a tenant" : "");
	}

	/**
	 * Whether the connection is lost or cannot be made, although nobody has refused it.
	 * Such a failure ends without any change to the settings.
	 */
	static boolean isOutage(SQLException failure) {
		SQLException origin = ServerMessageExtractor.origin(failure);
		String state = String.valueOf(origin.getSQLState());
		return (state.startsWith("08") || ENDED.contains(state) || MYSQL_ENDED.contains(origin.getErrorCode()))
				&& refusal(origin) == null;
	}

	/** Returns whether a failure is an outage, and not merely the end of a wait. */
	static boolean hasEndedConnection(SQLException failure) {
		return isOutage(failure) && !LockedRowTracker.isTimeout(failure);
	}

	/** Returns the refusals that have a known remedy. */
	private static @Nullable NodeProblem refusal(SQLException failure) {
		String state = String.valueOf(failure.getSQLState());
		int code = failure.getErrorCode();
		String words = ServerMessageExtractor.of(failure);
		if (isReadOnly(failure)) {
			return new NodeProblem(Kind.REPLICA, "the database is read-only" + words
					+ ". Connect to the primary server, and without the option 'readOnly'");
		}
		if (Schema.isMissing(failure)) {
			return new NodeProblem(Kind.REFUSED,
					"a table for locks is missing, perhaps because a dump is being restored. "
							+ "The library reconnects, and logs what to do if the table does not return");
		}
		if (isForbidden(failure)) {
			return new NodeProblem(Kind.PERMISSION,
					"the user may not use the tables for locks" + words + ". Grant the missing privilege");
		}
		if (state.equals("53300") || MYSQL_FULL.contains(code)) {
			return new NodeProblem(Kind.REFUSED,
					"the database accepts no more connections" + words
							+ ". Raise its limit, or make the connection pools smaller. Each instance needs up to two "
							+ "connections for locks in addition to its pool");
		}
		if (state.startsWith("28") || MYSQL_LOGIN.contains(code)) {
			return new NodeProblem(Kind.CREDENTIALS, "the database refused the user or the password" + words
					+ ". Correct them, or let this user log in from this host");
		}
		if (state.equals("3D000") || code == MYSQL_NO_DATABASE || words.contains("no such database")) {
			return new NodeProblem(Kind.REFUSED,
					"the server has no database of this name" + words + ". Create it, or correct the URL");
		}
		if (words.contains("unsupported startup parameter")) {
			return new NodeProblem(Kind.REFUSED, "the pooler refuses an option of the connection" + words
					+ ". Remove it from the URL, or add it to 'ignore_startup_parameters' of PgBouncer. Either way, "
					+ "the option has no effect, so name the schema of the locks in 'lock.jdbc.table-prefix' "
					+ "instead of the URL");
		}
		return (state.startsWith("08") || state.equals("S1009")) ? refusalOfDriver(failure) : null;
	}

	/**
	 * Whether the {@link #problem} refers to the stack trace, because the failure has no
	 * SQL state that would explain it.
	 */
	static boolean needsStackTrace(SQLException failure) {
		SQLException origin = ServerMessageExtractor.origin(failure);
		return origin.getSQLState() == null && ofLibrary(failure) == null && !isOutage(origin)
				&& refusal(origin) == null;
	}

	/**
	 * Whether a statement was the victim of a deadlock or a conflict, and can be
	 * repeated.
	 */
	static boolean isRolledBack(SQLException failure) {
		return LockedRowTracker.isConflict(failure);
	}

	/** Whether a statement has given up waiting for a lock, and can be repeated. */
	static boolean isLocked(SQLException failure) {
		return LockedRowTracker.isTimeout(failure) && !isOutage(failure);
	}

	/**
	 * Whether a statement has met other work, such as a transaction, a backup or a
	 * restore, and will succeed when that has ended.
	 */
	static boolean mayPass(SQLException failure) {
		return LockedRowTracker.isTimeout(failure) || isRolledBack(failure) || lacksKeys(failure)
				|| Schema.isMissing(failure);
	}

	/** Names the usual reasons for a locked table, in a sentence without a period. */
	static String whoLocksTables(Dialect dialect) {
		return switch (dialect) {
			case POSTGRESQL -> "Look in pg_locks for an open transaction, or for a command such as VACUUM FULL that "
					+ "holds or awaits a table lock";
			case MYSQL, MARIADB -> "Look in the process list for a backup or an open transaction that holds a table "
					+ "lock. Run mysqldump and mariadb-dump with --single-transaction, because they otherwise lock "
					+ "all tables";
			case H2 -> "Look for an open transaction";
		};
	}

	/** Whether a table lacks its primary key, as it does during a restore. */
	static boolean lacksKeys(SQLException failure) {
		return MissingKeysException.STATE.equals(failure.getSQLState());
	}

	/** Whether the database refuses writes, for example as it has become a replica. */
	static boolean isReadOnly(SQLException failure) {
		String state = String.valueOf(failure.getSQLState());
		return state.equals("25006") || (state.equals("HY000") && MYSQL_READ_ONLY.contains(failure.getErrorCode()))
				|| (state.equals(NOT_ON_STANDBY) && !(failure instanceof SQLFeatureNotSupportedException));
	}

	/**
	 * Whether the user lacks a privilege on a table, in the words of PostgreSQL, H2 or
	 * MySQL.
	 */
	static boolean isForbidden(SQLException failure) {
		String state = String.valueOf(failure.getSQLState());
		return state.equals("42501") || state.equals("90096")
				|| (state.equals("42000") && MYSQL_FORBIDDEN.contains(failure.getErrorCode()));
	}

	/**
	 * Returns why the driver has given up a login, although it has reached the server.
	 * The drivers report these failures like an outage, so this method searches their
	 * messages. It does not show these messages, which may contain secrets.
	 */
	private static @Nullable NodeProblem refusalOfDriver(SQLException failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			String message = String.valueOf(cause.getMessage());
			// The PostgreSQL driver translates its messages, so only its SQL state and
			// the word "SSL" are reliable
			if (("08004".equals(failure.getSQLState()) && message.contains("SSL"))
					|| message.contains("SSL Connection required") || message.contains("ssl not enabled")) {
				return new NodeProblem(Kind.TLS, "the connection requires TLS, which the database does not offer. "
						+ "Enable TLS on the database, or correct the TLS options in its URL");
			}
			if (cause instanceof SSLHandshakeException || cause instanceof SSLPeerUnverifiedException
					|| cause instanceof CertificateException || message.contains("hostnameverifier")
					|| message.contains("SSL root certificate")) {
				return new NodeProblem(Kind.TLS, "the TLS handshake with the database failed; check the certificates. "
						+ "The certificate of the database must be trusted and must name the host of the URL. Also "
						+ "check the paths of certificates in the URL");
			}
			if (message.contains("authentication, but no password") || message.contains("password is an empty")) {
				return new NodeProblem(Kind.CREDENTIALS, "the database requires a password, but none is set. Set "
						+ "spring.datasource.password, or lock.jdbc.password if you use lock.jdbc.url or R2DBC");
			}
			if (message.contains("Public Key Retrieval") || message.contains("RSA public key is not available")) {
				return new NodeProblem(Kind.TLS, "the driver cannot encrypt the password. Use TLS, or add the "
						+ "server's public key or 'allowPublicKeyRetrieval=true' to the URL");
			}
		}
		return null;
	}

	private static Throwable root(Throwable failure) {
		return (failure.getCause() != null) ? root(failure.getCause()) : failure;
	}

}
