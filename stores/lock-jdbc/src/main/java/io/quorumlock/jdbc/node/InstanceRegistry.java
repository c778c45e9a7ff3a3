package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.TableLockDetector;
import io.quorumlock.node.set.BlockedRegistryException;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Registers this instance in the table of instances, on the connection for locks.
 * <p>
 * An instance that is new to the tables waits while that table is locked, because it must
 * not take locks before it has compared its store with that of the others. An instance
 * that has already registered there does not wait, and keeps its connection and its
 * locks. Not thread-safe.
 */
final class InstanceRegistry {

	/** The pause after a wait for a locked row, which cannot be seen without waiting. */
	private static final long ROW_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

	/**
	 * The pause between two checks of a locked table of MySQL or MariaDB. Each check is a
	 * statement that fails, which the driver may log.
	 */
	private static final long TABLE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final InstanceRows instances;

	private final TableLockDetector lock;

	private final DeadlockRetrier retrier;

	private final Ticker ticker;

	private final long tablePauseNanos;

	private final String blockedReason;

	private boolean hasRegistered;

	/** Whether an instance of a later version may have registered unnoticed. */
	private boolean wasBlocked;

	private long readsPausedUntil;

	private long writesPausedUntil;

	InstanceRegistry(InstanceRows instances, Dialect dialect, String prefix, DeadlockRetrier retrier, Ticker ticker) {
		this.instances = instances;
		this.lock = instances.lock();
		this.retrier = retrier;
		this.ticker = ticker;
		this.tablePauseNanos = (dialect == Dialect.POSTGRESQL) ? 0 : TABLE_PAUSE_NANOS;
		this.blockedReason = "the table " + prefix + "instance or a row in it is locked, so instances that start now "
				+ "cannot check that all instances use the same store, and get no locks. "
				+ DatabaseFailure.whoLocksTables(dialect);
		this.readsPausedUntil = ticker.nanos();
		this.writesPausedUntil = ticker.nanos();
	}

	/** Whether this instance has registered in these very tables. */
	boolean hasRegistered() {
		return this.hasRegistered;
	}

	/** Notes that an earlier connection has registered in these very tables. */
	void resume() {
		this.hasRegistered = true;
	}

	/**
	 * Runs the first statements of a connection on the table.
	 * @param ifLocked the result if the table is locked, and this instance need not wait
	 */
	<T> T prepare(DeadlockRetrier.Statements<T> statements, T ifLocked) throws SQLException {
		if (!this.hasRegistered) {
			return runUntilDeadline(statements);
		}
		try {
			return this.retrier.runUntilFirstTimeout(statements);
		}
		catch (SQLException ex) {
			this.lock.requireTimeout(ex);
			this.wasBlocked = true;
			return ifLocked;
		}
	}

	private <T> T runUntilDeadline(DeadlockRetrier.Statements<T> statements) throws SQLException {
		try {
			return this.retrier.runUntilDeadline(statements);
		}
		catch (SQLException ex) {
			throw DatabaseFailure.isLocked(ex) ? UnusableTablesException.forNow(this.blockedReason, ex) : ex;
		}
	}

	/**
	 * Reads the node sets of the other instances.
	 * @param own the node set to register first, or {@code null} to register nothing
	 * @throws BlockedRegistryException if this instance has registered before, and would
	 * now have to wait
	 */
	RegisteredPeers meet(RegisteredLockManager self, String identity, @Nullable PeerNodeSet own) throws SQLException {
		boolean writes = own != null;
		if (!this.hasRegistered) {
			RegisteredPeers peers = runUntilDeadline(() -> ask(self, identity, own));
			this.hasRegistered = writes;
			return peers;
		}
		if (!(writes ? blocksWrites() : blocksReads())) {
			try {
				return this.retrier.runUntilFirstTimeout(() -> ask(self, identity, own));
			}
			catch (SQLException ex) {
				this.lock.requireTimeout(ex);
				if (!blocksWrites()) {
					this.writesPausedUntil = this.ticker.nanos() + ROW_PAUSE_NANOS;
				}
			}
		}
		this.wasBlocked = true;
		throw new BlockedRegistryException(this.blockedReason);
	}

	private RegisteredPeers ask(RegisteredLockManager self, String identity, @Nullable PeerNodeSet own)
			throws SQLException {
		String stored = this.instances.identify(identity);
		if (own != null) {
			this.instances.register(self, own);
		}
		if (this.wasBlocked) {
			this.instances.requireKnownFormats();
			this.wasBlocked = own == null;
		}
		List<PeerNodeSet> others = this.instances.representatives(self, stored);
		return new RegisteredPeers(stored, others);
	}

	private boolean blocksWrites() throws SQLException {
		if (this.ticker.nanos() - this.writesPausedUntil < 0) {
			return true;
		}
		boolean isLocked = this.lock.blocksWrites();
		this.writesPausedUntil = this.ticker.nanos() + (isLocked ? this.tablePauseNanos : 0);
		return isLocked;
	}

	private boolean blocksReads() throws SQLException {
		if (this.ticker.nanos() - this.readsPausedUntil < 0) {
			return true;
		}
		boolean isLocked = this.lock.blocksReads();
		this.readsPausedUntil = this.ticker.nanos() + (isLocked ? this.tablePauseNanos : 0);
		return isLocked;
	}

}
