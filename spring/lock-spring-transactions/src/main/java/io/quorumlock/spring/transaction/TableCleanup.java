package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceBlockerFinder;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Knows when the {@link FenceSweep} of one table needs its next step, and reports a sweep
 * that keeps failing. The table is <em>pending</em> while steps follow each other by
 * themselves. Otherwise, it takes a transaction to bring about the next step. One thread
 * at a time takes steps, and any thread may record a use.
 */
final class TableCleanup {

	private static final Logger logger = Loggers.get(FenceCleanup.class);

	/** The pause after the first failure, which doubles with each further one. */
	private static final Duration RETRY = Duration.ofSeconds(5);

	/** These tries take five minutes, which outlasts a failover or a short restore. */
	private static final int TRIES = 7;

	/** The tries if only a tenant may reach the table, which seldom passes by itself. */
	private static final int TRIES_WITHOUT_TENANT = 3;

	/** The pause between the tries after the failure was reported. */
	private static final Duration SELDOM = Duration.ofMinutes(5);

	private final FenceSweep sweep;

	private final @Nullable String schema;

	private final String name;

	private volatile boolean isPending = true;

	private volatile boolean isUsed;

	private volatile long dueAt;

	private int failures;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	TableCleanup(Fence fence, @Nullable String schema, long now) {
		this.sweep = new FenceSweep(fence, schema);
		this.schema = schema;
		this.name = fence.describeTable(schema);
		this.dueAt = now;
	}

	/** Records that a transaction has entered, and returns whether a step is now due. */
	boolean noteUse(long now) {
		boolean isFirst = !this.isUsed;
		this.isUsed = true;
		if (!this.isPending && nanosUntilDue(now) <= 0) {
			this.isPending = true;
			return true;
		}
		// A new table is pending before any step has been scheduled for it
		return isFirst && this.isPending;
	}

	boolean isPending() {
		return this.isPending;
	}

	long nanosUntilDue(long now) {
		return this.dueAt - now;
	}

	void step(Connection connection, Ticker ticker) throws SQLException {
		FenceSweep.Step step = this.sweep.step(connection);
		this.dueAt = ticker.nanos() + step.pause().toNanos();
		this.isPending = step.state() != FenceSweep.State.COMPLETE;
		// The other instance may be failing in the same way
		if (step.state() != FenceSweep.State.ELSEWHERE) {
			this.failures = 0;
		}
		if (step.state() == FenceSweep.State.COMPLETE && this.warnOnce.hasWarned()) {
			this.warnOnce.reset();
			logger.info("Old rows are removed from the fence table {} again", this.name);
		}
	}

	/**
	 * Records that a step has failed.
	 * @param shared the schema of the table for all tenants, if it is known
	 */
	void failed(Exception failure, @Nullable String shared, long now) {
		logger.debug("Could not remove old rows from the fence table {}", this.name, failure);
		boolean isUnreachable = failure instanceof SQLException refusal && FenceSweep.isUnreachable(refusal);
		// Spring's router throws this exception on a thread without a tenant
		boolean needsTenant = failure instanceof IllegalStateException
				|| (isUnreachable && this.schema != null && shared != null && !this.schema.equals(shared));
		this.failures++;
		if (this.failures < (needsTenant ? TRIES_WITHOUT_TENANT : TRIES)) {
			this.dueAt = now + (RETRY.toNanos() << (this.failures - 1));
			return;
		}
		this.dueAt = now + (needsTenant ? FenceSweep.INTERVAL : SELDOM).toNanos();
		this.isPending = false;
		// A database that the application only reads needs no cleanup
		if (!(this.isUsed || this.sweep.hasClaimed()) || !this.warnOnce.claim()) {
			return;
		}
		if (needsTenant) {
			logger.info("The library does not remove old rows from the fence table {}, because a connection without "
					+ "a tenant may not delete from it. To keep the table small, regularly delete the rows whose "
					+ "'raised_at' is more than a week old", this.name);
		}
		else {
			logger.warn("Old rows cannot be removed from the fence table {}, so it keeps growing. {}. Locks are not "
					+ "affected, and the library keeps trying. The logger '{}' shows each failure at debug level",
					this.name, remedy(failure, isUnreachable), logger.getName());
		}
	}

	/** Leaves out the message of the failure, which may contain a URL with a password. */
	private static String remedy(Exception failure, boolean isUnreachable) {
		if (isUnreachable) {
			return "Make sure that the table exists, and grant the application's database user the privileges "
					+ "'select', 'insert', 'update' and 'delete' on it";
		}
		if (failure instanceof SQLException timeout && FenceBlockerFinder.isTimeout(timeout)) {
			return "The statements of the cleanup time out. End the session that has locked the table or its row "
					+ "'#cleanup', or reduce the load on the database";
		}
		String state = (failure instanceof SQLException other) ? " and the SQL state " + other.getSQLState() : "";
		return "The cleanup fails with " + failure.getClass().getSimpleName() + state + ". Make sure that the pool "
				+ "sometimes has a free connection, and that the database accepts writes to the table";
	}

}
