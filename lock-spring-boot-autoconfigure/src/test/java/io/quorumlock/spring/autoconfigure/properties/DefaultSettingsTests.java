package io.quorumlock.spring.autoconfigure.properties;

import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.DefaultTimes;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that a lock manager has the same defaults with and without Spring.
 * {@link LockProperties} has to repeat them as strings for the configuration metadata.
 */
class DefaultSettingsTests {

	@Test
	void propertiesAgreeWithTheDefaultsForAStoreInMemory() {
		assertThat(settings(NodeTimings.MEMORY).quorum(3)).isEqualTo(QuorumSettings.defaults("shop", "one", 2));
	}

	@Test
	void propertiesAgreeWithTheDefaultsForAStoreOnDisk() {
		assertThat(settings(NodeTimings.DATABASE).quorum(1)).isEqualTo(JdbcLocks.settings("shop", "one"))
			.isEqualTo(LockAssembly.defaultsOnDisk("shop", "one"));
	}

	@Test
	void propertiesAgreeWithTheDefaultsOfTheNodes() {
		LockSettings settings = settings(NodeTimings.DATABASE);
		assertThat(settings.maxClockSkew()).isEqualTo(DefaultTimes.MAX_CLOCK_SKEW);
		assertThat(settings.fenceRetention()).isEqualTo(DefaultTimes.FENCE_RETENTION);
	}

	@Test
	void propertiesAgreeWithTheDefaultsOfARole() {
		assertThat(settings(NodeTimings.MEMORY).role("any")).isEqualTo(RoleSettings.defaults());
	}

	private static LockSettings settings(NodeTimings timings) {
		MockEnvironment environment = new MockEnvironment().withProperty("lock.namespace", "shop")
			.withProperty("lock.instance-id", "one");
		return new LockSettings(Binder.get(environment).bindOrCreate("lock", LockProperties.class), environment,
				timings);
	}

}
