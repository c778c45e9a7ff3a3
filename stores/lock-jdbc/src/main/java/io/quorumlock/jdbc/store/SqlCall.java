package io.quorumlock.jdbc.store;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A statement that a {@link SqlRunner} has prepared. The runner may send a query before
 * it in the same round trip, and this class hides the result of that query.
 *
 * @param statement the driver's statement, for parameters, warnings and further results
 * @param hasPreamble whether the first result is that of the runner's query
 */
record SqlCall(PreparedStatement statement, boolean hasPreamble) {

	/** Returns whether the first result has rows. */
	boolean execute() throws SQLException {
		boolean hasRows = this.statement.execute();
		return this.hasPreamble ? this.statement.getMoreResults() : hasRows;
	}

	ResultSet executeQuery() throws SQLException {
		if (!this.hasPreamble) {
			return this.statement.executeQuery();
		}
		execute();
		return this.statement.getResultSet();
	}

	int executeUpdate() throws SQLException {
		if (!this.hasPreamble) {
			return this.statement.executeUpdate();
		}
		execute();
		return this.statement.getUpdateCount();
	}

}
