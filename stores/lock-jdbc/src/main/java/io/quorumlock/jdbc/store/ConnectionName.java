package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

/**
 * Gives a connection to PostgreSQL the name that {@code pg_stat_activity} shows.
 * <p>
 * A connection through a pooler gets no name. PgBouncer would leave it on the shared
 * session, where the unnamed connections of the application would appear under it. That
 * rules out the driver's property {@code ApplicationName}, which is sent before it is
 * known what answers.
 */
public final class ConnectionName {

	private static final Logger logger = Loggers.get(ConnectionName.class);

	/** The name that the driver sends if nobody has chosen one. */
	private static final String UNNAMED = "PostgreSQL JDBC Driver";

	/** A pooler makes up the process id that it tells the driver. */
	private static final String NAME_UNLESS_POOLED = "select set_config('application_name', 'quorum-lock', false) "
			+ "where pg_backend_pid() = ?";

	private ConnectionName() {
	}

	/**
	 * Names a connection in one round trip, unless the application has chosen a name or
	 * the database is not PostgreSQL. Call it only for a connection that no pool will get
	 * back.
	 */
	public static void give(Connection own) {
		try {
			if (Dialect.of(own) == Dialect.POSTGRESQL && UNNAMED.equals(own.getClientInfo("ApplicationName"))) {
				try (PreparedStatement statement = own.prepareStatement(NAME_UNLESS_POOLED)) {
					statement.setInt(1, PostgresDriver.of(own).getBackendPID());
					statement.execute();
				}
			}
		}
		catch (SQLException | RuntimeException ex) {
			// Locks need no name, and the next statement notices a lost connection
			logger.debug("The connection for locks was not named: {}", ex.getClass().getName());
		}
	}

}
