package io.quorumlock.node.worker;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.node.worker.WorkerConnection.Purged;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Removes unused names at regular intervals. The engine's thread starts and stops the
 * timer, and the {@link Worker} runs the requests.
 */
final class Upkeep {

	static final Duration INTERVAL = Duration.ofMinutes(1);

	/** How many pages of names one cleanup reads if there is little to remove. */
	private static final int PAGES = 20;

	private final Timers thread;

	private final Worker worker;

	private final Supplier<@Nullable WorkerConnection> connection;

	private final Consumer<Exception> failures;

	private Timers.@Nullable Timer timer;

	private String purgedUntil = "";

	Upkeep(Timers thread, Worker worker, Supplier<@Nullable WorkerConnection> connection,
			Consumer<Exception> failures) {
		this.thread = thread;
		this.worker = worker;
		this.connection = connection;
		this.failures = failures;
	}

	void start() {
		this.timer = this.thread.schedule(INTERVAL.toNanos(), () -> {
			this.worker.execute(() -> purge(PAGES));
			start();
		});
	}

	void stop() {
		if (this.timer != null) {
			this.timer.cancel();
		}
	}

	/** Cleans up one page, and queues the next page behind the waiting operations. */
	private void purge(int pages) {
		WorkerConnection current = this.connection.get();
		try {
			if (current != null) {
				Purged page = current.purge(this.purgedUntil);
				this.purgedUntil = page.next();
				if (!page.next().isEmpty() && (pages > 1 || page.hadMany())) {
					this.worker.execute(() -> purge(pages - 1));
				}
			}
		}
		catch (Exception ex) {
			this.failures.accept(ex);
		}
	}

}
