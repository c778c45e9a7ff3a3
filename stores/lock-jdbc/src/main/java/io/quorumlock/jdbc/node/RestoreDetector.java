package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.PrimaryKeyCheck;
import io.quorumlock.jdbc.store.RestoreSigns;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.Incarnation;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps the new connections of a node away from tables that are being restored from a
 * dump. A restore drops the tables, creates them, loads their rows, and on PostgreSQL
 * adds their keys last. It fails if an instance creates a table or adds a row in between.
 * <p>
 * Tables that a test has dropped look the same, and the test expects them back at once.
 * The node therefore waits before it creates tables again only if something points to a
 * restore. Only the node's worker uses this class.
 */
final class RestoreDetector {

	private static final Logger logger = Loggers.get(RestoreDetector.class);

	/** The time between emptying a schema and beginning to restore a dump into it. */
	private static final Duration NEW_SCHEMA = Duration.ofSeconds(10);

	/** How long the same keys must have been missing before the repair is logged. */
	private static final Duration SAME_KEYS = Duration.ofSeconds(5);

	private final String prefix;

	private final Ticker ticker;

	/** The tables that the last working connection had, with their prefix. */
	private List<String> usedTables = List.of();

	private String usedSchema = "";

	private String usedIds = "";

	/** Without a restart guard, as in a test, locks are expected back at once. */
	private boolean hasRestartGuard;

	private @Nullable Long missingSince;

	private @Nullable String seenRepair;

	private long seenSince;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	RestoreDetector(String prefix, Ticker ticker) {
		this.prefix = prefix;
		this.ticker = ticker;
	}

	/** Fails while a restore seems to be running, or if one has damaged the tables. */
	void requireNoRestore(Connection connection, Dialect dialect, PrimaryKeyCheck keys) throws SQLException {
		List<String> keyless = keys.missing();
		logIfLasting(keyless.isEmpty() ? "" : keys.repair(keyless));
		PrimaryKeyCheck.requireNoneIn(keyless);
		requireNoDroppedTables(connection, dialect);
	}

	/**
	 * Fails while it is too early to create tables again. A restore may have dropped a
	 * table since the last check, or even have created it again, so call this method
	 * before creating any table.
	 * @param table a table that is about to be created, without its prefix
	 */
	void requireMayCreate(Connection connection, Dialect dialect, String table) throws SQLException {
		if (this.missingSince == null && this.usedTables.contains(this.prefix + table)) {
			this.missingSince = this.ticker.nanos();
			throw dropped();
		}
		requireNoDroppedTables(connection, dialect);
	}

	private static SQLException dropped() {
		return UnusableTablesException.forNow("tables for locks have been dropped, perhaps to restore a dump. Locks "
				+ "return by themselves when the tables are back. This instance waits for that for some seconds, or "
				+ "for up to a minute if psql or pg_restore is connected",
				new SQLException("Tables are missing", "42P01"));
	}

	private void requireNoDroppedTables(Connection connection, Dialect dialect) throws SQLException {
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
			throw dropped();
		}
	}

	private Duration timeToWait(Connection connection, Dialect dialect, List<String> dropped) throws SQLException {
		if (dialect == Dialect.POSTGRESQL) {
			// Without one of the other tables, held locks are still valid and need
			// renewing
			if (TableSetup.ESSENTIAL.stream().noneMatch((table) -> dropped.contains(this.prefix + table))) {
				return Duration.ZERO;
			}
			RestoreSigns signs = signs(connection);
			if (signs.hasRestoringClient()) {
				return RestoreSigns.ALL_TABLES;
			}
			if (this.hasRestartGuard && !signs.ids().equals(this.usedIds)) {
				return NEW_SCHEMA;
			}
		}
		return (dialect != Dialect.H2 && dropped.size() < this.usedTables.size()) ? RestoreSigns.ONE_TABLE
				: Duration.ZERO;
	}

	/** Remembers the tables of a connection that works. */
	void connected(Connection connection, Dialect dialect, String schema) throws SQLException {
		List<String> missing = Schema.missingTables(connection, dialect, this.prefix);
		this.usedTables = Schema.tables(dialect)
			.stream()
			.map((table) -> this.prefix + table)
			.filter((table) -> !missing.contains(table))
			.toList();
		this.usedSchema = schema;
		this.usedIds = (dialect == Dialect.POSTGRESQL) ? signs(connection).ids() : "";
		this.missingSince = null;
	}

	/** Returns whether the last working connection had a table, named with its prefix. */
	boolean hasUsed(String table) {
		return this.usedTables.contains(table);
	}

	/** Notes the incarnation that a working connection has read. */
	void noteUse(@Nullable Incarnation incarnation) {
		if (incarnation != null) {
			this.hasRestartGuard = incarnation.longestLeaseMillis() > 0;
		}
	}

	private RestoreSigns signs(Connection connection) throws SQLException {
		try {
			return RestoreSigns.of(connection, this.usedSchema, this.hasRestartGuard);
		}
		catch (SQLException ex) {
			if (DatabaseFailure.isForbidden(ex)) {
				return RestoreSigns.NONE;
			}
			throw ex;
		}
	}

	/** A restore adds one key after the other, and most restores need no repair. */
	private void logIfLasting(String repair) {
		long now = this.ticker.nanos();
		boolean isFirstPoll = this.seenRepair == null;
		if (!repair.equals(this.seenRepair)) {
			this.seenRepair = repair;
			this.seenSince = now;
		}
		if (repair.isEmpty()) {
			this.warnOnce.reset();
		}
		else if (isFirstPoll || now - this.seenSince >= SAME_KEYS.toNanos()) {
			this.warnOnce.about(repair)
				.log("Tables for locks lack their primary keys. If a dump is being restored, let the restore end. "
						+ "Otherwise, run these statements as the owner of the tables. They remove the rows that exist "
						+ "twice, and no restart is needed:\n{}", repair);
		}
	}

}
