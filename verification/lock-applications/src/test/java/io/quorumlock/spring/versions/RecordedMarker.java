package io.quorumlock.spring.versions;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import io.quorumlock.spring.versions.Store.Product;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The marker in a database names the server and the origin of its rows, so that a copy of
 * the data does not vote. A record holds SQL expressions in place of these values. They
 * name the server into which the record is loaded, which then counts as the server on
 * which the release ran.
 */
final class RecordedMarker {

	/** The system column in which PostgreSQL names the transaction that wrote a row. */
	static final String WRITER = "xmin";

	/** Stands for the {@link #place} of the server in a record. */
	static final String PLACE = "<place>";

	private RecordedMarker() {
	}

	/** Returns the columns that {@link #expressions} needs from a table. */
	static String columns(Product product, String table) {
		return (product == Product.POSTGRESQL && table.equals("lock_node")) ? "*, " + WRITER : "*";
	}

	/**
	 * Returns the expressions for a row, by column.
	 * @param row a row, whose first column is empty if it belongs to the marker
	 */
	static Map<String, String> expressions(Product product, String table, ResultSet row) throws SQLException {
		Map<String, String> expressions = new HashMap<>();
		if (product == Product.H2) {
			return expressions;
		}
		boolean isPostgres = product == Product.POSTGRESQL;
		if (table.equals("lock_node")) {
			return isPostgres ? Map.of("server", "pg_postmaster_start_time()", "written_by", writtenBy(row))
					: Map.of("server", "@@hostname");
		}
		if (row.getString(1).isEmpty()) {
			expressions.put(table.equals("lock_name") ? "next_session_id" : "holder",
					isPostgres ? "cast(pg_current_xact_id()::xid as text)" : creationOf(table));
			if (!isPostgres) {
				expressions.put("lease", startOfServer(product));
			}
		}
		return expressions;
	}

	/** Keeps the flag, which is the bits in which the column differs from the writer. */
	private static String writtenBy(ResultSet row) throws SQLException {
		long flag = Long.parseLong(row.getString("written_by")) ^ Long.parseLong(row.getString(WRITER));
		return "(pg_current_xact_id()::xid::text::int8 # " + flag + ")::text::xid";
	}

	/**
	 * Returns the digest by which version 0.4 recognizes a MySQL or MariaDB server. It
	 * cannot be an SQL expression, because MySQL 9.6 has no MD5. The other databases need
	 * no place unless they are restarted.
	 */
	static Optional<String> place(Store store) {
		if (!"mysql".equals(store.product().dialect())) {
			return Optional.empty();
		}
		String place = new JdbcTemplate(new DriverManagerDataSource(store.url()))
			.queryForObject("select group_concat(left(sha2(variable_value, 256), 16) order by variable_name) from "
					+ statusSchema(store.product()) + ".global_variables where variable_name in "
					+ "('hostname', 'port', 'datadir', 'server_uuid', 'wsrep_node_address')", String.class);
		UUID digest = UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8));
		return Optional.of(Long.toString(digest.getLeastSignificantBits() | 1));
	}

	private static String statusSchema(Product product) {
		return (product == Product.MARIADB) ? "information_schema" : "performance_schema";
	}

	private static String creationOf(String table) {
		return "concat(@@server_id, ' ', (select unix_timestamp(create_time) from information_schema.tables "
				+ "where table_schema = database() and table_name = '" + table + "'))";
	}

	private static String startOfServer(Product product) {
		return "unix_timestamp() - (select variable_value from " + statusSchema(product)
				+ ".global_status where variable_name = 'Uptime')";
	}

}
