package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.StoredState;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Tells a failover from a restart for the log. A server that was already running while
 * the former one still answered is another server. Only the node's worker uses this
 * class.
 */
final class FailoverLog {

	private static final Logger logger = Loggers.get(FailoverLog.class);

	private final String node;

	private final Ticker ticker;

	/** The process of the server that the latest connection has reached, if any. */
	private @Nullable String process;

	/** When the latest request that this process has answered was sent. */
	private long servedAt;

	FailoverLog(String node, Ticker ticker) {
		this.node = node;
		this.ticker = ticker;
	}

	void served(long sentAt) {
		this.servedAt = sentAt;
	}

	/**
	 * Notes the server of a new connection, and asks for its start if it has changed.
	 * @param sentAt a time before the state was read
	 */
	void reached(SqlLeaseTables tables, StoredState state, long sentAt) throws SQLException {
		if (this.process != null && !this.process.equals(state.process())) {
			long uptimeMicros = state.nowMicros() - tables.restartedAt(state.nowMicros());
			if (TimeUnit.MICROSECONDS.toNanos(uptimeMicros) > this.ticker.nanos() - this.servedAt) {
				logger.atInfo()
					.addKeyValue("node", this.node)
					.log("The lock store '{}' has failed over to another server, such as a standby", this.node);
			}
		}
		this.process = state.process();
		this.servedAt = sentAt;
	}

}
