package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.election.Leadership;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import org.slf4j.Logger;

import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * The thread that starts and stops one container. Each container has its own, because a
 * start can block for a long time while a broker is down.
 */
final class ControlThread {

	private static final Duration INTERVAL = Duration.ofMillis(250);

	private static final Logger logger = Loggers.get(ControlThread.class);

	private final LogThrottle failures = new LogThrottle(logger);

	private final ContainerControl control;

	private final ScheduledExecutorService executor;

	ControlThread(ManagedContainer container, Supplier<Leadership> leadership, Supplier<Duration> shutdownTimeout,
			Ticker ticker) {
		CustomizableThreadFactory threads = new CustomizableThreadFactory("lock-container-" + container.role() + "-");
		threads.setDaemon(true);
		this.executor = Executors.newSingleThreadScheduledExecutor(threads);
		this.control = new ContainerControl(container, leadership, shutdownTimeout, ticker, this::wakeUp);
	}

	ContainerControl control() {
		return this.control;
	}

	/** Begins to call {@link ContainerControl#follow()} at a fixed interval. */
	void begin() {
		Future<?> unused = this.executor.scheduleWithFixedDelay(() -> run(ContainerControl::follow), 0,
				INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** See {@link ContainerControl#prepareStepDown}. */
	CompletableFuture<Void> prepareStepDown(long term, Duration timeout) {
		CompletableFuture<Void> done = new CompletableFuture<>();
		Future<?> unused = submit((control) -> control.prepareStepDown(term, timeout, done));
		return this.executor.isShutdown() ? CompletableFuture.completedFuture(null) : done;
	}

	private void wakeUp() {
		Future<?> unused = submit(ContainerControl::follow);
	}

	/** Runs a step on this thread, unless the thread has been closed. */
	CompletableFuture<Void> submit(Consumer<ContainerControl> step) {
		try {
			return CompletableFuture.runAsync(() -> run(step), this.executor);
		}
		catch (RejectedExecutionException ex) {
			return CompletableFuture.completedFuture(null);
		}
	}

	private void run(Consumer<ContainerControl> step) {
		try {
			step.accept(this.control);
		}
		catch (RuntimeException | LinkageError ex) {
			this.failures.atError()
				.setCause(ex)
				.log("Could not start or stop {}. Look at the cause, and restart this instance if the container "
						+ "does not follow its role", this.control.container().name());
		}
	}

	/** Stops the container if it is still running, and then ends the thread. */
	CompletableFuture<Void> close() {
		CompletableFuture<Void> last = submit(ContainerControl::close);
		this.executor.shutdown();
		return last;
	}

}
