package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BothLocksProvider}.
 */
class BothLocksProviderTests {

	private static final LockConfiguration REPORT = new LockConfiguration(Instant.EPOCH, "report",
			Duration.ofMinutes(5), Duration.ZERO);

	private final List<String> events = new ArrayList<>();

	@Test
	void takesTheLeaseFirstAndReleasesItLast() {
		both(free("lease"), free("former")).lock(REPORT).orElseThrow().unlock();
		assertThat(this.events).containsExactly("lock lease", "lock former", "unlock former", "unlock lease");
	}

	@Test
	void releasesTheLeaseIfAnOldInstanceHoldsTheFormerLock() {
		assertThat(both(free("lease"), (configuration) -> Optional.empty()).lock(REPORT)).isEmpty();
		assertThat(this.events).containsExactly("lock lease", "unlock lease");
	}

	@Test
	void leavesTheFormerLockAloneWithoutTheLease() {
		assertThat(both((configuration) -> Optional.empty(), free("former")).lock(REPORT)).isEmpty();
		assertThat(this.events).isEmpty();
	}

	private static LockProvider both(LockProvider leases, LockProvider former) {
		return new BothLocksProvider(leases, former, (name) -> null);
	}

	private LockProvider free(String name) {
		return (configuration) -> {
			this.events.add("lock " + name);
			return Optional.of(() -> this.events.add("unlock " + name));
		};
	}

}
