package io.quorumlock.integration;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * What one holder leaves behind for the next, on real servers.
 */
class CheckpointTests {

	private static final LeaseRequest IMPORT = LeaseRequest.of("import");

	private static final Duration DAY = Duration.ofDays(1);

	@Test
	void nextHolderGoesOnWhereTheFormerOneEnded() {
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				Instance one = Instance.start("one", quorum);
				Instance two = Instance.start("two", quorum)) {
			try (Lease lease = one.tryAcquire(IMPORT).orElseThrow()) {
				assertThat(page(lease).read()).isEmpty();
				page(lease).save("17", DAY);
				page(lease).save("18", DAY);
			}
			try (Lease lease = two.tryAcquire(IMPORT).orElseThrow()) {
				assertThat(page(lease).read()).hasValueSatisfying((saved) -> {
					assertThat(saved.text()).isEqualTo("18");
					assertThat(saved.age()).isLessThan(TestTimeouts.LIMIT);
				});
				assertThat(lease.checkpoint("other").read()).isEmpty();
			}
		}
	}

	@Test
	void valueIsReadWhicheverNodesAreDown() {
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				FaultyNetwork network = FaultyNetwork.to(quorum);
				Instance one = Instance.start("one", quorum);
				Instance two = Instance.start(InstanceSettings.of("two", network.uris()))) {
			for (int down = 0; down < 3; down++) {
				String text = "page " + down;
				try (Lease lease = one.tryAcquire(IMPORT).orElseThrow()) {
					page(lease).save(text, DAY);
				}
				one.awaitAllAnswers();
				network.stall(down);
				try (Lease lease = two.tryAcquire(IMPORT).orElseThrow()) {
					assertThat(page(lease).read().map(Checkpoint.Saved::text)).contains(text);
				}
				network.heal();
				two.awaitAllAnswers();
			}
		}
	}

	@Test
	void formerHolderIsRefused() {
		try (RedisQuorum quorum = RedisQuorum.shared(3); Instance one = Instance.start("one", quorum)) {
			Lease lease = one.tryAcquire(IMPORT).orElseThrow();
			lease.close();
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> page(lease).save("19", DAY))
				.withMessageContaining("was released");
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> page(lease).read());
		}
	}

	@Test
	void tooFewNodesAreNamed() {
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				FaultyNetwork network = FaultyNetwork.to(quorum);
				Instance one = Instance.start(InstanceSettings.of("one", network.uris()).withShortTimeout())) {
			Lease lease = one.acquire(IMPORT);
			network.stall(0, 1);
			assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> page(lease).save("19", DAY))
				.withMessageContaining("it needs 2 of 3 votes");
			network.heal();
		}
	}

	@Test
	void valueThatIsTooLongIsRefused() {
		try (RedisQuorum quorum = RedisQuorum.shared(1);
				Instance one = Instance.start("one", quorum);
				Lease lease = one.tryAcquire(IMPORT).orElseThrow()) {
			page(lease).save("ä".repeat(512), DAY);
			assertThatIllegalArgumentException().isThrownBy(() -> page(lease).save("ä".repeat(513), DAY))
				.withMessageContaining("at most 1024 bytes");
			assertThatIllegalArgumentException().isThrownBy(() -> page(lease).save("", Duration.ZERO));
			assertThat(page(lease).read().map(Checkpoint.Saved::text)).isEqualTo(Optional.of("ä".repeat(512)));
		}
	}

	@Test
	void retentionThatNodesCannotStoreDoesNotReachThem() {
		try (RedisQuorum quorum = RedisQuorum.shared(1);
				Instance one = Instance.start("one", quorum);
				Lease lease = one.tryAcquire(IMPORT).orElseThrow()) {
			for (Duration forever : List.of(Duration.ofMillis(Long.MAX_VALUE), ChronoUnit.FOREVER.getDuration())) {
				assertThatIllegalArgumentException().isThrownBy(() -> page(lease).save("17", forever))
					.withMessageContaining("between 1 ms and 36500 days");
			}
			page(lease).save("17", Checkpoint.MAX_RETENTION);
			assertThat(page(lease).read().map(Checkpoint.Saved::text)).contains("17");
		}
	}

	private static Checkpoint page(Lease lease) {
		return lease.checkpoint("page");
	}

}
