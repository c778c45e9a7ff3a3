package io.quorumlock.spring.versions;

import java.util.HashMap;
import java.util.Map;

import io.quorumlock.spring.versions.Store.Product;

/**
 * The mark in a database names the server and the origin of its rows, so that a copy of
 * the data does not vote. A record holds SQL expressions in place of these values. They
 * name the server into which the record is loaded, which then counts as the server on
 * which the release ran.
 */
final class RecordedMark {

	private RecordedMark() {
	}

	/**
	 * Returns the expressions for a row, by column.
	 * @param key the first column of the row, which is empty in the rows of the mark
	 */
	static Map<String, String> expressions(Product product, String table, String key) {
		Map<String, String> expressions = new HashMap<>();
		if (product == Product.H2) {
			return expressions;
		}
		boolean isPostgres = product == Product.POSTGRESQL;
		if (table.equals("lock_node")) {
			return isPostgres
					? Map.of("server", "pg_postmaster_start_time()", "written_by", "pg_current_xact_id()::xid")
					: Map.of("server", "@@hostname");
		}
		if (key.isEmpty()) {
			expressions.put(table.equals("lock_name") ? "next_session_id" : "holder",
					isPostgres ? "cast(pg_current_xact_id()::xid as text)" : creationOf(table));
			if (!isPostgres) {
				expressions.put("lease", startOfServer(product));
			}
		}
		return expressions;
	}

	private static String creationOf(String table) {
		return "concat(@@server_id, ' ', (select unix_timestamp(create_time) from information_schema.tables "
				+ "where table_schema = database() and table_name = '" + table + "'))";
	}

	private static String startOfServer(Product product) {
		String schema = (product == Product.MARIADB) ? "information_schema" : "performance_schema";
		return "unix_timestamp() - (select variable_value from " + schema
				+ ".global_status where variable_name = 'Uptime')";
	}

}
