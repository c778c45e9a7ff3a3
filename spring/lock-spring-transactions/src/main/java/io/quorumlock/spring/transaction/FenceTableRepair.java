package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.quorumlock.jdbc.fence.SharedFenceTable;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.transaction.FenceCleanup.Scheduler;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Creates the fence table of one {@code DataSource} again after it has been dropped, or
 * reports that it is missing.
 * <p>
 * A transaction that finds no table only starts the repair, and fails. It cannot create
 * the table itself, because most databases would commit it, and because a restore may be
 * about to create the table. The repair takes one step at a time on another thread, and
 * borrows one connection for each step. It goes on until the table is back, because an
 * instance that is out of service may get no more calls. Thread-safe.
 */
final class FenceTableRepair {

	private static final Logger logger = Loggers.get(TransactionFence.class);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	/** The pause while an administrator has to act. */
	private static final Duration LONG_PAUSE = Duration.ofSeconds(5);

	private final DataSource dataSource;

	private final Target target;

	private final Ticker ticker;

	private final Supplier<@Nullable Scheduler> scheduler;

	/** Whether a step is scheduled or running. */
	private final AtomicBoolean isBusy = new AtomicBoolean();

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/** What is wrong, while the table is known to be missing. */
	private volatile @Nullable String problem;

	private volatile long missingSince;

	FenceTableRepair(DataSource dataSource, Target target, Ticker ticker, Supplier<@Nullable Scheduler> scheduler) {
		this.dataSource = dataSource;
		this.target = target;
		this.ticker = ticker;
		this.scheduler = scheduler;
	}

	/** Schedules a step, unless one is scheduled or running. */
	void wake() {
		Scheduler tasks = this.scheduler.get();
		if (tasks != null && !this.isBusy.getAndSet(true)) {
			boolean isScheduled = false;
			try {
				Runnable unused = tasks.schedule(this.warnOnce.hasWarned() ? LONG_PAUSE : PAUSE, this::step);
				isScheduled = true;
			}
			finally {
				if (!isScheduled) {
					this.isBusy.set(false);
				}
			}
		}
	}

	/** Returns what is wrong, or {@code null} unless the table is known to be missing. */
	@Nullable String problem() {
		String known = this.problem;
		if (known != null) {
			// The steps end when the application is paused
			wake();
		}
		return known;
	}

	private void step() {
		try {
			if (this.scheduler.get() != null) {
				try (Connection connection = this.dataSource.getConnection()) {
					step(this.target.on(connection));
				}
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("Could not look for the fence table {}", this.target.name(), ex);
		}
		finally {
			this.isBusy.set(false);
			if (this.problem != null) {
				wake();
			}
		}
	}

	private void step(SharedFenceTable table) throws SQLException {
		if (!table.isMissing()) {
			if (this.problem != null) {
				logger.info("The fence table {} is back", this.target.name());
				recovered();
			}
			return;
		}
		if (this.problem == null) {
			this.missingSince = this.ticker.nanos();
			this.problem = missing() + ". The library waits for a dump that may be being restored";
		}
		if (table.mayBeRestored(Duration.ofNanos(this.ticker.nanos() - this.missingSince))) {
			return;
		}
		if (!table.mayBeCreated()) {
			report(table, "'lock.jdbc.initialize-schema' does not let the library create it");
			return;
		}
		try {
			table.create();
		}
		catch (SQLException ex) {
			logger.debug("Could not create the fence table {}", this.target.name(), ex);
			// The message of the failure may contain a URL with a password
			report(table, "The database does not let the library create it (SQL state " + ex.getSQLState() + ")");
			return;
		}
		logger.warn(Schema.FENCE_CREATED_AGAIN, this.target.name());
		recovered();
	}

	private String missing() {
		return "The fence table " + this.target.name() + " has been dropped, so transactions under a lock fail";
	}

	private void report(SharedFenceTable table, String obstacle) throws SQLException {
		String message = missing() + ". " + obstacle + ". Restore the table, because its tokens are lost otherwise, or "
				+ "run the script '" + table.script() + "' of lock-jdbc, in which 'lock_' stands for "
				+ "'lock.jdbc.table-prefix'. Then grant the application's user select, insert, update and delete on "
				+ "the table. No restart is needed";
		this.warnOnce.atWarn().log(message);
		this.problem = message;
	}

	private void recovered() {
		this.target.isBack();
		this.warnOnce.reset();
		this.problem = null;
	}

	/** The table to repair. */
	interface Target {

		/** Returns the name of the table, for messages. */
		String name();

		SharedFenceTable on(Connection connection) throws SQLException;

		/** Announces that the table exists again. */
		void isBack();

	}

}
