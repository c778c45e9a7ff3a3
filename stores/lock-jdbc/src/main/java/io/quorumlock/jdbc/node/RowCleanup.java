package io.quorumlock.jdbc.node;

import java.sql.SQLException;

import io.quorumlock.jdbc.store.DurableValueCopies;
import io.quorumlock.jdbc.store.TableLockDetector;
import io.quorumlock.jdbc.store.UnusedRowCleaner;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.worker.WorkerConnection.Purged;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The cleanup on one connection: it removes unused rows, and keeps the logged copy of the
 * saved values in step. Only the node's worker uses this class.
 */
final class RowCleanup {

	/**
	 * How many pages of values a new connection reconciles. It leaves the rest to the
	 * cleanup.
	 */
	private static final int FIRST_PAGES = 4;

	private final UnusedRowCleaner unusedRows;

	private final @Nullable DurableValueCopies loggedValues;

	private final ValueTableProblemLogger valueTableLog;

	private final FailureLog failures;

	RowCleanup(UnusedRowCleaner unusedRows, @Nullable DurableValueCopies loggedValues,
			ValueTableProblemLogger valueTableLog, FailureLog failures) {
		this.unusedRows = unusedRows;
		this.loggedValues = loggedValues;
		this.valueTableLog = valueTableLog;
		this.failures = failures;
	}

	/**
	 * Removes the unused rows from one page of names. The first page also removes expired
	 * sessions, and notices if the table of logged values has been added.
	 * @param after where the page begins, empty for the first one
	 */
	Purged purgePage(String after) throws SQLException {
		if (after.isEmpty()) {
			this.unusedRows.purgeSessions();
			if (this.loggedValues != null && !this.loggedValues.table().isUsable()) {
				this.valueTableLog.found(this.loggedValues.table().check());
			}
		}
		Purged savedValues = reconcileValues(after);
		Purged names = this.unusedRows.purgeNames(after);
		return (savedValues != null) ? new Purged(savedValues.next(), savedValues.hadMany() || names.hadMany()) : names;
	}

	/**
	 * After an upgrade, this makes the saved values durable. After a crash, it restores
	 * them for version 0.4.
	 */
	void reconcileFirstValues() throws SQLException {
		Purged page = reconcileValues("");
		for (int i = 1; i < FIRST_PAGES && page != null && !page.next().isEmpty(); i++) {
			page = reconcileValues(page.next());
		}
	}

	/**
	 * Returns {@code null} if there is no logged copy, or if it has to wait for the next
	 * cleanup.
	 */
	private @Nullable Purged reconcileValues(String after) throws SQLException {
		if (this.loggedValues == null || !this.loggedValues.table().isUsable()) {
			return null;
		}
		TableLockDetector lock = this.loggedValues.table().lock();
		try {
			return lock.blocksWrites() ? null : this.loggedValues.reconcile(after);
		}
		catch (SQLException ex) {
			if (DatabaseFailure.isLocked(ex)) {
				lock.suspect();
			}
			// The table may be gone, and this fails too if the connection is lost
			this.valueTableLog.found(this.loggedValues.table().check());
			this.failures.failed(DatabaseFailure.mayPass(ex) ? Level.DEBUG : Level.WARN,
					"copying saved checkpoints and job state", ex);
			return null;
		}
	}

}
