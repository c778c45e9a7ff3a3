package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A statement that may fail without harm to the caller's transaction. On PostgreSQL, a
 * failed statement would otherwise end that transaction.
 */
final class Attempt {

	private static final Logger logger = Loggers.get(Attempt.class);

	private final Connection connection;

	private final @Nullable Savepoint start;

	private Attempt(Connection connection, @Nullable Savepoint start) {
		this.connection = connection;
		this.start = start;
	}

	/** Sets a savepoint if the connection is in a transaction. */
	static Attempt begin(Connection connection) {
		try {
			return new Attempt(connection, connection.getAutoCommit() ? null : connection.setSavepoint());
		}
		catch (SQLException ex) {
			logger.debug("Could not set a savepoint, which is usual in a JTA transaction", ex);
			return withoutSavepoint(connection);
		}
	}

	/** Saves the cost of a savepoint for a statement that is known to work. */
	static Attempt withoutSavepoint(Connection connection) {
		return new Attempt(connection, null);
	}

	void undo() throws SQLException {
		if (this.start != null) {
			this.connection.rollback(this.start);
		}
	}

	/** Lets the transaction go on as if it had never had the savepoint. */
	void end() {
		try {
			if (this.start != null) {
				this.connection.releaseSavepoint(this.start);
			}
		}
		catch (SQLException ex) {
			logger.debug("Could not release a savepoint, which not every driver supports", ex);
		}
	}

}
