package io.quorumlock.log;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.event.LoggingEvent;

/**
 * The log lines of the library's background threads, which the thread {@code lock-log}
 * writes in their order. Adding a line neither blocks nor throws. A line for which there
 * is no room or no memory is dropped and counted.
 * <p>
 * The thread ends when it is idle, so that it does not keep the class loader of an
 * undeployed WAR. This class is thread-safe.
 */
final class LogQueue {

	/** The most lines that wait. Only warnings and errors may fill the second half. */
	static final int CAPACITY = 2000;

	private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Queue<LogLine> lines = new ConcurrentLinkedQueue<>();

	private final AtomicInteger size = new AtomicInteger();

	/** The number of lines that were dropped and have not been reported. */
	private final AtomicLong dropped = new AtomicLong();

	private final AtomicReference<@Nullable Thread> writer = new AtomicReference<>();

	private final Logger reports;

	/** Whether the writer ends without waiting for more lines. */
	private volatile boolean finishing;

	/**
	 * Creates an empty queue.
	 * @param reports the logger that reports dropped lines
	 */
	LogQueue(Logger reports) {
		this.reports = reports;
	}

	void add(Logger logger, LoggingEvent event) {
		int room = (event.getLevel().toInt() >= Level.WARN.toInt()) ? CAPACITY : CAPACITY / 2;
		if (this.size.incrementAndGet() > room || !enqueue(logger, event)) {
			this.size.decrementAndGet();
			this.dropped.incrementAndGet();
		}
		wakeWriter();
	}

	private boolean enqueue(Logger logger, LoggingEvent event) {
		try {
			return this.lines.add(LogLine.of(logger, event));
		}
		catch (RuntimeException | Error ex) {
			return false;
		}
	}

	private void wakeWriter() {
		Thread created = null;
		try {
			Thread running = this.writer.get();
			if (running != null) {
				LockSupport.unpark(running);
				return;
			}
			created = new Thread(null, this::run, "lock-log", 0, false);
			created.setDaemon(true);
			if (this.writer.compareAndSet(null, created)) {
				this.finishing = false;
				created.start();
			}
		}
		catch (RuntimeException | Error ex) {
			// There is no memory for a thread. The next line tries again
			this.writer.compareAndSet(created, null);
		}
	}

	/** Lets the writer end once the queue is empty, and returns it if there is one. */
	@Nullable Thread finish() {
		if (!this.lines.isEmpty() || this.dropped.get() > 0) {
			wakeWriter();
		}
		this.finishing = true;
		Thread running = this.writer.get();
		LockSupport.unpark(running);
		return running;
	}

	private void run() {
		try {
			long reported = 0;
			for (LogLine line = next(); line != null; line = next()) {
				write(line);
				// A log that stays too slow must not get a report for each line
				if (this.dropped.get() > 10 * reported) {
					reported += reportDropped();
				}
			}
			reportDropped();
		}
		catch (RuntimeException | Error ex) {
			// Memory is short. The next writer goes on with the remaining lines
		}
		finally {
			this.writer.set(null);
		}
		if (!this.lines.isEmpty()) {
			wakeWriter();
		}
	}

	/** Returns the next line, or {@code null} if none has come for a while. */
	private @Nullable LogLine next() {
		if (this.lines.isEmpty()) {
			// Uses up the wake-up of a line that has been written already
			LockSupport.parkNanos(this, 1);
		}
		if (this.lines.isEmpty() && !this.finishing) {
			LockSupport.parkNanos(this, IDLE_NANOS);
		}
		LogLine line = this.lines.poll();
		if (line != null) {
			this.size.decrementAndGet();
		}
		return line;
	}

	private void write(LogLine line) {
		try {
			line.writeForItsThread();
		}
		catch (RuntimeException | Error ex) {
			this.dropped.incrementAndGet();
		}
	}

	/** Reports the dropped lines, if there are any, and returns their number. */
	private long reportDropped() {
		long count = this.dropped.get();
		if (count > 0) {
			this.reports.warn("{} log lines of the lock library were dropped, because the log did not take them in "
					+ "time or memory was short. Locks were not affected. Check whatever reads the output of this "
					+ "application, such as a log collector or a disk", count);
			this.dropped.addAndGet(-count);
		}
		return count;
	}

}
