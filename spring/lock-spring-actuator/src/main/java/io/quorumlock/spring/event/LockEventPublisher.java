package io.quorumlock.spring.event;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.event.ForceAsked;
import io.quorumlock.event.ForcedReleaseRequested;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.LockListener;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.run.JobCommand;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;

/**
 * Publishes the events of locks and of the store as Spring application events. It uses
 * its own thread, so that a lock never waits for a listener or a disk. If events arise
 * faster than it publishes them and the queue fills up, further events are dropped and
 * counted.
 */
public final class LockEventPublisher implements LockListener, AutoCloseable {

	private static final Logger logger = Loggers.get(LockEventPublisher.class);

	private static final int CAPACITY = 10_000;

	/** The least time between two warnings about dropped events. */
	private static final long WARNING_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * How long the thread lets further events gather after it has emptied the queue. If
	 * it waited at the queue instead, each call with a lock would have to wake it twice.
	 */
	private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final LogThrottle failures = new LogThrottle(logger);

	private final ApplicationEventPublisher publisher;

	private final @Nullable LockAuditor auditor;

	private final Ticker ticker;

	private final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(CAPACITY);

	private final AtomicLong dropped = new AtomicLong();

	/**
	 * How many dropped events were refusals because a lock was taken, since the last
	 * warning.
	 */
	private final AtomicLong droppedRefusals = new AtomicLong();

	private final Thread thread;

	/** The dropped events since the last warning. Only the own thread uses it. */
	private long unreported;

	private long mayWarnAt;

	private volatile boolean closed;

	public LockEventPublisher(ApplicationEventPublisher publisher, @Nullable LockAuditor auditor, Ticker ticker) {
		this.publisher = publisher;
		this.auditor = auditor;
		this.ticker = ticker;
		this.mayWarnAt = ticker.nanos();
		this.thread = DaemonThreads.thread(this::run, "lock-events");
		this.thread.start();
	}

	@Override
	public void onEvent(LockEvent event) {
		if (this.publisher instanceof StartupEventPublisher startup) {
			// The start may end while the event is still in the queue
			startup.expect(event);
		}
		Instant time = this.ticker.now().truncatedTo(ChronoUnit.MILLIS);
		boolean isQueued = submit(() -> {
			if (this.auditor != null) {
				this.auditor.onEvent(time, event);
			}
			publish(event);
			Object legacy = legacy(event);
			if (legacy != null) {
				publish(legacy);
			}
		});
		if (!isQueued && event instanceof LeaseEvent.Refused refusal
				&& refusal.reason() == LeaseEvent.Reason.CONTENDED) {
			this.droppedRefusals.incrementAndGet();
		}
	}

	/** Audits a change of leadership. */
	@EventListener
	public void onEvent(LeadershipEvent event) {
		LockAuditor auditor = this.auditor;
		if (auditor != null) {
			submit(() -> auditor.onEvent(event));
		}
	}

	/** Audits a command to a job, such as a pause. */
	@EventListener
	public void onEvent(JobCommand command) {
		LockAuditor auditor = this.auditor;
		Instant time = this.ticker.now().truncatedTo(ChronoUnit.MILLIS);
		if (auditor != null) {
			submit(() -> auditor.onEvent(time, command));
		}
	}

	private boolean submit(Runnable task) {
		boolean isQueued = this.queue.offer(task);
		if (!isQueued) {
			this.dropped.incrementAndGet();
		}
		return isQueued;
	}

	private void run() {
		while (!this.closed || !this.queue.isEmpty()) {
			try {
				Runnable next = this.queue.poll(1, TimeUnit.SECONDS);
				if (next != null) {
					reportDropped();
					next.run();
					if (this.queue.isEmpty() && !this.closed) {
						LockSupport.parkNanos(GATHER_NANOS);
					}
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return;
			}
			catch (OutOfMemoryError ex) {
				// That costs at most this event
				LockSupport.parkNanos(GATHER_NANOS);
			}
		}
	}

	private void reportDropped() {
		long count = this.dropped.getAndSet(0);
		if (count > 0 && this.auditor != null) {
			this.auditor.missed(count);
		}
		this.unreported += count;
		if (this.unreported > 0 && this.ticker.nanos() - this.mayWarnAt >= 0) {
			this.mayWarnAt = this.ticker.nanos() + WARNING_PAUSE_NANOS;
			long refusals = this.droppedRefusals.getAndSet(0);
			String loop = (refusals > 0)
					? "Among them were " + refusals + " refusals of a taken lock. If callers retry "
							+ "such a lock in a loop, give them a wait time instead. "
					: "";
			logger.warn(
					"{} lock events were dropped, because they arose faster than they could be published. Locks are "
							+ "not affected. {}If the application has listeners of lock events or an audit repository, "
							+ "move slow work out of them. This is logged at most once a minute",
					this.unreported, loop);
			this.unreported = 0;
		}
	}

	/**
	 * Returns the deprecated equivalent of an event, for listeners that were written for
	 * version 0.1, or {@code null} if there is none.
	 */
	@SuppressWarnings("deprecation")
	private static @Nullable Object legacy(LockEvent event) {
		if (event instanceof ForcedReleaseRequested request) {
			return new ForceAsked(request.lock(), request.token(), request.from(), request.to());
		}
		if (event instanceof NodeEvent.Restarted restarted) {
			return new NodeEvent.Reborn(restarted.node(), restarted.guard());
		}
		return (event instanceof NodeEvent.QuarantineEnded ended) ? new NodeEvent.Admitted(ended.node()) : null;
	}

	private void publish(Object event) {
		try {
			this.publisher.publishEvent(event);
		}
		catch (RuntimeException | Error ex) {
			if (!this.closed) {
				this.failures.atError()
					.setCause(ex)
					.log("A listener threw an exception for {}. Handle the exception in the listener", event);
			}
		}
	}

	/**
	 * Publishes the queued events and stops the thread. Waits for at most two seconds.
	 */
	@Override
	public void close() {
		this.closed = true;
		// Wakes the thread
		this.queue.offer(() -> {
		});
		try {
			Waits.run(() -> this.thread.join(CLOSE_TIMEOUT.toMillis()));
			if (this.thread.isAlive()) {
				logger.warn("A listener of lock events is still busy at shutdown, so {} events are dropped. Move slow "
						+ "work out of the listeners", this.queue.size());
				this.thread.interrupt();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
