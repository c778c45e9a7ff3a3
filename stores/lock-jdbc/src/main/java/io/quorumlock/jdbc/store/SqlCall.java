package io.quorumlock.jdbc.store;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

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

	/** Runs a query that always has one row. */
	<T> T row(RowMapper<T> mapper) throws SQLException {
		try (ResultSet row = executeQuery()) {
			row.next();
			return mapper.read(row);
		}
	}

	<T> List<T> rows(RowMapper<T> mapper) throws SQLException {
		return PlainSql.readAll(executeQuery(), mapper);
	}

	/** Returns the first column of all rows. */
	List<String> strings() throws SQLException {
		return rows((row) -> row.getString(1));
	}

	/** Returns the first column of the first row, or {@code null} if there is no row. */
	@Nullable String firstString() throws SQLException {
		try (ResultSet row = executeQuery()) {
			return row.next() ? row.getString(1) : null;
		}
	}

	int executeUpdate() throws SQLException {
		if (!this.hasPreamble) {
			return this.statement.executeUpdate();
		}
		execute();
		return this.statement.getUpdateCount();
	}

}
