package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import javax.sql.DataSource;

import org.hibernate.ConnectionReleaseMode;
import org.hibernate.engine.jdbc.connections.spi.ConnectionProvider;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Tells where a router sends a session. One session can then hold entities of several
 * tenants or shards, and an entity must not be compared with the row of another database.
 * Databases are told apart by their names. A replica usually has the name of its primary,
 * and in any case nothing is written to it.
 */
final class RoutingCheck {

	private static final Logger logger = LoggerFactory.getLogger(RoutingCheck.class);

	/** The names of the routed databases to which a session of this JVM has written. */
	private static final Set<String> WRITTEN = ConcurrentHashMap.newKeySet();

	private RoutingCheck() {
	}

	static void noteWrite(String database) {
		WRITTEN.add(database);
	}

	/**
	 * Returns whether one database is known to be neither the other one nor its replica.
	 */
	static boolean isSeparate(@Nullable String database, @Nullable String other) {
		return database != null && other != null && !database.equals(other) && WRITTEN.contains(database);
	}

	/**
	 * Returns whether Spring may give the session another server than before. The
	 * {@code readOnlyDataSource} of a lazy proxy does not count, because Spring marks a
	 * connection as read-only only if the session keeps that connection.
	 */
	static boolean isPossible(SessionImplementor session) {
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

	/**
	 * Returns the name of the database, or {@code null} if the session is not connected.
	 */
	static @Nullable String database(SessionImplementor session) {
		LogicalConnectionImplementor connection = session.getJdbcCoordinator().getLogicalConnection();
		return connection.isPhysicallyConnected() ? database(connection.getPhysicalConnection()) : null;
	}

	static @Nullable String database(Connection connection) {
		try {
			// A lazy proxy knows the name only after it has connected
			connection.getMetaData();
			return connection.getCatalog();
		}
		catch (SQLException ex) {
			logger.debug("Could not ask for the name of the database", ex);
			return null;
		}
	}

}
