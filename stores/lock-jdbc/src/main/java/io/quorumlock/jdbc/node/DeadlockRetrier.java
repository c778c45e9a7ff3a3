package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.time.Duration;

import io.quorumlock.jdbc.store.LockedRowTracker;
import io.quorumlock.time.Ticker;

/**
 * Runs statements that are not lock operations, and retries them after a deadlock. The
 * server ends each wait for a lock quickly, so that no statement stays behind there when
 * the connection is given up. Whoever can afford to wait longer repeats the statement.
 */
final class DeadlockRetrier {

	private static final int MAX_DEADLOCKS = 20;

	/** A stalled database can make a single timeout last very long. */
	private static final int MIN_TIMEOUTS = 3;

	private final Ticker ticker;

	private final long timeoutNanos;

	DeadlockRetrier(Ticker ticker, Duration timeout) {
		this.ticker = ticker;
		this.timeoutNanos = timeout.toNanos();
	}

	/** Gives up at the first timeout, because lock operations are waiting. */
	<T> T runUntilFirstTimeout(Statements<T> statements) throws SQLException {
		for (int deadlocks = 1;; deadlocks++) {
			try {
				return statements.run();
			}
			catch (SQLException ex) {
				if (deadlocks == MAX_DEADLOCKS || LockedRowTracker.isTimeout(ex) || !DatabaseFailure.isRolledBack(ex)) {
					throw ex;
				}
			}
		}
	}

	/**
	 * Also repeats the statements after a timeout, until the retrier's own time is over.
	 */
	<T> T runUntilDeadline(Statements<T> statements) throws SQLException {
		long giveUpAt = this.ticker.nanos() + this.timeoutNanos;
		for (int timeouts = 1;; timeouts++) {
			try {
				return runUntilFirstTimeout(statements);
			}
			catch (SQLException ex) {
				if (!DatabaseFailure.isLocked(ex)
						|| (timeouts >= MIN_TIMEOUTS && this.ticker.nanos() - giveUpAt >= 0)) {
					throw ex;
				}
			}
		}
	}

	/** Statements that can be repeated. */
	interface Statements<T> {

		T run() throws SQLException;

	}

}
