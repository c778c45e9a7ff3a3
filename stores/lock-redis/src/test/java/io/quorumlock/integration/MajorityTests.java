package io.quorumlock.integration;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Without a majority of the nodes nothing is granted, and what is held ends in time.
 */
class MajorityTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders");

	private final RedisQuorum quorum = RedisQuorum.shared(3);

	private final FaultyNetwork network = FaultyNetwork.to(this.quorum);

	private final InstanceSettings behindTheNetwork = InstanceSettings.of("one", this.network.uris());

	@AfterEach
	void stop() {
		this.network.close();
		this.quorum.close();
	}

	@Test
	void tryAcquireFailsAfterTheNodeTimeoutAndNamesEachVote() {
		// On a busy machine, the third node may miss the timeout as well
		Scenario.repeatUntil("the failure names each vote", () -> {
			try (Instance one = Instance.start(this.behindTheNetwork.withShortTimeout())) {
				this.network.stall(0, 1);
				QuorumUnavailableException failure = assertThatExceptionOfType(QuorumUnavailableException.class)
					.isThrownBy(() -> one.tryAcquire(ORDER))
					.withMessageContaining("needs 2 of 3 votes")
					.actual();
				this.network.heal();
				assertThat(failure.getElapsed()).isGreaterThanOrEqualTo(InstanceSettings.SHORT_TIMEOUT);
				return Stream
					.of("node-1=UNREACHABLE (no answer in time)", "node-2=UNREACHABLE (no answer in time)",
							"node-3=GRANTED")
					.allMatch(failure.getMessage()::contains);
			}
		});
	}

	@Test
	void acquireFailsWhenItsWaitIsOver() {
		Duration wait = Duration.ofMillis(100);
		try (Instance one = Instance.start(this.behindTheNetwork)) {
			this.network.refuse(0, 1);
			assertThatExceptionOfType(QuorumUnavailableException.class)
				.isThrownBy(() -> one.acquire(ORDER.withWaitTime(wait)))
				.withMessageContaining("node-1=")
				.withMessageContaining("node-2=")
				.satisfies((ex) -> assertThat(ex.getElapsed()).isGreaterThanOrEqualTo(wait));
			this.network.heal();
			one.awaitConnected();
		}
	}

	@Test
	void acquireSucceedsOnceEnoughNodesAreBack() {
		try (Instance one = Instance.start(this.behindTheNetwork.withShortTimeout())) {
			this.network.stall(0, 1);
			CompletableFuture<Lease> waiting = one.manager().acquireAsync(ORDER).toCompletableFuture();
			assertThatExceptionOfType(QuorumUnavailableException.class)
				.isThrownBy(() -> one.tryAcquire(LeaseRequest.of("other")));
			assertThat(waiting).isNotDone();
			this.network.heal(0);
			try (Lease lease = waiting.join()) {
				assertThat(lease.isHeld()).isTrue();
			}
			this.network.heal();
		}
	}

	@Test
	@RealTime
	void leaseIsLostBeforeAnotherInstanceHoldsIt() {
		Scenario.repeatUntil("a lease is lost because it could not be renewed", () -> {
			try (Instance one = Instance.start(this.behindTheNetwork.withShortLease());
					Instance two = Instance.start("two", this.quorum)) {
				long askedAt = System.nanoTime();
				Lease lease = one.acquire(ORDER);
				List<Long> losses = new CopyOnWriteArrayList<>();
				lease.onLost(() -> losses.add(System.nanoTime()));
				this.network.stall(0, 1);
				assertHeldOnlyAfterwards(two, lease);
				Await.until("the holder is told", () -> !losses.isEmpty());
				assertThat(Duration.ofNanos(losses.get(0) - askedAt))
					.isGreaterThan(InstanceSettings.SHORT_LEASE_TIME.dividedBy(2));
				assertThat(lease.remaining()).isZero();
				LeaseLostException loss = assertThatExceptionOfType(LeaseLostException.class)
					.isThrownBy(lease::ensureHeld)
					.actual();
				this.network.heal();
				one.acquire(ORDER).close();
				assertThat(losses).hasSize(1);
				return loss.getMessage().contains("could not be renewed in the store in time");
			}
		});
	}

	@Test
	@RealTime
	void holderWhoseEngineThreadHangsSeesItsLossByTheClock() {
		try (Instance one = Instance.start(this.behindTheNetwork.withShortLease());
				Instance two = Instance.start("two", this.quorum)) {
			Lease lease = one.acquire(ORDER);
			CompletableFuture<Void> hang = new CompletableFuture<>();
			one.protocolThread().execute(hang::join);
			try {
				assertHeldOnlyAfterwards(two, lease);
			}
			finally {
				hang.complete(null);
			}
		}
	}

	/** Waits in another instance for the lock, by when the lease must have ended. */
	private static void assertHeldOnlyAfterwards(Instance other, Lease lease) {
		try (Lease next = other.acquire(ORDER)) {
			assertThat(lease.isHeld()).isFalse();
			assertThat(next.fencingToken()).isGreaterThan(lease.fencingToken());
		}
	}

}
