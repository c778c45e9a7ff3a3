package io.quorumlock.spring.lock.advice;

import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.FakeLockManager;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for annotated methods whose lock manager is not the library's.
 */
class OwnLockManagerTests {

	@Test
	void arrayIsLockedTogetherWithALegacyKey() {
		byte[] digest = { 7, 7 };
		assertThat(LockedProxies.of(new FakeLockManager(), new Documents()).keys(digest))
			.containsExactly(LockName.keyOf(digest), "7");
	}

	static class Documents {

		@DistributedLock(name = "documents", key = "#digest")
		public List<String> keys(byte[] digest) {
			return Lease.current().lock().keys();
		}

	}

}
