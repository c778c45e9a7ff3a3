package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import javax.sql.DataSource;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceTable;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Removes the old rows of all fence tables in the background. An instance looks at its
 * main table soon after its start, and at any table when a transaction uses it and the
 * next {@link FenceSweep} is due, so an idle application sends nothing. Each
 * {@code DataSource} has a {@link DataSourceCleanup}. Thread-safe.
 */
public final class FenceCleanup {

	private final Fence fence;

	private final Ticker ticker;

	private final Function<DataSource, @Nullable String> sharedSchema;

	private final Map<DataSource, DataSourceCleanup> cleanups = new ConcurrentHashMap<>();

	/** The scheduler, while the cleanup is running. */
	private volatile @Nullable Scheduler scheduler;

	FenceCleanup(Fence fence, Ticker ticker, Function<DataSource, @Nullable String> sharedSchema) {
		this.fence = fence;
		this.ticker = ticker;
		this.sharedSchema = sharedSchema;
	}

	/** Starts the cleanup, or continues it after a stop. */
	public void start(Scheduler tasks) {
		this.scheduler = tasks;
		this.cleanups.values().forEach(DataSourceCleanup::wake);
	}

	/** Stops the cleanup, and waits a moment for the pages that are being deleted. */
	public void stop() {
		this.scheduler = null;
		this.cleanups.values().forEach(DataSourceCleanup::stop);
	}

	public boolean isRunning() {
		return this.scheduler != null;
	}

	/** Returns the scheduler, or {@code null} unless the cleanup is running. */
	@Nullable Scheduler scheduler() {
		return this.scheduler;
	}

	/** Cleans the shared table of a database even if no transaction uses it. */
	void add(DataSource bean) {
		of(bean).wake();
	}

	/** Records the tables that a transaction has entered. */
	void noteUse(DataSource bean, List<FenceTable> tables) {
		DataSourceCleanup cleanup = of(bean);
		for (FenceTable table : tables) {
			cleanup.noteUse(table);
		}
	}

	private DataSourceCleanup of(DataSource bean) {
		return this.cleanups.computeIfAbsent(bean, (key) -> new DataSourceCleanup(key, this.fence, this.ticker,
				() -> this.sharedSchema.apply(key), () -> this.scheduler));
	}

	/** Runs the steps of the cleanup, which may block. */
	@FunctionalInterface
	public interface Scheduler {

		/** Runs a task later, on another thread. Returns an action that cancels it. */
		Runnable schedule(Duration delay, Runnable task);

	}

}
