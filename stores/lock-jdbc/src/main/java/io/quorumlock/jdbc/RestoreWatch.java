package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.MissingKeysException;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.TableKeys;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the new connections of a node away from tables that are being restored from a
 * dump. A restore drops the tables, creates them, loads their rows, and on PostgreSQL
 * adds their keys last. It fails if an instance creates a table or adds a row in between.
 * <p>
 * Tables that a test has dropped look the same, and the test expects them back at once.
 * The node therefore waits before it creates tables again only if something points to a
 * restore. Only the node's worker uses this class.
 */
final class RestoreWatch {

	private static final Logger logger = LoggerFactory.getLogger(RestoreWatch.class);

	/** The time that a restore may take between dropping and creating one table. */
	private static final Duration ONE_TABLE = Duration.ofSeconds(2);

	/** The time between creating a database and beginning to restore a dump into it. */
	private static final Duration NEW_DATABASE = Duration.ofSeconds(10);

	/** The time that a restore may take to drop and to create all tables of a dump. */
	private static final Duration ALL_TABLES = Duration.ofMinutes(1);

	/** How long the same keys must have been missing before the repair is logged. */
	private static final Duration SAME_KEYS = Duration.ofSeconds(5);

	/** Every user may see the names of the programs that are connected. */
	private static final String SIGNS = """
			select d.oid, exists (select 1 from pg_stat_activity a
				where a.datid = d.oid and a.application_name in ('psql', 'pg_restore'))
			from pg_database d where d.datname = current_database()
			""";

	private final String prefix;

	private final Ticker ticker;

	/** The tables that the last working connection had, with their prefix. */
	private List<String> usedTables = List.of();

	private long usedDatabase;

	private @Nullable Long missingSince;

	private @Nullable String seenRepair;

	private long seenSince;

	private String loggedRepair = "";

	RestoreWatch(String prefix, Ticker ticker) {
		this.prefix = prefix;
		this.ticker = ticker;
	}

	/** Fails while a restore seems to be running, or if one has damaged the tables. */
	void requireNoRestore(Connection connection, Dialect dialect, TableKeys keys) throws SQLException {
		List<String> keyless = keys.missing();
		String repair = keyless.isEmpty() ? "" : keys.repair(keyless);
		logIfLasting(repair);
		if (!keyless.stream().allMatch(TableKeys.FENCE::equals)) {
			throw new MissingKeysException(repair);
		}
		List<String> dropped = this.usedTables.isEmpty() ? List.of()
				: Schema.missingTables(connection, dialect, this.prefix)
					.stream()
					.filter(this.usedTables::contains)
					.toList();
		if (dropped.isEmpty()) {
			this.missingSince = null;
			return;
		}
		long now = this.ticker.nanos();
		long since = (this.missingSince != null) ? this.missingSince : now;
		this.missingSince = since;
		if (now - since < timeToWait(connection, dialect, dropped).toNanos()) {
			throw UnusableTablesException.forNow("tables for locks have been dropped, perhaps to restore a dump. Locks "
					+ "return by themselves when the tables are back. This instance waits up to a minute for that, "
					+ "before it treats the tables as missing", new SQLException("Tables are missing", "42P01"));
		}
	}

	private Duration timeToWait(Connection connection, Dialect dialect, List<String> dropped) throws SQLException {
		if (dialect == Dialect.POSTGRESQL) {
			// Without one of the other tables, held locks are still valid and need
			// renewing
			if (TableSetup.ESSENTIAL.stream().noneMatch((table) -> dropped.contains(this.prefix + table))) {
				return Duration.ZERO;
			}
			Signs signs = signs(connection);
			if (signs.hasRestoringClient()) {
				return ALL_TABLES;
			}
			if (signs.database() != this.usedDatabase) {
				return NEW_DATABASE;
			}
		}
		return (dialect != Dialect.H2 && dropped.size() < this.usedTables.size()) ? ONE_TABLE : Duration.ZERO;
	}

	/** Remembers the tables of a connection that works. */
	void connected(Connection connection, Dialect dialect) throws SQLException {
		List<String> missing = Schema.missingTables(connection, dialect, this.prefix);
		this.usedTables = Schema.tables(dialect)
			.stream()
			.map((table) -> this.prefix + table)
			.filter((table) -> !missing.contains(table))
			.toList();
		this.usedDatabase = (dialect == Dialect.POSTGRESQL) ? signs(connection).database() : 0;
		this.missingSince = null;
	}

	private static Signs signs(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(SIGNS)) {
			return row.next() ? new Signs(row.getLong(1), row.getBoolean(2)) : Signs.NONE;
		}
		catch (SQLException ex) {
			if (DatabaseFailure.isForbidden(ex)) {
				return Signs.NONE;
			}
			throw ex;
		}
	}

	/** A restore adds one key after the other, and most restores need no repair. */
	private void logIfLasting(String repair) {
		long now = this.ticker.nanos();
		boolean isFirstLook = this.seenRepair == null;
		if (!repair.equals(this.seenRepair)) {
			this.seenRepair = repair;
			this.seenSince = now;
		}
		if (repair.isEmpty()) {
			this.loggedRepair = "";
		}
		else if (!repair.equals(this.loggedRepair) && (isFirstLook || now - this.seenSince >= SAME_KEYS.toNanos())) {
			this.loggedRepair = repair;
			logger.warn("Tables for locks lack their primary keys. If a dump is being restored, let the restore end. "
					+ "Otherwise, run these statements as the owner of the tables. They remove the rows that exist "
					+ "twice, and no restart is needed:\n{}", repair);
		}
	}

	/**
	 * What PostgreSQL shows of a restore.
	 *
	 * @param database the id of the database, which changes if it is created again
	 * @param hasRestoringClient whether a program that restores dumps is connected
	 */
	private record Signs(long database, boolean hasRestoringClient) {

		static final Signs NONE = new Signs(0, false);

	}

}
