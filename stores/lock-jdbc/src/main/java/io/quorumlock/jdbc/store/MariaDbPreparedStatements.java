package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Prepares statements on a MariaDB server with {@code PREPARE}. By default, the driver
 * sends the whole text each time, and parsing it takes a quarter of the time of a lock
 * operation.
 */
final class MariaDbPreparedStatements {

	private final SqlRunner runner;

	private final Map<String, String> calls = new HashMap<>();

	private boolean available;

	MariaDbPreparedStatements(SqlRunner runner, boolean available) {
		this.runner = runner;
		this.available = available;
	}

	/**
	 * Runs a statement, and returns its update count. Servers and proxies refuse named
	 * statements in many ways. So if the plain text works where the named statement has
	 * failed, this connection uses plain text from then on.
	 */
	int update(String statement, Object[] values) throws SQLException {
		if (this.available) {
			try {
				return this.runner.prepare(call(statement, values.length), values).executeUpdate();
			}
			catch (SQLException ex) {
				if (SqlRunner.isTransient(ex)) {
					throw ex;
				}
			}
		}
		int count = this.runner.prepare(statement, values).executeUpdate();
		this.available = false;
		return count;
	}

	private String call(String statement, int values) throws SQLException {
		String call = this.calls.get(statement);
		if (call == null) {
			String sql = this.runner.sql(statement);
			// Behind a proxy, the same name must not stand for another text
			String name = "quorum_" + Integer.toHexString(sql.hashCode());
			PlainSql.execute(this.runner.connection, "prepare " + name + " from '" + sql.replace("'", "''") + "'");
			// The SQL comment keeps a driver that prepares everything on the server from
			// preparing this call too
			call = "/*client prepare*/execute " + name + " using ?" + ", ?".repeat(values - 1);
			this.calls.put(statement, call);
		}
		return call;
	}

}
