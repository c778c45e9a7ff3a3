package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * The SQL fragments that differ between the supported databases. The definitions of the
 * tables differ too, and are in the scripts.
 */
public enum Dialect {

	/**
	 * PostgreSQL 13 or later. Its tables are unlogged, so nothing waits for a disk, and
	 * they are usually empty after a crash or a failover. The row of the node stores the
	 * id of the transaction that wrote it. After a restore, that id differs from
	 * {@code xmin}.
	 */
	POSTGRESQL("PostgreSQL", "cast(extract(epoch from clock_timestamp()) * 1000000 as bigint)",
			"pg_postmaster_start_time()", "pg_current_xact_id()::xid", "n.xmin", " for share",
			" on conflict do nothing"),

	/**
	 * MySQL 8 or later. A replica and a restored table are recognized by the id of the
	 * server and the creation time of the table. {@link MySqlLeaseTables} recognizes a
	 * restart.
	 */
	MYSQL("MySQL", Dialect.UTC_MICROS, "@@hostname", "0", "0", " for share", ""),

	/** MariaDB 10.6 or later, like MySQL. */
	MARIADB("MariaDB", Dialect.UTC_MICROS, "@@hostname", "0", "0", " lock in share mode", ""),

	/** H2. The row of the node is kept in memory, so it is gone after a restart. */
	H2("H2", "cast(extract(epoch from current_timestamp) * 1000000 as bigint)", "'h2'", "0", "0", "", "");

	private static final String UTC_MICROS = "timestampdiff(microsecond, '1970-01-01 00:00:00', utc_timestamp(6))";

	/** The timeline of a PostgreSQL server, as eight hexadecimal digits. */
	static final String TIMELINE = "left(pg_walfile_name(pg_current_wal_insert_lsn()), 8)";

	private final String product;

	private final String clockMicros;

	private final String server;

	private final String transaction;

	private final String writtenBy;

	private final String shared;

	private final String unlessPresent;

	Dialect(String product, String clockMicros, String server, String transaction, String writtenBy, String shared,
			String unlessPresent) {
		this.product = product;
		this.clockMicros = clockMicros;
		this.server = server;
		this.transaction = transaction;
		this.writtenBy = writtenBy;
		this.shared = shared;
		this.unlessPresent = unlessPresent;
	}

	/**
	 * Recognizes a database.
	 * @throws UnsupportedDatabaseException if locks do not work on it
	 */
	public static Dialect of(Connection connection) throws SQLException {
		Optional<Dialect> dialect = find(connection);
		if (dialect.isEmpty()) {
			throw new UnsupportedDatabaseException(CockroachDetector.matches(connection) ? CockroachDetector.PRODUCT
					: connection.getMetaData().getDatabaseProductName());
		}
		return dialect.get();
	}

	/**
	 * Returns the dialect of a database, if it has one. CockroachDB has none, because it
	 * lacks functions of PostgreSQL, and its {@code for share} takes no lock by default.
	 */
	public static Optional<Dialect> find(Connection connection) throws SQLException {
		DatabaseMetaData database = connection.getMetaData();
		// MySQL's driver gives its own name to a MariaDB
		String product = database.getDatabaseProductVersion().contains(MARIADB.product) ? MARIADB.product
				: database.getDatabaseProductName();
		return Arrays.stream(values())
			.filter((dialect) -> dialect.product.equalsIgnoreCase(product))
			.findFirst()
			.filter((dialect) -> dialect != POSTGRESQL || !CockroachDetector.matches(connection));
	}

	/** Returns the name of the product, such as "PostgreSQL". */
	public String product() {
		return this.product;
	}

	public boolean isMySqlOrMariaDb() {
		return this == MYSQL || this == MARIADB;
	}

	/** The clock, in microseconds since the epoch. */
	String clockMicros() {
		return this.clockMicros;
	}

	/** The clock, in milliseconds since the epoch. */
	String clockMillis() {
		return "(" + this.clockMicros + ") / 1000";
	}

	/** The server, and where possible when it was started. */
	String server() {
		return this.server;
	}

	/** A text that tells the running server from its replicas. */
	String process() {
		return switch (this) {
			case POSTGRESQL -> "cast(" + startedBy() + " as text)";
			case MYSQL, MARIADB -> "concat(@@hostname, ':', @@port, ' ', @@server_id)";
			case H2 -> server();
		};
	}

	/**
	 * Returns an expression for the place of the server: a string that no two servers
	 * have at the same time, and that a restart keeps. Its value is null if there is no
	 * such string. A PostgreSQL standby gets another timeline, and so another place, when
	 * it is promoted.
	 * @see ServerIdentity
	 */
	String place() {
		return switch (this) {
			case POSTGRESQL -> "host(inet_server_addr()) || ' ' || inet_server_port() || ' ' || " + TIMELINE;
			case MYSQL,
					MARIADB ->
				"(select group_concat(left(sha2(variable_value, 256), 16) order by variable_name) from "
						+ statusSchema() + ".global_variables where variable_name in "
						+ "('hostname', 'port', 'datadir', 'server_uuid', 'wsrep_node_address'))";
			case H2 -> "null";
		};
	}

	/**
	 * Returns the SQL expression for a time by which the server had started, in
	 * microseconds since the epoch. MySQL and MariaDB count whole seconds, so their
	 * expression gives the end of the second in which they started.
	 */
	String startedBy() {
		return switch (this) {
			case POSTGRESQL -> "cast(extract(epoch from pg_postmaster_start_time()) * 1000000 as bigint)";
			case MYSQL, MARIADB -> "(" + startedSecond() + " + 1) * 1000000";
			case H2 -> this.clockMicros;
		};
	}

	/**
	 * Returns the SQL expression for the second in which MySQL or MariaDB was started. It
	 * casts the uptime to a signed number, because the uptime is negative if the clock
	 * has been set back to before the start.
	 */
	String startedSecond() {
		return "unix_timestamp() - cast(cast((select variable_value from " + statusSchema()
				+ ".global_status where variable_name = 'Uptime') as unsigned) as signed)";
	}

	/** The schema in which MySQL or MariaDB shows its status and its variables. */
	private String statusSchema() {
		return (this == MARIADB) ? "information_schema" : "performance_schema";
	}

	String noServer() {
		return (this == POSTGRESQL) ? "timestamp with time zone 'epoch'" : "''";
	}

	String transaction() {
		return this.transaction;
	}

	/** The transaction that has really written the row {@code n}. */
	String writtenBy() {
		return this.writtenBy;
	}

	/**
	 * Returns an expression for the origin of a row, which differs for any copy of the
	 * row. On PostgreSQL, it is the transaction that has really written the row. On MySQL
	 * and MariaDB, it is the server and the creation time of the table.
	 * @param row the alias of the row, or {@code null} for a row that is being written
	 */
	String origin(@Nullable String row, String table, String prefix) {
		if (this == POSTGRESQL) {
			return "cast(" + ((row != null) ? row + ".xmin" : transaction()) + " as text)";
		}
		if (this == H2) {
			return server();
		}
		int dot = prefix.indexOf('.');
		String schema = (dot < 0) ? "database()" : "'" + prefix.substring(0, dot) + "'";
		// Split the literal, which the server joins again, so that the table prefix is
		// not applied to it a second time
		String name = (prefix.substring(dot + 1) + table).replace("lock_", "lock' '_");
		// Use a number: as a string, the time would depend on the connection's time zone
		return "concat(@@server_id, ' ', (select unix_timestamp(t.create_time) from information_schema.tables t "
				+ "where t.table_schema = " + schema + " and t.table_name = '" + name + "'))";
	}

	/**
	 * Returns the condition that the instance of session {@code w} listens for messages.
	 * It is also true if that is not known.
	 */
	String waiterListens() {
		return (this == POSTGRESQL) ? "w.id is null or " + PostgresLeaseTables.hasAdvisoryLock("w.reply_channel")
				: "true";
	}

	/**
	 * Returns how an upsert of MySQL or MariaDB begins if its update count has to prove
	 * something. A condition that keeps a timestamp may convert it to the local time and
	 * back. That moves a time from the hour that repeats in autumn, so a refused row
	 * would count as changed. MySQL always converts, and therefore runs the statement in
	 * UTC. MariaDB does not convert if <em>both</em> results of the condition are
	 * columns, as in {@code if(..., values(since), since)}.
	 */
	public String countedInsert() {
		return (this == MYSQL) ? "insert /*+ set_var(time_zone = '+00:00') */ into" : "insert into";
	}

	/**
	 * Returns a time for a {@link #countedInsert()}. It has been converted to a local
	 * time and back, so it does not mislead an earlier version whose session has that
	 * zone. On MySQL, the zone is that of the machine, because reading a variable would
	 * cause a warning with {@code binlog_format=STATEMENT}.
	 * @param seconds how far the time is ahead of the clock
	 */
	public String countedTime(long seconds) {
		return countedTime(seconds, "'SYSTEM'");
	}

	/** Like {@link #countedTime(long)}, with an expression for the zone on MySQL. */
	String countedTime(long seconds, String zone) {
		String time = "from_unixtime(unix_timestamp() + " + seconds + ")";
		return (this != MYSQL) ? time
				: "convert_tz(convert_tz(" + time + ", '+00:00', " + zone + "), " + zone + ", '+00:00')";
	}

	/** Returns the clause that share-locks the rows of a query. */
	public String shared() {
		return this.shared;
	}

	/** Returns the clause that locks a single row: shared, but exclusive on H2. */
	public String sharedRow() {
		return this.shared.isEmpty() ? " for update" : this.shared;
	}

	/**
	 * Returns the clause that lets an insert skip an existing row. It is empty for the
	 * databases on which such an insert fails instead.
	 */
	String unlessPresent() {
		return this.unlessPresent;
	}

	/** Returns the suffix of the script names. MariaDB uses the scripts of MySQL. */
	public String suffix() {
		return ((this == MARIADB) ? MYSQL : this).name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Rewrites a statement so that it works in all compatibility modes of H2. Some modes
	 * have no {@code limit}, and one treats an empty string as null.
	 */
	String adapt(String sql) {
		return (this != H2) ? sql
				: sql.replace("''", "coalesce('', ' ')")
					.replaceAll("(name >|namespace =) \\?", "$1 coalesce(?, ' ')")
					.replaceAll("limit (\\d+)", "fetch first $1 rows only");
	}

}
