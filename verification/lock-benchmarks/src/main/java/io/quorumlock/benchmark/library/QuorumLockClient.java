package io.quorumlock.benchmark.library;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;

/**
 * This library with its defaults.
 */
final class QuorumLockClient implements LockClient {

	private final QuorumLockManager manager;

	QuorumLockClient(List<String> uris) {
		this(RedisLocks.connect(uris.toArray(String[]::new)));
	}

	QuorumLockClient(QuorumLockManager manager) {
		this.manager = manager;
	}

	@Override
	public Runnable acquire(String name) throws InterruptedException {
		return acquire(this.manager, name);
	}

	@Override
	public Runnable acquire(String name, int permits) throws InterruptedException {
		return this.manager.share(this.manager
			.acquire(LeaseRequest.of(name).withPermits(permits).withWaitTime(Duration.ofMinutes(1))))::leave;
	}

	/**
	 * Acquires and releases a lock as a locked method does.
	 */
	static Runnable acquire(QuorumLockManager manager, String name) throws InterruptedException {
		return manager
			.share(manager.acquire(LeaseRequest.of("benchmark", name).withWaitTime(Duration.ofMinutes(1))))::leave;
	}

	@Override
	public void close() {
		this.manager.close();
	}

}
