package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

/** Thrown if a table has the name of a table for locks, but other columns. */
public final class ForeignTableException extends SQLException {

	@Serial
	private static final long serialVersionUID = 1L;

	public ForeignTableException(String table, @Nullable SQLException cause) {
		super(describe(table), cause);
	}

	/** Says what is wrong with a table, and what to change. */
	public static String describe(String table) {
		return "the table " + table + " has other columns than the library needs, so the library leaves it alone. "
				+ "Set 'lock.jdbc.table-prefix' to a prefix that no other table has. Stop all instances for that "
				+ "change, because instances with different prefixes do not exclude each other";
	}

	/** Explains a failure of a statement on one table, if that table lacks a column. */
	public static SQLException explain(String table, SQLException failure) {
		String state = String.valueOf(failure.getSQLState());
		return (state.equals("42703") || state.equals("42S22")) ? new ForeignTableException(table, failure) : failure;
	}

}
