package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceTable;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.transaction.FenceCleanup.Scheduler;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * The cleanup of the fence tables behind one {@code DataSource}. It takes one step at a
 * time, so it never borrows more than one connection, however many tables the tenants
 * have. After a step, it rests for a quarter of its time, including the wait for the
 * connection. A busy pool or database therefore slows the cleanup down. Thread-safe.
 */
final class DataSourceCleanup {

	/** The time between the start or a transaction and the first step. */
	private static final Duration DELAY = Duration.ofSeconds(5);

	private static final long LONGEST_REST_NANOS = DELAY.toNanos();

	/** A table that is used meanwhile need not wait for the next try of another. */
	private static final long LONGEST_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(30);

	private static final long STOP_SECONDS = 2;

	private final DataSource dataSource;

	private final Fence fence;

	private final Ticker ticker;

	private final Supplier<@Nullable String> sharedSchema;

	private final Supplier<@Nullable Scheduler> scheduler;

	/** The tables by their schema, which is empty if it is not known. */
	private final Map<String, TableCleanup> tables = new ConcurrentHashMap<>();

	private final RoutedTableDetector routed;

	/** Held while a step uses its connection. */
	private final Lock working = new ReentrantLock();

	/** Cancels the next step. It is {@code null} if no step is scheduled or running. */
	private @Nullable Runnable cancel;

	DataSourceCleanup(DataSource dataSource, Fence fence, Ticker ticker, Supplier<@Nullable String> sharedSchema,
			Supplier<@Nullable Scheduler> scheduler) {
		this.dataSource = dataSource;
		this.fence = fence;
		this.ticker = ticker;
		this.sharedSchema = sharedSchema;
		this.scheduler = scheduler;
		this.routed = new RoutedTableDetector(fence);
	}

	void noteUse(FenceTable used) {
		boolean isNew = this.routed.noteUse(used);
		if (table(used.schema()).noteUse(this.ticker.nanos()) || isNew) {
			wake();
		}
	}

	/** Schedules a step, unless one is scheduled or running. */
	synchronized void wake() {
		if (this.cancel == null) {
			schedule(DELAY);
		}
	}

	void stop() {
		synchronized (this) {
			if (this.cancel != null) {
				this.cancel.run();
			}
		}
		try {
			if (Waits.call(() -> this.working.tryLock(STOP_SECONDS, TimeUnit.SECONDS))) {
				this.working.unlock();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private TableCleanup table(String schema) {
		return this.tables.computeIfAbsent(schema,
				(key) -> new TableCleanup(this.fence, key.isEmpty() ? null : key, this.ticker.nanos()));
	}

	private synchronized void schedule(Duration delay) {
		this.cancel = null;
		Scheduler tasks = this.scheduler.get();
		if (tasks == null) {
			return;
		}
		// Either the step begins or it is cancelled, so that two never run at once
		AtomicBoolean decided = new AtomicBoolean();
		Runnable timer = tasks.schedule(delay, () -> {
			if (!decided.getAndSet(true)) {
				step();
			}
		});
		this.cancel = () -> {
			if (!decided.getAndSet(true)) {
				timer.run();
				this.cancel = null;
			}
		};
	}

	private void step() {
		long start = this.ticker.nanos();
		long restNanos = LONGEST_REST_NANOS;
		try {
			// Asked this late, because the store may connect after the start
			String shared = this.sharedSchema.get();
			if (shared != null || this.tables.isEmpty()) {
				table((shared != null) ? shared : "");
			}
			TableCleanup due = next(start).filter((table) -> table.nanosUntilDue(start) <= 0).orElse(null);
			if (due != null || this.routed.isPending()) {
				step(due, shared);
			}
			restNanos = Math.min((this.ticker.nanos() - start) / 4, restNanos);
		}
		finally {
			scheduleNext(restNanos);
		}
	}

	private void step(@Nullable TableCleanup table, @Nullable String shared) {
		try (Connection connection = this.dataSource.getConnection()) {
			this.working.lock();
			try {
				if (this.scheduler.get() != null) {
					checkRoutes(connection);
					if (table != null) {
						table.step(connection, this.ticker);
					}
				}
			}
			finally {
				this.working.unlock();
			}
		}
		catch (SQLException | RuntimeException ex) {
			if (table != null && this.scheduler.get() != null) {
				table.failed(ex, shared, this.ticker.nanos());
			}
		}
	}

	private void checkRoutes(Connection connection) {
		try {
			this.routed.check(connection);
		}
		catch (SQLException | RuntimeException ex) {
			// The next step tries again
			Loggers.get(FenceCleanup.class).debug("Could not find out which fence tables the cleanup reaches", ex);
		}
	}

	private synchronized void scheduleNext(long restNanos) {
		this.cancel = null;
		long now = this.ticker.nanos();
		next(now).ifPresent((table) -> schedule(
				Duration.ofNanos(Math.max(restNanos, Math.min(table.nanosUntilDue(now), LONGEST_SLEEP_NANOS)))));
	}

	/** Returns the table whose step is due first. */
	private Optional<TableCleanup> next(long now) {
		return this.tables.values()
			.stream()
			.filter(TableCleanup::isPending)
			.min(Comparator.comparingLong((table) -> table.nanosUntilDue(now)));
	}

}
