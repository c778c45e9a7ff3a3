package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nothing stays behind on the nodes, at whatever moment of an attempt the end comes.
 */
class EngineCloseTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private final Cluster cluster = new Cluster(new World(1), 3);

	@ParameterizedTest
	@ValueSource(ints = { 0, 100, 400, 600, 900, 1100 })
	void attemptUnderWayLeavesNothingBehind(int micros) {
		Client client = this.cluster.client();
		new Call(client);
		this.cluster.pass(Duration.ofNanos(micros * 1000L));
		EngineAccess.end(client.manager().engine());
		assertNothingIsLeft();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 100, 400, 600, 900, 1100, 1400, 1600, 1900, 2100 })
	void attemptThatHasToAskAgainLeavesNothingBehind(int micros) {
		Client first = this.cluster.client();
		new Call(first);
		this.cluster.pass(ROUND_TRIP);
		EngineAccess.end(first.manager().engine());
		this.cluster.pass(ROUND_TRIP);
		Client second = this.cluster.client(new SimulatedClock(this.cluster.world(), 1, -1_000_000_000L));
		new Call(second);
		this.cluster.pass(Duration.ofNanos(micros * 1000L));
		EngineAccess.end(second.manager().engine());
		assertNothingIsLeft();
	}

	@Test
	void attemptThatWasGivenUpLeavesNothingBehind() {
		Client client = this.cluster.client();
		Runnable cancellation = client.manager()
			.engine()
			.acquire(LeaseRequest.of("orders", "42"), Duration.ofSeconds(1), (result) -> {
			});
		this.cluster.pass(ROUND_TRIP.dividedBy(2));
		cancellation.run();
		EngineAccess.end(client.manager().engine());
		assertNothingIsLeft();
	}

	@Test
	void holderIsWaitedForAndItsLeaseRenewedMeanwhile() {
		Call call = new Call(this.cluster.client());
		this.cluster.pass(ROUND_TRIP);
		CompletionStage<Void> closed = call.client().manager().engine().close(Duration.ofMinutes(2));
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(call.lease().isHeld()).isTrue();
		assertThat(closed.toCompletableFuture()).isNotDone();
		assertThat(new Call(call.client(), LeaseRequest.of("another")).after(this.cluster, ROUND_TRIP))
			.isInstanceOf(AcquireResult.Closed.class);
		call.lease().release();
		this.cluster.pass(ROUND_TRIP.multipliedBy(2));
		assertThat(closed.toCompletableFuture()).isCompleted();
		assertNothingIsLeft();
	}

	@Test
	void lockThatIsStillHeldInTheEndStaysTakenUntilItsLeaseIsOver() {
		Call call = new Call(this.cluster.client());
		Call other = new Call(call.client(), LeaseRequest.of("another"));
		this.cluster.pass(Duration.ofSeconds(15));
		CompletionStage<Void> closed = call.client().manager().engine().close(Duration.ofSeconds(5));
		other.lease().release();
		this.cluster.pass(Duration.ofSeconds(5).plus(ROUND_TRIP));
		assertThat(closed.toCompletableFuture()).isCompleted();
		assertThat(EngineAccess.watched(call.client().manager().engine())).isZero();
		assertThat(occupied()).containsExactly("test/orders/42");
		this.cluster.pass(Duration.ofSeconds(29));
		assertThat(call.lease().isHeld()).isTrue();
		assertThat(new Call(this.cluster.client()).after(this.cluster, ROUND_TRIP))
			.isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(call.lease().isHeld()).isFalse();
		assertThat(new Call(this.cluster.client()).after(this.cluster, ROUND_TRIP))
			.isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void lateHolderStillReleasesItsLock() {
		Call call = new Call(this.cluster.client());
		this.cluster.pass(ROUND_TRIP);
		call.client().manager().engine().close(Duration.ZERO);
		this.cluster.pass(ROUND_TRIP);
		assertThat(call.lease().isHeld()).isTrue();
		call.lease().release();
		this.cluster.pass(ROUND_TRIP);
		assertThat(occupied()).isEmpty();
	}

	@Test
	void closeDoesNotWaitForThreadsThatCannotRelease() throws InterruptedException {
		Call own = new Call(this.cluster.client());
		Call dead = new Call(own.client(), LeaseRequest.of("another"));
		this.cluster.pass(ROUND_TRIP);
		LeakedLockDetector detector = new LeakedLockDetector(own.client().manager().engine());
		detector.expect(own.result());
		Thread ended = new Thread(() -> detector.expect(dead.result()));
		ended.start();
		ended.join();
		CompletionStage<Void> closed = own.client().manager().engine().close(Duration.ofMinutes(1));
		this.cluster.pass(ROUND_TRIP.multipliedBy(2));
		assertThat(closed.toCompletableFuture()).isCompleted();
		assertThat(occupied()).containsExactlyInAnyOrder("test/orders/42", "test/another");
	}

	@Test
	void retainedLeaseIsReleasedAtOnce() {
		Call call = new Call(this.cluster.client(), LeaseRequest.of("orders", "42").withRetain(Duration.ofMinutes(1)));
		Call held = new Call(call.client(), LeaseRequest.of("another").withRetain(Duration.ofMinutes(1)));
		this.cluster.pass(ROUND_TRIP);
		call.lease().release();
		CompletionStage<Void> closed = call.client().manager().engine().close(Duration.ofMinutes(1));
		this.cluster.pass(ROUND_TRIP);
		assertThat(occupied()).containsExactly("test/another");
		held.lease().release();
		this.cluster.pass(ROUND_TRIP.multipliedBy(2));
		assertThat(closed.toCompletableFuture()).isCompleted();
		assertNothingIsLeft();
	}

	/** The locks that a node has given, without the sessions beneath. */
	private List<String> occupied() {
		return this.cluster.host(0).node().occupied().stream().filter((name) -> name.contains("/")).toList();
	}

	private void assertNothingIsLeft() {
		this.cluster.pass(ROUND_TRIP.multipliedBy(5));
		assertThat(this.cluster.hosts()).allSatisfy((host) -> {
			assertThat(host.node().occupied()).isEmpty();
			// Or the name would be kept as long as one that is held
			assertThat(host.node().assigned()).isEmpty();
		});
	}

}
