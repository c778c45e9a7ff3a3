package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import io.quorumlock.node.worker.CleanupBookmark;

/**
 * The row of {@code lock_session} that holds the {@link CleanupBookmark} of the cleanup.
 * It never expires, so no version removes it. Its column {@code holder} has the format
 * number and the name, and {@code connection_number} has the end of the claim.
 */
public final class BookmarkRow {

	private static final String ID = "'@cleanup'";

	private static final String FORMAT = "1 ";

	/**
	 * How much of a name fits into the column. The beginning of a name leads to the same
	 * page, or to an earlier one.
	 */
	private static final int MAX_LENGTH = 250;

	private final SqlRunner runner;

	private final String read;

	private final String add;

	private final String write;

	BookmarkRow(SqlRunner runner) {
		String now = runner.dialect.clockMillis();
		this.runner = runner;
		this.read = "select holder, connection_number, " + now + " from lock_session where id = " + ID;
		// Naming the key keeps the row out of a table that a restore has yet to fill
		String unlessPresent = (runner.dialect == Dialect.POSTGRESQL) ? " on conflict (id) do nothing" : "";
		this.add = "insert into lock_session (id, holder, connection_number, reply_channel, incarnation, expires_at) "
				+ "values (" + ID + ", ?, " + now + " + ?, '-', 0, " + Long.MAX_VALUE + ")" + unlessPresent;
		this.write = "update lock_session set holder = ?, connection_number = " + now + " + ? where id = " + ID;
	}

	/** See {@link io.quorumlock.node.worker.WorkerConnection#claimBookmark}. */
	public Optional<String> claim(Duration claim) throws SQLException {
		CleanupBookmark found;
		long now;
		try (ResultSet row = this.runner.prepare(this.read).executeQuery()) {
			if (!row.next()) {
				return this.runner.change(this.add, FORMAT, claim.toMillis()) ? Optional.of("") : Optional.empty();
			}
			String text = row.getString(1);
			found = new CleanupBookmark(text.startsWith(FORMAT) ? text.substring(FORMAT.length()) : "", row.getLong(2));
			now = row.getLong(3);
		}
		boolean isTaken = !found.isClaimed(now, claim) && this.runner.change(this.write + " and connection_number = ?",
				text(found.next()), claim.toMillis(), found.claimedUntil());
		return isTaken ? Optional.of(found.next()) : Optional.empty();
	}

	/** See {@link io.quorumlock.node.worker.WorkerConnection#moveBookmark}. */
	public void move(String next, Duration claim) throws SQLException {
		this.runner.change(this.write, text(next), claim.toMillis());
	}

	private static String text(String name) {
		if (name.length() <= MAX_LENGTH) {
			return FORMAT + name;
		}
		return FORMAT + name.substring(0, MAX_LENGTH - (Character.isLowSurrogate(name.charAt(MAX_LENGTH)) ? 1 : 0));
	}

}
