package io.quorumlock.benchmark.library;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.quorumlock.testkit.TestTimeouts;
import org.redisson.Redisson;
import org.redisson.RedissonRedLock;
import org.redisson.api.RLock;
import org.redisson.api.RSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisConnectionException;
import org.redisson.client.RedisTimeoutException;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;
import org.redisson.config.SingleServerConfig;

import org.springframework.core.NestedExceptionUtils;

/**
 * The locks of Redisson, renewed by its watchdog.
 */
final class RedissonLockClient implements LockClient {

	/** A shorter timeout would be reached by ordinary pauses of a busy machine. */
	private static final int IMPATIENT_MILLIS = 50;

	private final List<RedissonClient> clients;

	private final Map<String, RSemaphore> semaphores = new ConcurrentHashMap<>();

	private RedissonLockClient(List<String> uris, Consumer<SingleServerConfig> settings) {
		this.clients = uris.stream().map((uri) -> {
			Config config = new Config();
			settings.accept(config.useSingleServer().setAddress(uri));
			return connect(config);
		}).toList();
	}

	/**
	 * Redisson applies its timeout to the first command of a connection too, and does not
	 * start if a busy machine misses it.
	 */
	private static RedissonClient connect(Config config) {
		long deadline = System.nanoTime() + TestTimeouts.LIMIT.toNanos();
		while (true) {
			try {
				return Redisson.create(config);
			}
			catch (RedisConnectionException ex) {
				boolean hasTimedOut = NestedExceptionUtils.getRootCause(ex) instanceof RedisTimeoutException;
				if (!hasTimedOut || System.nanoTime() - deadline > 0) {
					throw ex;
				}
			}
		}
	}

	static RedissonLockClient withDefaults(List<String> uris) {
		return new RedissonLockClient(uris, (server) -> {
		});
	}

	/** Gives up on a node quickly, and does not try again. */
	static RedissonLockClient impatient(List<String> uris) {
		return new RedissonLockClient(uris,
				(server) -> server.setTimeout(IMPATIENT_MILLIS)
					.setRetryAttempts(0)
					.setRetryDelay(new ConstantDelay(Duration.ofMillis(IMPATIENT_MILLIS))));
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
