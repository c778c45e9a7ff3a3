package io.quorumlock.quorum.queue;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.status.LockStatus;
import org.slf4j.Logger;

/**
 * Keeps the queues of this instance for locks with several permits. Any thread may add a
 * caller, because the work moves to the engine thread.
 */
final class PermitQueues {

	private static final Logger logger = Loggers.get(PermitQueues.class);

	/** How long to wait before checking a lock's number of permits again. */
	private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final LockQueues locks;

	private final BiConsumer<LockName, Consumer<OwnerReport>> owners;

	private final Map<PermitQueue.Key, PermitQueue> queues = new ConcurrentHashMap<>();

	/** The lock names that were checked recently, or for which a warning was logged. */
	private final Set<String> checkedNames = new HashSet<>();

	PermitQueues(LockQueues locks, BiConsumer<LockName, Consumer<OwnerReport>> owners) {
		this.locks = locks;
		this.owners = owners;
	}

	/**
	 * Adds a caller to the queue of its lock, and returns a task that cancels the wait.
	 */
	Runnable enter(QueuedCaller caller) {
		PermitQueue.Key key = new PermitQueue.Key(caller.request().lock(), caller.strategy(),
				caller.request().permits(), caller.leaseTime());
		this.locks.thread().run(() -> queue(key).enter(caller), () -> caller.refuse(new AcquireResult.Closed()));
		return () -> {
			if (caller.giveUp()) {
				this.locks.thread().run(() -> queue(key).removeThoseWhoLeft());
			}
		};
	}

	private PermitQueue queue(PermitQueue.Key key) {
		return this.queues.computeIfAbsent(key, (absent) -> new PermitQueue(key, this, this.locks));
	}

	void idle(PermitQueue.Key key, PermitQueue queue) {
		this.queues.remove(key, queue);
	}

	/**
	 * Logs a warning if another instance is configured with more permits. The method
	 * finds that out by asking who holds the permit after the last permit of this
	 * instance.
	 */
	void warnIfOthersHaveMore(PermitQueue.Key key) {
		LockName lock = key.lock();
		if (lock.keys().size() > 1 || !this.checkedNames.add(lock.name())) {
			return;
		}
		this.owners.accept(lock.permit(key.permits() + 1), (report) -> {
			HolderOrWaiter holder = report.holder();
			if (holder == null) {
				this.locks.thread().schedule(POLL_NANOS, () -> this.checkedNames.remove(lock.name()));
				return;
			}
			logger.atWarn()
				.addKeyValue("lock", lock.name())
				.log("Lock '{}' has {} permits here, but more on instance {}. As long as the instances differ, the "
						+ "higher number limits the concurrent calls. Set the same 'permits' on all instances",
						lock.name(), key.permits(), holder.instanceId());
		});
	}

	BiConsumer<LockName, Consumer<OwnerReport>> owners() {
		return this.owners;
	}

	Stream<LockStatus> status() {
		return this.queues.values().stream().flatMap(PermitQueue::status);
	}

	void close() {
		this.queues.values().forEach(PermitQueue::close);
	}

}
