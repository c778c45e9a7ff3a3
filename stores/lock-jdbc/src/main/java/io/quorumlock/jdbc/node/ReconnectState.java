package io.quorumlock.jdbc.node;

import java.util.concurrent.TimeUnit;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.Incarnation;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * What a node remembers from one connection to the next. Only the node's worker uses this
 * class.
 */
final class ReconnectState {

	private static final Logger logger = Loggers.get(ReconnectState.class);

	/** A table lock that is met after this long without one is warned of again. */
	private static final long CALM_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final ValueTableProblemLogger valueTableLog;

	private final RestoreDetector restoreDetector;

	private final FailoverLog failoverLog;

	private final Ticker ticker;

	/** The incarnation in which this instance was last registered, if any. */
	private @Nullable Incarnation registeredIn;

	private @Nullable Long lockedAt;

	ReconnectState(String node, String prefix, Ticker ticker) {
		this.failoverLog = new FailoverLog(node, ticker);
		this.valueTableLog = new ValueTableProblemLogger(prefix);
		this.restoreDetector = new RestoreDetector(prefix, ticker);
		this.ticker = ticker;
	}

	ValueTableProblemLogger valueTableLog() {
		return this.valueTableLog;
	}

	FailoverLog failoverLog() {
		return this.failoverLog;
	}

	RestoreDetector restoreDetector() {
		return this.restoreDetector;
	}

	/** Notes the incarnation of tables in which this instance is registered. */
	void registeredIn(@Nullable Incarnation incarnation) {
		this.registeredIn = incarnation;
	}

	/** Returns whether this instance has registered in tables with this incarnation. */
	boolean hasRegisteredIn(@Nullable Incarnation incarnation) {
		return incarnation != null && this.registeredIn != null
				&& incarnation.startedAt() == this.registeredIn.startedAt();
	}

	/** Warns that lock operations have failed because of a table lock, once for each. */
	void tablesAreLocked(Dialect dialect) {
		long now = this.ticker.nanos();
		if (this.lockedAt == null || now - this.lockedAt > CALM_NANOS) {
			logger.warn("A table for locks, or a row that all locks need, has been locked for several seconds. This "
					+ "instance gets no locks meanwhile, and loses those that it holds when their lease time has "
					+ "passed. {}", DatabaseFailure.whoLocksTables(dialect));
		}
		this.lockedAt = now;
	}

}
