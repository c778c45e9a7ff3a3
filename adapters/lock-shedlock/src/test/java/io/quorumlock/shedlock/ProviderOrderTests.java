package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;

import io.quorumlock.LockOrderPolicy;
import io.quorumlock.testing.InlineEngine;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests locks of a {@link QuorumLockProvider} that are taken in opposite orders.
 */
class ProviderOrderTests {

	@Test
	void anyOrderIsAllowedBecauseShedLockDoesNotWait() {
		try (InlineEngine engine = new InlineEngine()) {
			LockProvider provider = new QuorumLockProvider(engine.manager(LockOrderPolicy.REFUSE));
			nest(provider, "stock", "prices");
			assertThatNoException().isThrownBy(() -> nest(provider, "prices", "stock"));
		}
	}

	private static void nest(LockProvider provider, String outer, String inner) {
		SimpleLock held = lock(provider, outer);
		lock(provider, inner).unlock();
		held.unlock();
	}

	private static SimpleLock lock(LockProvider provider, String name) {
		// Holds at any speed: the lock lasts for an hour, and no test runs that long
		return provider.lock(new LockConfiguration(Instant.now(), name, Duration.ofHours(1), Duration.ZERO))
			.orElseThrow();
	}

}
