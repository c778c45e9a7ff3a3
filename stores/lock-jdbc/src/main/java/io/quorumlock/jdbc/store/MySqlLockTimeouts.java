package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * How long a connection to MySQL or MariaDB waits for locks. By default, it waits for a
 * locked table for a day or longer.
 *
 * @param rowSeconds the longest wait for a row
 * @param tableSeconds the longest wait for a table
 */
record MySqlLockTimeouts(long rowSeconds, long tableSeconds) {

	/** Limits both waits, and returns the limits that the connection had before. */
	static MySqlLockTimeouts limit(Connection connection, int seconds) throws SQLException {
		MySqlLockTimeouts former = PlainSql.queryRow(connection,
				"select @@innodb_lock_wait_timeout, @@lock_wait_timeout limit 1",
				(row) -> new MySqlLockTimeouts(row.getLong(1), row.getLong(2)));
		new MySqlLockTimeouts(seconds, seconds).applyTo(connection);
		return former;
	}

	void applyTo(Connection connection) throws SQLException {
		PlainSql.execute(connection,
				"set innodb_lock_wait_timeout = " + this.rowSeconds + ", lock_wait_timeout = " + this.tableSeconds);
	}

}
