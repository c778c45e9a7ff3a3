package io.quorumlock.spring.autoconfigure.jdbc;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.Timers;
import io.quorumlock.time.TracingSuppression;
import org.slf4j.Logger;

/**
 * Warns if the {@code DataSource} has switched to another database, and the locks have
 * stayed behind. It does not move the locks, because a router may switch only for a
 * while, and the instances that have not switched yet would no longer be excluded.
 */
final class DatabaseSwitchDetector {

	private static final Logger logger = Loggers.get(DatabaseSwitchDetector.class);

	private static final Duration INTERVAL = Duration.ofMinutes(1);

	private final Supplier<Optional<String>> ofLocks;

	private final Supplier<Optional<String>> ofDataSource;

	private final Timers timers;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private volatile boolean closed;

	/**
	 * Creates a detector that has not started yet.
	 * @param ofLocks supplies the URL of the connection for locks
	 * @param ofDataSource supplies the URL to which the {@code DataSource} now leads. It
	 * may block
	 */
	DatabaseSwitchDetector(Supplier<Optional<String>> ofLocks, Supplier<Optional<String>> ofDataSource, Timers timers) {
		this.ofLocks = ofLocks;
		this.ofDataSource = ofDataSource;
		this.timers = timers;
	}

	/** Checks once a minute, until the detector is closed. */
	void start() {
		this.timers.runOrQueue(() -> this.timers.schedule(INTERVAL.toNanos(), () -> {
			if (!this.closed) {
				DaemonThreads.threadWithoutContext(TracingSuppression.task(this::check), "lock-switch-watch").start();
				start();
			}
		}));
	}

	void check() {
		if (this.ofLocks.get().isEmpty()) {
			return;
		}
		String target = this.ofDataSource.get().map(DatabaseSwitchDetector::address).orElse(null);
		String locks = this.ofLocks.get().map(DatabaseSwitchDetector::address).orElse(null);
		if (target == null || locks == null) {
			return;
		}
		if (target.equals(locks)) {
			this.warnOnce.reset();
		}
		else {
			this.warnOnce.about(target)
				.log("The DataSource now connects to '{}', but the locks are still in '{}'. If these are "
						+ "different databases, this instance does not exclude the instances whose locks have moved, "
						+ "and updates can be lost. Restart this instance to move its locks, or keep the locks in "
						+ "one database: set 'lock.jdbc.url', 'lock.jdbc.username' and 'lock.jdbc.password' on all "
						+ "instances, and 'lock.fence-transactions' to true", target, locks);
		}
	}

	private static String address(String url) {
		return DatabaseAddress.of(url, DatabaseNode.NAME);
	}

	void close() {
		this.closed = true;
	}

}
