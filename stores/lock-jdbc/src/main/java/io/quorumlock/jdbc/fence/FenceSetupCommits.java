package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Commits the setup of the {@link Fence} on a connection of the application, with or
 * without auto-commit. It never switches that mode, because switching back can fail, and
 * each statement of the application's transaction would then be committed.
 */
public final class FenceSetupCommits {

	private FenceSetupCommits() {
	}

	/** Does some work and leaves no transaction open, whether the work fails or not. */
	public static void around(Connection connection, Work work) throws SQLException {
		if (connection.getAutoCommit()) {
			work.run(connection);
			return;
		}
		try {
			// A rollback must not undo the statements that have set the connection up
			connection.commit();
			work.run(connection);
			connection.commit();
		}
		catch (SQLException | RuntimeException | Error ex) {
			try {
				connection.rollback();
			}
			catch (SQLException also) {
				ex.addSuppressed(also);
			}
			throw ex;
		}
	}

	static void commit(Connection connection) throws SQLException {
		if (!connection.getAutoCommit()) {
			connection.commit();
		}
	}

	static void rollBack(Connection connection) throws SQLException {
		if (!connection.getAutoCommit()) {
			connection.rollback();
		}
	}

	/** Something to do with a connection. */
	@FunctionalInterface
	public interface Work {

		void run(Connection connection) throws SQLException;

	}

}
