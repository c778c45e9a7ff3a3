package io.quorumlock.spring.integration;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

import io.quorumlock.LockOrderPolicy;
import io.quorumlock.LockPolicyException;
import io.quorumlock.testing.InlineEngine;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests locks of a {@link QuorumLockRegistry} that are taken in opposite orders.
 */
class RegistryOrderTests {

	@Test
	void refusalNamesTheCallerAndLeavesTheLockFree() {
		try (InlineEngine engine = new InlineEngine()) {
			QuorumLockRegistry registry = new QuorumLockRegistry(engine.manager(LockOrderPolicy.REFUSE));
			Lock stock = registry.obtain("stock");
			Lock prices = registry.obtain("prices");
			holding(stock, () -> holding(prices, () -> holding(stock, Thread::onSpinWait)));
			assertThatExceptionOfType(LockPolicyException.class).isThrownBy(() -> holding(prices, stock::lock))
				.withMessageContaining("/prices' before 'spring-integration/stock' at " + getClass().getName());
			assertThat(CompletableFuture.supplyAsync(stock::tryLock).join()).isTrue();
		}
	}

	private static void holding(Lock lock, Runnable work) {
		lock.lock();
		try {
			work.run();
		}
		finally {
			lock.unlock();
		}
	}

}
