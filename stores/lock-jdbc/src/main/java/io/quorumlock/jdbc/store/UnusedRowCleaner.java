package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.node.worker.WorkerConnection.Purged;

/** Removes the rows that are no longer needed. */
public final class UnusedRowCleaner {

	private final SqlRunner runner;

	private final LeaseStatements sql;

	UnusedRowCleaner(SqlRunner runner, LeaseStatements sql) {
		this.runner = runner;
		this.sql = sql;
	}

	public BookmarkRow bookmark() {
		return new BookmarkRow(this.runner);
	}

	/** Removes a page of the sessions and entries that have expired. */
	public void purgeSessions() throws SQLException {
		List<String> expired = this.runner.prepare(this.sql.expiredSessions).strings();
		if (!expired.isEmpty()) {
			this.runner.prepareOnce(this.sql.removeExpiredSessions(expired.size()), expired.toArray()).executeUpdate();
		}
	}

	/**
	 * Removes the unused names of one page. Their highest tokens become the floor for all
	 * names, so that the node never grants a lower token.
	 * @param after where the page begins, empty for the first one
	 */
	public Purged purgeNames(String after) throws SQLException {
		long seen;
		long unused;
		long highestToken;
		String last;
		try (ResultSet row = this.runner.prepare(this.sql.unusedNames, after).executeQuery()) {
			row.next();
			seen = row.getLong("seen");
			unused = row.getLong("unused");
			highestToken = row.getLong("fence");
			last = row.getString("last_name");
		}
		if (unused > 0) {
			this.runner.change(this.sql.raiseFloor, highestToken, highestToken);
			this.runner.change(this.sql.removeUnusedNames, after, last, highestToken);
		}
		return new Purged((seen < LeaseStatements.PAGE) ? "" : last, unused > LeaseStatements.PAGE / 4);
	}

}
