package io.quorumlock.node.worker;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.quorumlock.node.worker.WorkerConnection.Purged;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Removes what is no longer needed from the store.
 * <p>
 * Once a minute, each instance cleans up the first page of names. If there are more
 * names, one instance at a time makes a <em>pass</em> through the other pages. It keeps a
 * <em>bookmark</em> in the store, which tells the other instances to stay away, and where
 * to go on if this instance ends. The bookmark only saves work: two passes at once do no
 * harm.
 * <p>
 * The engine's thread has the timers. The {@link Worker} runs the requests, one page at a
 * time, so that a lock operation never waits for more than a page.
 */
final class StoreCleanup {

	static final Duration INTERVAL = Duration.ofMinutes(1);

	/** The first cleanup leaves the start alone, but a short process gets to it too. */
	static final Duration FIRST_DELAY = Duration.ofSeconds(20);

	/** How long the other instances stay away after the bookmark was written. */
	static final Duration CLAIM = Duration.ofSeconds(30);

	private static final long BOOKMARK_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * How many times as long as a page has taken the pass pauses, if the page had little
	 * to remove. After a page with much to remove, it pauses for as long as that took.
	 */
	private static final int PAUSE_FACTOR = 30;

	/** Even on a slow store, a pass must be faster than names are added ahead of it. */
	private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** After how many cleanups in a row a failure no longer counts as passing. */
	private static final int LASTING_CYCLES = 10;

	private final Timers thread;

	private final Executor worker;

	private final LongSupplier nanos;

	private final Supplier<@Nullable WorkerConnection> connection;

	private final Failures failures;

	/** The timer of the next first page. Engine thread only. */
	private Timers.@Nullable Timer interval;

	/** The timer of the next page of the pass. Engine thread only. */
	private Timers.@Nullable Timer pause;

	/** Engine thread only. */
	private boolean isStopped;

	/** Where the pass goes on, or an empty string if there is none. Worker only. */
	private String next = "";

	/** When this instance last wrote the bookmark. Worker only. */
	private long bookmarkedAt;

	/** How many cleanups in a row have failed before the present one. Worker only. */
	private int failedCycles;

	/** Whether the present cleanup has failed. Worker only. */
	private boolean hasFailed;

	/**
	 * Creates the cleanup of one node.
	 * @param nanos a monotonic clock
	 */
	StoreCleanup(Timers thread, Executor worker, LongSupplier nanos, Supplier<@Nullable WorkerConnection> connection,
			Failures failures) {
		this.thread = thread;
		this.worker = worker;
		this.nanos = nanos;
		this.connection = connection;
		this.failures = failures;
	}

	void start() {
		scheduleFirstPage(FIRST_DELAY);
	}

	void stop() {
		this.isStopped = true;
		if (this.interval != null) {
			this.interval.cancel();
		}
		if (this.pause != null) {
			this.pause.cancel();
		}
	}

	private void scheduleFirstPage(Duration delay) {
		this.interval = this.thread.schedule(delay.toNanos(), () -> {
			this.worker.execute(this::purgeFirstPage);
			scheduleFirstPage(INTERVAL);
		});
	}

	/** Cleans up the first page, and begins a pass if one is needed and none runs. */
	private void purgeFirstPage() {
		WorkerConnection current = this.connection.get();
		if (current == null) {
			return;
		}
		this.failedCycles = this.hasFailed ? this.failedCycles + 1 : 0;
		this.hasFailed = false;
		try {
			String second = current.purge("").next();
			if (!second.isEmpty() && this.next.isEmpty()) {
				this.bookmarkedAt = this.nanos.getAsLong();
				Optional<String> bookmark = current.claimBookmark(CLAIM);
				if (bookmark.isPresent()) {
					this.next = bookmark.get().isEmpty() ? second : bookmark.get();
					this.worker.execute(this::purgeNextPage);
				}
			}
		}
		catch (Exception ex) {
			failed(ex);
		}
	}

	/** After a failure, the pass ends, and a later one goes on from the bookmark. */
	private void purgeNextPage() {
		String after = this.next;
		this.next = "";
		WorkerConnection current = this.connection.get();
		long began = this.nanos.getAsLong();
		if (current == null || began - this.bookmarkedAt > CLAIM.toNanos()) {
			// Another instance may have taken over
			return;
		}
		try {
			Purged page = current.purge(after);
			long ended = this.nanos.getAsLong();
			if (page.next().isEmpty() || ended - this.bookmarkedAt >= BOOKMARK_NANOS) {
				this.bookmarkedAt = ended;
				current.moveBookmark(page.next(), CLAIM);
			}
			this.next = page.next();
			if (!this.next.isEmpty()) {
				pause(Math.min((ended - began) * (page.hadMany() ? 1 : PAUSE_FACTOR), LONGEST_PAUSE_NANOS));
			}
		}
		catch (Exception ex) {
			failed(ex);
		}
	}

	private void failed(Exception failure) {
		this.hasFailed = true;
		this.failures.failed(failure, this.failedCycles + 1 >= LASTING_CYCLES);
	}

	private void pause(long pauseNanos) {
		this.thread.later(() -> {
			if (!this.isStopped) {
				this.pause = this.thread.schedule(pauseNanos, () -> this.worker.execute(this::purgeNextPage));
			}
		});
	}

	/** Receives the failures of the cleanup. */
	interface Failures {

		/**
		 * Is called on the worker.
		 * @param isLasting whether the cleanup has failed many times in a row
		 */
		void failed(Exception failure, boolean isLasting);

	}

}
