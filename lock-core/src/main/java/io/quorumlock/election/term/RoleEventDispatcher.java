package io.quorumlock.election.term;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.election.EventStamp;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import org.slf4j.Logger;

/**
 * Numbers the events of one role, and delivers them in order on an executor. Events are
 * posted on the engine's thread only.
 */
public final class RoleEventDispatcher {

	private static final Logger logger = Loggers.get(RoleEventDispatcher.class);

	private static final long IDLE = Long.MIN_VALUE;

	private final LogThrottle failures = new LogThrottle(logger);

	private final String role;

	private final Ticker ticker;

	private final LeadershipListener listener;

	private final Executor executor;

	private final Runnable shutdown;

	private long sequence;

	/** When the current delivery started, by the ticker, or {@link #IDLE}. */
	private volatile long busySince = IDLE;

	private volatile boolean closed;

	public RoleEventDispatcher(String role, Ticker ticker, LeadershipListener listener, Executor executor) {
		this(role, ticker, listener, executor, () -> {
		});
	}

	private RoleEventDispatcher(String role, Ticker ticker, LeadershipListener listener, Executor executor,
			Runnable shutdown) {
		this.role = role;
		this.ticker = ticker;
		this.listener = listener;
		this.executor = executor;
		this.shutdown = shutdown;
	}

	/**
	 * Creates an instance that delivers events on its own thread, which ends on
	 * {@link #close}.
	 */
	public static RoleEventDispatcher threaded(String role, Ticker ticker, LeadershipListener listener) {
		ExecutorService executor = Executors.newSingleThreadExecutor(DaemonThreads.named("lock-leadership-" + role));
		return new RoleEventDispatcher(role, ticker, listener, executor, executor::shutdown);
	}

	public Instant now() {
		return this.ticker.now();
	}

	/**
	 * Posts an event. The supplier {@code current} tells whether the event still
	 * describes the current state, and must be safe to call from any thread.
	 */
	public void post(long term, String instanceId, BooleanSupplier current,
			Function<EventStamp, LeadershipEvent> event) {
		post(term, instanceId, current, event, (failure) -> {
		});
	}

	/**
	 * Posts an event. If the listener throws an exception, {@code failed} receives it on
	 * the listener's thread.
	 */
	void post(long term, String instanceId, BooleanSupplier current, Function<EventStamp, LeadershipEvent> event,
			Consumer<Throwable> failed) {
		LeadershipEvent stamped = event
			.apply(new EventStamp(this.role, term, instanceId, ++this.sequence, now(), current));
		afterwards(() -> {
			try {
				this.listener.onEvent(stamped);
			}
			catch (RuntimeException | Error ex) {
				this.failures.atError()
					.addKeyValue("role", this.role)
					.addKeyValue("term", term)
					.setCause(ex)
					.log("A listener threw an exception for {}. Handle the exception in the listener. If a listener "
							+ "of LeadershipGranted fails, lock.leader.on-granted-failure decides whether this "
							+ "instance keeps the role", stamped);
				failed.accept(ex);
				if (ex instanceof Error error) {
					throw error;
				}
			}
		});
	}

	/**
	 * Runs a task after the listener has handled all events so far. After {@link #close},
	 * the task is dropped.
	 */
	void afterwards(Runnable task) {
		if (this.closed) {
			return;
		}
		try {
			this.executor.execute(() -> run(task));
		}
		catch (RejectedExecutionException ex) {
			this.failures.atWarn()
				.addKeyValue("role", this.role)
				.log("The listeners of role '{}' miss an event, because the executor for events rejected it. "
						+ "Check whether that executor is full or was shut down too early", this.role);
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

	/**
	 * Returns how long the listener has been handling the current event, or zero if it is
	 * idle.
	 */
	public Duration busy() {
		long since = this.busySince;
		return (since != IDLE) ? Duration.ofNanos(this.ticker.nanos() - since) : Duration.ZERO;
	}

	public void close(Runnable last) {
		afterwards(last);
		this.closed = true;
		this.shutdown.run();
	}

}
