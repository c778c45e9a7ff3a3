package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Locks with several permits, on simulated nodes. */
class PermitQueueTests {

	private static final Duration MOMENT = Duration.ofMillis(50);

	private static final LeaseRequest THREE = LeaseRequest.of("partner")
		.withPermits(3)
		.withWaitTime(Duration.ofMinutes(5));

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Cluster.Client ann = this.cluster.client();

	private final Cluster.Client bob = this.cluster.client();

	@Test
	void waitingCallersGetWhicheverPermitIsFreeInTheirOrder() {
		List<CompletableFuture<Lease>> held = acquire(this.ann, THREE, 3);
		List<CompletableFuture<Lease>> waiting = acquire(this.bob, THREE, 4);
		assertThat(held).allMatch((lease) -> lease.getNow(null).lock().equals(THREE.lock()));
		for (int i = 0; i < 3; i++) {
			assertThat(waiting.subList(i, 4)).noneMatch(CompletableFuture::isDone);
			held.get(2 - i).join().release();
			this.cluster.pass(MOMENT);
			assertThat(waiting.get(i)).isCompleted();
		}
		assertThat(waiting.get(3)).isNotDone();
		assertThat(EngineAccess.queued(this.ann.manager().engine())).isZero();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 20 })
	void callerThatHardlyWaitsFindsTheLastPermitAndTheNextIsRefused(int millis) {
		acquire(this.ann, THREE, 2);
		List<CompletableFuture<Lease>> calls = acquire(this.bob, THREE.withWaitTime(Duration.ofMillis(millis)), 2);
		assertThat(calls.get(0)).isCompleted();
		assertThatException().isThrownBy(() -> calls.get(1).getNow(null))
			.withCauseInstanceOf(LockNotAcquiredException.class);
	}

	@Test
	void callerThatTimesOutIsToldAnInstanceThatHoldsAPermit() {
		acquire(this.ann, THREE, 3);
		for (Cluster.Client client : List.of(this.ann, this.bob)) {
			CompletableFuture<Lease> call = acquire(client, THREE.withWaitTime(Duration.ofMillis(20)), 1).get(0);
			this.cluster.pass(Duration.ofSeconds(1));
			assertThatException().isThrownBy(() -> call.getNow(null))
				.withMessageContaining("The holder is on instance 'client-1'");
		}
	}

	@Test
	void holderThatKnowsNoPermitsCounts() {
		acquire(this.ann, LeaseRequest.of("partner"), 1);
		assertThat(acquire(this.bob, THREE, 3)).filteredOn(CompletableFuture::isDone).hasSize(2);
	}

	@Test
	void higherNumberCountsAndThatIsSaid() {
		try (RecordedLog log = new RecordedLog(PermitQueues.class.getName())) {
			assertThat(acquire(this.ann, THREE.withPermits(4), 4)).allMatch(CompletableFuture::isDone);
			assertThat(acquire(this.bob, THREE, 2)).noneMatch(CompletableFuture::isDone);
			assertThat(log.lines()).singleElement()
				.asString()
				.contains("Lock 'partner' has 3 permits here, but more on instance client-1");
		}
	}

	@Test
	void permitsOfADeadInstanceAreBackWithinALeaseTime() {
		acquire(this.ann, THREE, 3);
		List<CompletableFuture<Lease>> waiting = acquire(this.bob, THREE, 3);
		this.ann.process().kill();
		this.cluster.pass(this.ann.manager().engine().settings().leaseTime());
		assertThat(waiting).allSatisfy((lease) -> assertThat(lease).isCompleted());
	}

	private List<CompletableFuture<Lease>> acquire(Cluster.Client client, LeaseRequest request, int callers) {
		List<CompletableFuture<Lease>> leases = Stream
			.generate(() -> client.manager().acquireAsync(request).toCompletableFuture())
			.limit(callers)
			.toList();
		this.cluster.pass(MOMENT);
		return leases;
	}

}
