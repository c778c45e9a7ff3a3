package io.quorumlock.spring.waits;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.context.SmartLifecycle;

/**
 * Reports the waits of roles or of jobs that last long, for the health details and once
 * in the log. It checks what this instance knows at an interval, and never asks the
 * store. Thread-safe.
 */
public final class LongWaitReporter implements SmartLifecycle {

	private static final Logger logger = Loggers.get(LongWaitReporter.class);

	private static final Duration INTERVAL = Duration.ofSeconds(5);

	/**
	 * A wait appears in the health details after this many checks in a row have found it.
	 */
	private static final int CHECKS_TO_SHOW = 2;

	private static final int CHECKS_TO_LOG = 6;

	private final TimeSource time;

	private final Function<StartupBlocker, List<ApplicationWait>> source;

	/** How many checks in a row have found each wait, by its summary. */
	private volatile Map<String, Integer> checks = Map.of();

	/** The present start of the context, or {@code null} while it is stopped. */
	private volatile @Nullable StartupBlocker startup;

	private Timers.@Nullable Timer timer;

	/**
	 * Creates the reporter.
	 * @param source returns the present waits, and must not block
	 */
	public LongWaitReporter(TimeSource time, Function<StartupBlocker, List<ApplicationWait>> source) {
		this.time = time;
		this.source = source;
	}

	/** Describes the long waits that still last. */
	public List<String> describe() {
		StartupBlocker started = this.startup;
		Map<String, Integer> found = this.checks;
		return (started == null || found.isEmpty()) ? List.of()
				: this.source.apply(started)
					.stream()
					.filter((wait) -> found.getOrDefault(wait.summary(), 0) >= CHECKS_TO_SHOW)
					.map(ApplicationWait::describe)
					.toList();
	}

	private void check(StartupBlocker started) {
		if (!planCheck(started)) {
			return;
		}
		try {
			report(started);
		}
		catch (OutOfMemoryError ex) {
			// The next check is planned, so the error must not stop the lock engine
		}
	}

	private void report(StartupBlocker started) {
		Map<String, Integer> found = new HashMap<>();
		for (ApplicationWait wait : this.source.apply(started)) {
			int count = this.checks.getOrDefault(wait.summary(), 0) + 1;
			found.put(wait.summary(), count);
			if (count == CHECKS_TO_LOG) {
				logger.warn("{}", wait.describe());
			}
		}
		this.checks = found;
	}

	private synchronized boolean planCheck(StartupBlocker started) {
		if (this.startup != started) {
			return false;
		}
		this.timer = this.time.schedule(INTERVAL, () -> check(started));
		return true;
	}

	@Override
	public synchronized void start() {
		StartupBlocker started = new StartupBlocker();
		this.startup = started;
		planCheck(started);
	}

	@Override
	public synchronized void stop() {
		this.startup = null;
		this.checks = Map.of();
		if (this.timer != null) {
			this.timer.cancel();
		}
	}

	@Override
	public boolean isRunning() {
		return this.startup != null;
	}

}
