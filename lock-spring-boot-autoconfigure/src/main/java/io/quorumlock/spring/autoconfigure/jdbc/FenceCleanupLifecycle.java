package io.quorumlock.spring.autoconfigure.jdbc;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.transaction.FenceCleanup;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.Timers;
import io.quorumlock.time.TracingSuppression;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the {@link FenceCleanup} from the end of the application's start to the beginning
 * of its shutdown, when the pools are still open.
 */
final class FenceCleanupLifecycle implements SmartLifecycle {

	private final FenceCleanup cleanup;

	private final ObjectProvider<QuorumLockManager> manager;

	FenceCleanupLifecycle(FenceCleanup cleanup, ObjectProvider<QuorumLockManager> manager) {
		this.cleanup = cleanup;
		this.manager = manager;
	}

	@Override
	public void start() {
		Timers timers = this.manager.getObject().engine().timers();
		// A thread that inherited a tenant would get the connections of that tenant
		this.cleanup
			.start((delay,
					task) -> timers.schedule(delay.toNanos(),
							() -> DaemonThreads
								.threadWithoutContext(TracingSuppression.task(task), "lock-fence-cleanup")
								.start())::cancel);
	}

	@Override
	public void stop() {
		this.cleanup.stop();
	}

	@Override
	public boolean isRunning() {
		return this.cleanup.isRunning();
	}

}
