package io.quorumlock.election.term;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

import io.quorumlock.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the events of one role one after the other, on a thread that serves that role
 * only.
 */
final class Mailbox {

	private static final Logger logger = LoggerFactory.getLogger(Mailbox.class);

	private static final long IDLE = Long.MIN_VALUE;

	private final String role;

	private final Executor executor;

	private final Runnable close;

	private final Ticker ticker;

	private volatile long busySince = IDLE;

	private volatile boolean closed;

	Mailbox(String role, Executor executor, Runnable close, Ticker ticker) {
		this.role = role;
		this.executor = executor;
		this.close = close;
		this.ticker = ticker;
	}

	/** A mailbox with a thread of its own, which ends when the mailbox is closed. */
	static Mailbox threaded(String role, Ticker ticker) {
		ExecutorService executor = Executors.newSingleThreadExecutor((task) -> {
			Thread thread = new Thread(task, "lock-leadership-" + role);
			thread.setDaemon(true);
			return thread;
		});
		return new Mailbox(role, executor, executor::shutdown, ticker);
	}

	/** Runs a task after the earlier ones, or never if the mailbox is closed. */
	void post(Runnable task) {
		if (this.closed) {
			return;
		}
		try {
			this.executor.execute(() -> run(task));
		}
		catch (RejectedExecutionException ex) {
			logger.atWarn()
				.addKeyValue("role", this.role)
				.log("The event executor of role '{}' rejected a task; its listeners miss an event", this.role);
		}
	}

	private void run(Runnable task) {
		this.busySince = this.ticker.nanos();
		try {
			task.run();
		}
		finally {
			this.busySince = IDLE;
		}
	}

	/** How long the current task has been running, zero if there is none. */
	Duration busy() {
		long since = this.busySince;
		return (since != IDLE) ? Duration.ofNanos(this.ticker.nanos() - since) : Duration.ZERO;
	}

	void close() {
		this.closed = true;
		this.close.run();
	}

}
