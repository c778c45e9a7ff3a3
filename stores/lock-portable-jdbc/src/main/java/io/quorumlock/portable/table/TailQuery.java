package io.quorumlock.portable.table;

import java.sql.SQLException;
import java.util.List;

/**
 * The ways to read a row together with its tail. Some drivers fetch a large object in
 * round trips that follow the query, while another instance may replace the row.
 */
enum TailQuery {

	PLAIN, DERBY, HSQLDB, FIREBIRD;

	/** The longest tail that fits into the 32 KiB that Derby sends at once. */
	private static final int DERBY_TEXT = 28_000;

	/** The length of HSQLDB's longvarchar, which a setting turns into a large object. */
	private static final int HSQLDB_TEXT = 16 * 1024 * 1024;

	static TailQuery of(String product) {
		if (product.contains("Derby")) {
			return DERBY;
		}
		if (product.startsWith("Firebird")) {
			return FIREBIRD;
		}
		return product.startsWith("HSQL") ? HSQLDB : PLAIN;
	}

	/** Returns the row of a key, or no row if the key does not exist. */
	List<Row> run(SqlSession session, String table, String key) throws SQLException {
		return switch (this) {
			case PLAIN -> query(session, table, key, "tail", "");
			case DERBY -> {
				// The row would stay locked while the driver fetches a large object
				List<Row> rows = query(session, table, key, "cast(tail as varchar(" + DERBY_TEXT + "))",
						" and length(tail) <= " + DERBY_TEXT);
				yield rows.isEmpty() ? PLAIN.run(session, table, key) : rows;
			}
			// A checkpoint deletes the large object of a row that has been replaced
			case HSQLDB -> query(session, table, key, "cast(tail as varchar(" + HSQLDB_TEXT + "))", "");
			// Without a snapshot, the large object of a replaced row can be freed, and
			// its number can lead to the tail of another row
			case FIREBIRD -> session.inSnapshot((snapshot) -> PLAIN.run(snapshot, table, key));
		};
	}

	private static List<Row> query(SqlSession session, String table, String key, String tail, String condition)
			throws SQLException {
		return session.query(
				"select " + Row.COLUMNS + ", " + tail + " from " + table + " where record_key = ?" + condition,
				List.of(Row.bytes(key)), 2, Row::withTail);
	}

}
