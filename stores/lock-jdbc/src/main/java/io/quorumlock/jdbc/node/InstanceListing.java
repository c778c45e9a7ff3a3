package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.time.Ticker;
import org.slf4j.event.Level;

/**
 * Reads the table of instances for the health indicator and the endpoints. The query
 * shares the connection of the locks, so a table that is locked or forbidden must neither
 * cost that connection nor stall it again and again. Not thread-safe.
 */
final class InstanceListing {

	/** How long the table is left alone after the database has refused the query. */
	private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final InstanceRows instances;

	private final Ticker ticker;

	private final FailureLog failures;

	private long pausedUntil;

	InstanceListing(InstanceRows instances, Ticker ticker, FailureLog failures) {
		this.instances = instances;
		this.ticker = ticker;
		this.failures = failures;
		this.pausedUntil = ticker.nanos();
	}

	/**
	 * Returns the instances, or nothing if the database does not show them now.
	 * @throws SQLException if the connection is lost
	 */
	Optional<Map<String, RegistryEntry>> read(String namespace) throws SQLException {
		if (this.ticker.nanos() - this.pausedUntil < 0) {
			return Optional.empty();
		}
		try {
			if (this.instances.lock().blocksReads()) {
				this.pausedUntil = this.ticker.nanos() + PAUSE_NANOS;
				return Optional.empty();
			}
			return Optional.of(this.instances.residents(namespace));
		}
		catch (SQLException ex) {
			if (DatabaseFailure.hasEndedConnection(ex)) {
				throw ex;
			}
			this.pausedUntil = this.ticker.nanos() + PAUSE_NANOS;
			if (DatabaseFailure.isLocked(ex)) {
				this.instances.lock().suspect();
			}
			this.failures.failed(DatabaseFailure.mayPass(ex) ? Level.DEBUG : Level.WARN, "listing the instances", ex);
			return Optional.empty();
		}
	}

}
