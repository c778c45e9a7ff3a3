package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.LockedRowTracker;
import io.quorumlock.jdbc.store.ReadWriteSplittingException;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.UnconfirmedCommitException;
import io.quorumlock.jdbc.store.UnstableMarkerException;
import io.quorumlock.node.Answer;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.time.Ticker;
import org.slf4j.event.Level;

/**
 * Answers one batch on a connection, also if statements fail. An operation that the
 * database refuses, or whose row is locked, must not keep the others from running, and a
 * database that is merely slow must fail none.
 */
final class BatchRunner {

	private static final int MAX_DEADLOCKS = 10;

	/**
	 * How many timeouts must occur before the runner gives up, however long they took. A
	 * stalled database can make a single timeout last very long.
	 */
	private static final int MIN_TIMEOUTS = 3;

	/**
	 * How often requests are halved: enough to isolate three bad ones in a full batch.
	 */
	private static final int MAX_SPLITS = 30;

	private final JdbcConnection connection;

	private final LeaseStore store;

	private final LockedRowTracker lockedRows;

	private final FailureLog failures;

	private final Ticker ticker;

	private final long giveUpAt;

	private int timeouts;

	private int splits;

	/**
	 * Creates the runner of a batch that begins now.
	 * @param storeTimeout how long to repeat statements that time out although no row of
	 * a name is locked
	 */
	BatchRunner(JdbcConnection connection, LeaseStore store, LockedRowTracker lockedRows, FailureLog failures,
			Ticker ticker, Duration storeTimeout) {
		this.connection = connection;
		this.store = store;
		this.lockedRows = lockedRows;
		this.failures = failures;
		this.ticker = ticker;
		this.giveUpAt = ticker.nanos() + storeTimeout.toNanos();
	}

	/**
	 * Answers all requests.
	 * @throws SQLException if the connection is of no more use
	 */
	void answer(List<PendingOperation> requests) throws SQLException {
		this.connection.saveBackoff().refuseSaves(requests);
		int deadlocks = 0;
		boolean timedOut = false;
		while (true) {
			try {
				this.connection.refuseBlockedValues(requests, timedOut);
				if (timedOut) {
					this.lockedRows.refuseLocked(requests);
				}
				else {
					this.lockedRows.refuseKnown(requests);
				}
				this.store.answer(requests, this.connection.number());
				return;
			}
			catch (UnconfirmedCommitException ex) {
				this.failures.failed(Level.WARN, "waiting for the synchronous standby to confirm a save", ex);
				this.connection.saveBackoff().begin(ex, requests);
			}
			catch (SQLException ex) {
				if (LockedRowTracker.isTimeout(ex)) {
					timedOut = true;
					if (++this.timeouts >= MIN_TIMEOUTS && this.ticker.nanos() - this.giveUpAt >= 0) {
						refuse(requests, new Answer.Failed(this.connection.noteLockedTables()));
						return;
					}
				}
				else if (!DatabaseFailure.isRolledBack(ex) || ++deadlocks == MAX_DEADLOCKS) {
					split(requests, ex);
					return;
				}
			}
		}
	}

	/**
	 * Runs each half of the requests separately, to isolate those that the database
	 * refuses.
	 */
	private void split(List<PendingOperation> requests, SQLException failure) throws SQLException {
		if (DatabaseFailure.isReadOnly(failure) || Schema.isMissing(failure) || DatabaseFailure.isForbidden(failure)
				|| failure instanceof ReadWriteSplittingException || failure instanceof UnstableMarkerException
				|| DatabaseFailure.lacksKeys(failure) || DatabaseFailure.isOutage(failure)
				|| !this.connection.isValid()) {
			// The next connection may reach another server or log in as another user,
			// and it creates missing tables. It also notices a restart, which a driver
			// that has reconnected by itself would hide
			throw failure;
		}
		List<PendingOperation> open = requests.stream().filter(PendingOperation::isOpen).toList();
		if (open.size() <= 1 || ++this.splits > MAX_SPLITS) {
			this.failures.failed(Level.WARN, "running lock operations", failure);
			refuse(open,
					new Answer.Failed("refused: SQL state " + failure.getSQLState() + ServerMessageExtractor.of(failure)
							+ ". Look up that state in the manual of the database, and read its log"));
			return;
		}
		answer(open.subList(0, open.size() / 2));
		answer(open.subList(open.size() / 2, open.size()));
	}

	private static void refuse(List<PendingOperation> requests, Answer answer) {
		requests.stream().filter(PendingOperation::isOpen).forEach((request) -> request.answer(answer));
	}

}
