package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Statements that MariaDB keeps for a connection. Its driver sends the whole text each
 * time by default, and to parse that takes a quarter of the time of a lock.
 */
final class NamedStatements {

	/**
	 * A proxy has lost the statement, the driver tries to prepare it once more, or the
	 * server keeps no more. Nothing has been run then.
	 */
	private static final Set<Integer> UNAVAILABLE = Set.of(1243, 1295, 1461);

	private final SqlLeaseTables tables;

	private final Map<String, String> calls = new HashMap<>();

	private boolean available;

	NamedStatements(SqlLeaseTables tables, boolean available) {
		this.tables = tables;
		this.available = available;
	}

	/** Runs a statement, by its name if that works, and returns its count of rows. */
	int update(String statement, Object[] values) throws SQLException {
		if (this.available) {
			try {
				return this.tables.prepare(call(statement, values.length), values).executeUpdate();
			}
			catch (SQLException ex) {
				if (!UNAVAILABLE.contains(ex.getErrorCode())) {
					throw ex;
				}
				this.available = false;
			}
		}
		return this.tables.prepare(statement, values).executeUpdate();
	}

	private String call(String statement, int values) throws SQLException {
		String call = this.calls.get(statement);
		if (call == null) {
			String name = "quorum" + this.calls.size();
			try (Statement naming = this.tables.connection.createStatement()) {
				naming.execute("prepare " + name + " from '" + this.tables.sql(statement).replace("'", "''") + "'");
			}
			// The comment is for a driver that was told to let the server prepare all
			call = "/*client prepare*/execute " + name + " using ?" + ", ?".repeat(values - 1);
			this.calls.put(statement, call);
		}
		return call;
	}

}
