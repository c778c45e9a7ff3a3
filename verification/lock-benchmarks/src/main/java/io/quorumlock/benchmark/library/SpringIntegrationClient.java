package io.quorumlock.benchmark.library;

import java.util.List;
import java.util.concurrent.locks.Lock;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;

/**
 * The lock registry of Spring Integration on one node, with its defaults. It does not
 * renew.
 */
final class SpringIntegrationClient implements LockClient {

	private final LettuceConnectionFactory connections;

	private final RedisLockRegistry registry;

	SpringIntegrationClient(List<String> uris) {
		this.connections = ShedLockClient.connect(uris.get(0));
		this.registry = new RedisLockRegistry(this.connections, "benchmark");
	}

	@Override
	public Runnable acquire(String name) throws InterruptedException {
		Lock lock = this.registry.obtain(name);
		lock.lockInterruptibly();
		return lock::unlock;
	}

	@Override
	public void close() {
		this.registry.destroy();
		this.connections.destroy();
	}

}
