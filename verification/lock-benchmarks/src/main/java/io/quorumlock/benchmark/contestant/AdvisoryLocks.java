package io.quorumlock.benchmark.contestant;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/**
 * A lock of a session, after <a href=
 * "https://www.postgresql.org/docs/current/explicit-locking.html#ADVISORY-LOCKS">Advisory
 * Locks</a>. The holder watches its connection.
 */
record AdvisoryLocks(DataSource pool) implements Locks {

	@Override
	public @Nullable Held acquire(String name) throws SQLException {
		Connection connection = this.pool.getConnection();
		boolean granted = false;
		try {
			granted = call(connection, "pg_try_advisory_lock", name);
		}
		finally {
			if (!granted) {
				connection.close();
			}
		}
		return !granted ? null : new Held(0, () -> connection.isValid(5), () -> {
			try (connection) {
				call(connection, "pg_advisory_unlock", name);
			}
		});
	}

	private static boolean call(Connection connection, String function, String name) throws SQLException {
		try (PreparedStatement statement = connection
			.prepareStatement("select " + function + "(hashtextextended(?, 0))")) {
			statement.setString(1, name);
			ResultSet row = statement.executeQuery();
			return row.next() && row.getBoolean(1);
		}
	}

}
