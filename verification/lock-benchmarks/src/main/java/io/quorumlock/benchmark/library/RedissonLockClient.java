package io.quorumlock.benchmark.library;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.redisson.Redisson;
import org.redisson.RedissonRedLock;
import org.redisson.api.RLock;
import org.redisson.api.RSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Redisson with its defaults, renewed by its watchdog.
 */
final class RedissonLockClient implements LockClient {

	private final List<RedissonClient> clients;

	private final Map<String, RSemaphore> semaphores = new ConcurrentHashMap<>();

	RedissonLockClient(List<String> uris) {
		this.clients = uris.stream().map(RedissonLockClient::connect).toList();
	}

	private static RedissonClient connect(String uri) {
		Config config = new Config();
		config.useSingleServer().setAddress(uri);
		return Redisson.create(config);
	}

	@Override
	@SuppressWarnings("deprecation")
	public Runnable acquire(String name) throws InterruptedException {
		RLock[] locks = this.clients.stream().map((client) -> client.getLock(name)).toArray(RLock[]::new);
		return acquire((locks.length == 1) ? locks[0] : new RedissonRedLock(locks));
	}

	@Override
	public Runnable acquireToRead(String name) throws InterruptedException {
		return acquire(this.clients.get(0).getReadWriteLock(name).readLock());
	}

	@Override
	public Runnable acquireToWrite(String name) throws InterruptedException {
		return acquire(this.clients.get(0).getReadWriteLock(name).writeLock());
	}

	private static Runnable acquire(RLock lock) throws InterruptedException {
		lock.lockInterruptibly();
		return lock::unlock;
	}

	@Override
	public Runnable acquire(String name, int permits) throws InterruptedException {
		RSemaphore semaphore = this.semaphores.computeIfAbsent(name, (absent) -> {
			RSemaphore created = this.clients.get(0).getSemaphore(name);
			created.trySetPermits(permits);
			return created;
		});
		semaphore.acquire();
		return semaphore::release;
	}

	@Override
	public void close() {
		this.clients.forEach(RedissonClient::shutdown);
	}

}
