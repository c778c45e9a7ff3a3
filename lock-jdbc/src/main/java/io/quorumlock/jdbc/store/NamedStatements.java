package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Statements that MariaDB keeps for a connection. Its driver sends the whole text each
 * time by default, and to parse that takes a quarter of the time of a lock.
 */
final class NamedStatements {

	/** The classes of SQL states for a lost connection, and for a deadlock. */
	private static final Pattern UNRELATED = Pattern.compile("(08|40).*");

	private final SqlLeaseTables tables;

	private final Map<String, String> calls = new HashMap<>();

	private boolean available;

	NamedStatements(SqlLeaseTables tables, boolean available) {
		this.tables = tables;
		this.available = available;
	}

	/**
	 * Runs a statement, and returns its count of rows. Servers and proxies have many ways
	 * to refuse a name: once the text works where the name did not, it is used for good.
	 */
	int update(String statement, Object[] values) throws SQLException {
		if (this.available) {
			try {
				return this.tables.prepare(call(statement, values.length), values).executeUpdate();
			}
			catch (SQLException ex) {
				if (LockedRows.isTimeout(ex) || UNRELATED.matcher(String.valueOf(ex.getSQLState())).matches()) {
					throw ex;
				}
			}
		}
		int count = this.tables.prepare(statement, values).executeUpdate();
		this.available = false;
		return count;
	}

	private String call(String statement, int values) throws SQLException {
		String call = this.calls.get(statement);
		if (call == null) {
			String sql = this.tables.sql(statement);
			// Behind a proxy, the same name must not stand for another text
			String name = "quorum_" + Integer.toHexString(sql.hashCode());
			try (Statement naming = this.tables.connection.createStatement()) {
				naming.execute("prepare " + name + " from '" + sql.replace("'", "''") + "'");
			}
			// The comment is for a driver that was told to let the server prepare all
			call = "/*client prepare*/execute " + name + " using ?" + ", ?".repeat(values - 1);
			this.calls.put(statement, call);
		}
		return call;
	}

}
