package io.quorumlock.jdbc;

import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Set;

import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.quorumlock.jdbc.store.AmbiguousTablesException;
import io.quorumlock.jdbc.store.ReadWriteSplittingException;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.UnknownFormatException;
import io.quorumlock.jdbc.store.UnsupportedDatabaseException;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;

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

	private DatabaseFailure() {
	}

	static NodeProblem problem(SQLException failure) {
		if (failure instanceof UnusableTablesException tables) {
			return tables.problem();
		}
		if (failure instanceof UnsupportedDatabaseException) {
			return new NodeProblem(Kind.UNSUPPORTED, String.valueOf(failure.getMessage()));
		}
		if (failure instanceof AmbiguousTablesException) {
			return new NodeProblem(Kind.REFUSED, String.valueOf(failure.getMessage()));
		}
		if (failure instanceof UnknownFormatException) {
			return new NodeProblem(Kind.NODE_SET, String.valueOf(failure.getMessage()));
		}
		if (failure instanceof ReadWriteSplittingException) {
			return new NodeProblem(Kind.REPLICA, String.valueOf(failure.getMessage()));
		}
		String state = String.valueOf(failure.getSQLState());
		if (isReadOnly(failure)) {
			return new NodeProblem(Kind.REPLICA, "the database is read-only");
		}
		if (Schema.isMissing(failure)) {
			return new NodeProblem(Kind.REFUSED, "a table for locks is missing");
		}
		if (isForbidden(failure)) {
			return new NodeProblem(Kind.PERMISSION, "the user may not use the tables for locks");
		}
		if (state.startsWith("08")) {
			return withoutConnection(failure);
		}
		if (state.startsWith("28")) {
			return new NodeProblem(Kind.CREDENTIALS, "the database refused the user or the password");
		}
		return switch (state) {
			case "3D000" -> new NodeProblem(Kind.REFUSED, "the server has no database of this name");
			case "53300" -> new NodeProblem(Kind.REFUSED, "the database accepts no more connections");
			case "57P01", "57P02" -> NodeProblem.unreachable("the database closed the connection");
			case "57P03" -> NodeProblem.unreachable("the database is starting or stopping");
			case "null" -> new NodeProblem(Kind.REFUSED, "the DataSource failed with " + root(failure));
			default -> new NodeProblem(Kind.REFUSED, "the database answered with SQL state " + state);
		};
	}

	/**
	 * Whether the {@code DataSource} has thrown something other than an SQL exception.
	 */
	static boolean isOfDataSource(SQLException failure) {
		return failure.getSQLState() == null && failure.getCause() != null
				&& !(failure.getCause() instanceof SQLException);
	}

	/**
	 * Whether a statement was the victim of a deadlock or a conflict, and can be
	 * repeated.
	 */
	static boolean isRolledBack(SQLException failure) {
		return String.valueOf(failure.getSQLState()).startsWith("40");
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
	 * Returns why no connection could be opened: either TLS has failed, or the server is
	 * unreachable. The drivers have no SQL state for TLS failures, so this method
	 * searches their messages. It does not show these messages, which may contain
	 * secrets.
	 */
	private static NodeProblem withoutConnection(SQLException failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			String message = String.valueOf(cause.getMessage());
			// The PostgreSQL driver translates its messages, so only its SQL state and
			// the word "SSL" are reliable
			if (("08004".equals(failure.getSQLState()) && message.contains("SSL"))
					|| message.contains("SSL Connection required") || message.contains("ssl not enabled")) {
				return new NodeProblem(Kind.TLS, "the connection requires TLS, which the database does not offer");
			}
			if (cause instanceof SSLHandshakeException || cause instanceof SSLPeerUnverifiedException
					|| cause instanceof CertificateException || message.contains("hostnameverifier")
					|| message.contains("SSL root certificate")) {
				return new NodeProblem(Kind.TLS, "the TLS handshake with the database failed; check the certificates");
			}
		}
		return NodeProblem.unreachable("no connection to the database");
	}

	private static String root(Throwable failure) {
		return (failure.getCause() != null) ? root(failure.getCause()) : failure.getClass().getSimpleName();
	}

}
