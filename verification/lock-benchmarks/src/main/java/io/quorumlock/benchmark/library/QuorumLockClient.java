package io.quorumlock.benchmark.library;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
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
		return acquire(this.manager, LeaseRequest.of(name).withPermits(permits));
	}

	@Override
	public Runnable acquireToRead(String name) throws InterruptedException {
		return acquire(this.manager, LeaseRequest.of("tenant", name).withAccess(LockAccess.SHARED));
	}

	@Override
	public Runnable acquireToWrite(String name) throws InterruptedException {
		return acquire(this.manager, LeaseRequest.of("tenant", name).withAccess(LockAccess.EXCLUSIVE));
	}

	/**
	 * Acquires and releases a lock as a locked method does.
	 */
	static Runnable acquire(QuorumLockManager manager, String name) throws InterruptedException {
		return acquire(manager, LeaseRequest.of("benchmark", name));
	}

	private static Runnable acquire(QuorumLockManager manager, LeaseRequest request) throws InterruptedException {
		return manager.share(manager.acquire(request.withWaitTime(Duration.ofMinutes(1))))::leave;
	}

	@Override
	public void close() {
		this.manager.close();
	}

}
