package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.quorumlock.jdbc.fence.FenceSweep.State;
import io.quorumlock.jdbc.fence.FenceSweep.Step;
import io.quorumlock.jdbc.fence.PortableTable.Key;

/**
 * The {@link FenceSweep} of a {@link PortableTable}. It reads the rows in the order of
 * their keys, and deletes each old row in a transaction of its own, so that it takes part
 * in no deadlock.
 * <p>
 * There is no portable query for the time, so each step writes it into the row
 * {@code #cleanup} and reads it back. The token of that row is the second in which the
 * last sweep has ended. Instances that sweep at the same time only repeat some work.
 */
final class PortableSweep {

	private static final String CLOCK = "#cleanup";

	/** The times have no zone, and the zones of two sessions differ by this at most. */
	private static final Duration TIME_ZONES = Duration.ofHours(26);

	/** How many rows a step deletes at most, before it returns its connection. */
	private static final int OLD_ROWS = 200;

	private static final int SECONDS = 1;

	private static final Step GOING_ON = new Step(State.GOING_ON, Duration.ZERO);

	private final String prefix;

	/** The first part of the key with which the next page begins. */
	private long from = Long.MIN_VALUE;

	PortableSweep(String prefix) {
		this.prefix = prefix;
	}

	Step step(Connection connection) throws SQLException {
		boolean autoCommit = connection.getAutoCommit();
		int isolation = connection.getTransactionIsolation();
		// A rollback must not undo the statements that have set the connection up
		FenceSetupCommits.commit(connection);
		try {
			connection.setAutoCommit(true);
			isolate(connection, Connection.TRANSACTION_READ_COMMITTED);
			return step(connection, new PortableTable(connection, this.prefix, () -> SECONDS));
		}
		finally {
			connection.setTransactionIsolation(isolation);
			connection.setAutoCommit(autoCommit);
		}
	}

	private Step step(Connection connection, PortableTable table) throws SQLException {
		Row clock = readClock(table);
		Duration since = Duration.between(Instant.ofEpochSecond(clock.token()), clock.raisedAt()).abs();
		if (since.compareTo(FenceSweep.INTERVAL) < 0) {
			this.from = Long.MIN_VALUE;
			return new Step(State.COMPLETE, FenceSweep.INTERVAL.minus(since));
		}
		Instant limit = clock.raisedAt().minus(FenceSweep.RETENTION).minus(TIME_ZONES);
		// Where queries wait for locked rows, this one sees their new times instead
		isolate(connection, Connection.TRANSACTION_READ_UNCOMMITTED);
		List<Row> page = read(table, " where id_high >= ? order by id_high, id_low", List.of(this.from));
		isolate(connection, Connection.TRANSACTION_READ_COMMITTED);
		List<Row> old = page.stream().filter((row) -> row.raisedAt().isBefore(limit)).limit(OLD_ROWS).toList();
		for (Row row : old) {
			// A row that cannot be deleted now is left to the next sweep
			this.from = row.key().high() + 1;
			if (!delete(table, row.key(), limit)) {
				return GOING_ON;
			}
		}
		if (old.size() == OLD_ROWS) {
			return GOING_ON;
		}
		if (page.size() == PortableTable.MAX_ROWS) {
			this.from = page.get(page.size() - 1).key().high();
			return GOING_ON;
		}
		table.change("update lock_fence set token = ?" + PortableTable.ROW,
				List.of(clock.raisedAt().getEpochSecond(), clock.key().high(), clock.key().low()));
		this.from = Long.MIN_VALUE;
		return new Step(State.COMPLETE, FenceSweep.INTERVAL);
	}

	private static Row readClock(PortableTable table) throws SQLException {
		Key key = Key.of(CLOCK);
		List<Long> values = List.of(key.high(), key.low());
		if (table.tokenOf(CLOCK) == null) {
			table.insert(CLOCK, 0);
		}
		table.change("update lock_fence set raised_at = current_timestamp" + PortableTable.ROW, values);
		return read(table, PortableTable.ROW, values).get(0);
	}

	private static List<Row> read(PortableTable table, String condition, List<Long> values) throws SQLException {
		return table.query("select id_high, id_low, token, raised_at from lock_fence" + condition, values,
				(row) -> new Row(new Key(row.getLong(1), row.getLong(2)), row.getLong(3),
						row.getTimestamp(4).toInstant()));
	}

	/**
	 * Deletes a row, unless its token was raised since it was read. Returns {@code false}
	 * if a transaction was in the way.
	 */
	private static boolean delete(PortableTable table, Key key, Instant limit) throws SQLException {
		try {
			table.change("delete from lock_fence" + PortableTable.ROW + " and raised_at < ?",
					List.of(key.high(), key.low(), Timestamp.from(limit)));
			return true;
		}
		catch (SQLException ex) {
			if (!FenceBlockerFinder.isTimeout(ex) && !PortableFailures.isConflict(ex)) {
				throw ex;
			}
			return false;
		}
	}

	private static void isolate(Connection connection, int level) throws SQLException {
		if (connection.getMetaData().supportsTransactionIsolationLevel(level)) {
			connection.setTransactionIsolation(level);
		}
	}

	private record Row(Key key, long token, Instant raisedAt) {
	}

}
