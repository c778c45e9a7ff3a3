package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.reads.jpa.EntityOrigins.Database;
import io.quorumlock.sql.ConnectionUrls;
import org.hibernate.ConnectionReleaseMode;
import org.hibernate.engine.jdbc.connections.spi.ConnectionProvider;
import org.hibernate.engine.spi.SessionImplementor;
import org.slf4j.Logger;

import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps a refresh away from replicas. A replica can be older than the session, so a
 * refresh from it would set entities back, and the next write would undo what has been
 * committed.
 */
final class ReplicaCheck {

	private static final Logger logger = Loggers.get(ReplicaCheck.class);

	/**
	 * A URL with which the driver sends read-only transactions to a replica. MySQL's
	 * driver reports one of its own making instead.
	 */
	private static final Pattern REPLICATION = Pattern
		.compile("jdbc:[\\w:+]*:(replication:|aurora:|loadbalance://\\*\\*internally_generated)");

	private ReplicaCheck() {
	}

	/**
	 * Returns whether a session can read from the primary now, and connects it if need
	 * be.
	 */
	static boolean reachPrimary(SessionImplementor session) {
		if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			// A driver or a proxy in front of the database can route too
			return !isRouted(session)
					&& !session.doReturningWork((connection) -> isSentToReplica(connection) || isReplica(connection));
		}
		if (session.isTransactionInProgress() || !isRouted(session)) {
			return true;
		}
		boolean connected = session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
		if (session.doReturningWork(ReplicaCheck::isReplica)) {
			return !connected && connectAsTransaction(session);
		}
		return connected || !looksLikeReplica(session) || connectAsTransaction(session);
	}

	/** Without {@code read_only}, a replica is only known as a namesake of a primary. */
	private static boolean looksLikeReplica(SessionImplementor session) {
		Database here = session.doReturningWork(Database::of);
		return FactoryHistory.of(session.getFactory())
			.writtenDatabases()
			.stream()
			.anyMatch((written) -> written.hasNameOf(here) && !written.equals(here));
	}

	/**
	 * Returns whether Spring may give the session another server than before. The
	 * {@code readOnlyDataSource} of a lazy proxy does not count, because Spring marks a
	 * connection as read-only only if the session keeps that connection.
	 */
	static boolean isRouted(SessionImplementor session) {
		if (!releasesConnection(session)) {
			return false;
		}
		ConnectionProvider provider = session.getFactory().getServiceRegistry().getService(ConnectionProvider.class);
		try {
			return provider != null && provider.isUnwrappableAs(DataSource.class)
					&& provider.unwrap(DataSource.class).isWrapperFor(AbstractRoutingDataSource.class);
		}
		catch (SQLException ex) {
			logger.debug("Could not unwrap the DataSource, so it may be a router", ex);
			return true;
		}
	}

	static boolean releasesConnection(SessionImplementor session) {
		return session.getJdbcCoordinator()
			.getLogicalConnection()
			.getConnectionHandlingMode()
			.getReleaseMode() != ConnectionReleaseMode.ON_CLOSE;
	}

	/** A router may reserve the primary for transactions, so this lets it see one. */
	private static boolean connectAsTransaction(SessionImplementor session) {
		session.afterOperation(true);
		boolean active = TransactionSynchronizationManager.isActualTransactionActive();
		TransactionSynchronizationManager.setActualTransactionActive(true);
		try {
			return !session.doReturningWork(ReplicaCheck::isReplica)
					&& session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
		}
		catch (RuntimeException ex) {
			logger.debug("The router gives no connection to the primary without a real transaction", ex);
			return false;
		}
		finally {
			TransactionSynchronizationManager.setActualTransactionActive(active);
		}
	}

	/** Such a replica need not have {@code read_only} set. */
	private static boolean isSentToReplica(Connection connection) throws SQLException {
		return REPLICATION.matcher(ConnectionUrls.of(connection)).lookingAt() && connection.isReadOnly();
	}

	private static boolean isReplica(Connection connection) throws SQLException {
		String question = switch (connection.getMetaData().getDatabaseProductName()) {
			case "PostgreSQL" -> "select pg_is_in_recovery()";
			case "MySQL", "MariaDB" -> "select 1 from dual where @@read_only or @@innodb_read_only";
			default -> null;
		};
		if (question == null) {
			return false;
		}
		try (Statement statement = connection.createStatement(); ResultSet answer = statement.executeQuery(question)) {
			return answer.next() && answer.getBoolean(1);
		}
		catch (SQLException ex) {
			logger.debug("Could not ask whether the server is a replica", ex);
			return true;
		}
	}

}
