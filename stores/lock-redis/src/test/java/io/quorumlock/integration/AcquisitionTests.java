package io.quorumlock.integration;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.testkit.RedisQuorum;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Acquire, release and contention between two instances.
 */
class AcquisitionTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	@ParameterizedTest
	@ValueSource(ints = { 1, 3, 5 })
	void oneHoldsAndTheOtherFollows(int nodes) throws Exception {
		try (RedisQuorum quorum = RedisQuorum.shared(nodes);
				Instance one = Instance.start("one", quorum);
				Instance two = Instance.start("two", quorum)) {
			Lease first = one.manager().acquire(ORDER);
			assertThat(first.isHeld()).isTrue();
			assertThat(one.manager().tryAcquire(ORDER)).isEmpty();
			assertThat(two.manager().tryAcquire(ORDER)).isEmpty();
			assertThat(two.manager().tryAcquire(LeaseRequest.of("orders", "43"))).isPresent();
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> two.manager().acquire(ORDER.withWaitTime(Duration.ofMillis(50))))
				.satisfies((ex) -> assertThat(ex.getElapsed()).isGreaterThanOrEqualTo(Duration.ofMillis(50)));
			CompletableFuture<Lease> waiting = two.manager().acquireAsync(ORDER).toCompletableFuture();
			first.close();
			assertThat(first.isHeld()).isFalse();
			assertThat(waiting.get().fencingToken()).isGreaterThan(first.fencingToken());
			assertThat(one.manager().tryAcquire(ORDER)).isEmpty();
			waiting.join().close();
			two.awaitAllAnswers();
			Optional<Lease> third = one.manager().tryAcquire(ORDER);
			assertThat(third).isPresent();
		}
	}

	@Test
	void threadsOfTwoInstancesTakeTurnsWithRisingTokens(@TempDir Path directory) {
		CriticalSection section = CriticalSection.open(directory.resolve("section"));
		List<Long> tokens = new CopyOnWriteArrayList<>();
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				Instance one = Instance.start("one", quorum);
				Instance two = Instance.start("two", quorum)) {
			Threads.run(4, (thread) -> {
				for (int i = 0; i < 25; i++) {
					try (Lease lease = ((thread % 2 == 0) ? one : two).acquire(ORDER)) {
						section.visit(lease.fencingToken().value());
						tokens.add(lease.fencingToken().value());
					}
				}
			});
		}
		assertThat(section.overlaps()).isZero();
		assertThat(tokens).hasSize(100).isSorted().doesNotHaveDuplicates();
	}

}
