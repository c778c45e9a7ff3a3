package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How callers and instances pass busy permits to each other, on simulated nodes. */
class BusyPermitsTests {

	private static final LeaseRequest THREE = LeaseRequest.of("partner").withPermits(3);

	private static final Duration LONG = Duration.ofMinutes(5);

	/** Long enough for a search, and shorter than the time for hand-offs. */
	private static final Duration MOMENT = Duration.ofMillis(4);

	/** Much shorter than a round trip. */
	private static final Duration INSTANT = Duration.ofNanos(1000);

	private final int[] grants = new int[4];

	private final List<Lease> held = new ArrayList<>();

	private final List<Object> faults = new ArrayList<>();

	private Cluster cluster = new Cluster(new World(1), 1);

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "1, 1", "3, 1", "1, 1000", "1, 15625" })
	void instancesGetEqualSharesWithFewRequests(int nodes, int clockStepMicros) {
		this.cluster = new Cluster(new World(1), nodes);
		List<CountingClient> clients = IntStream.range(0, this.grants.length)
			.mapToObj((instance) -> startBusyInstance(instance, clockStepMicros))
			.toList();
		this.cluster.pass(Duration.ofMillis(100));
		int calls = IntStream.of(this.grants).sum();
		assertThat(this.faults).isEmpty();
		assertThat(Arrays.stream(this.grants)).allMatch((share) -> share > calls / 5);
		assertThat(clients.stream().mapToLong((client) -> client.count(Operation.Acquire.class)).sum())
			.isLessThan(calls / 4);
	}

	@Test
	void nextCallerTakesOverWithoutARoundTripAndWithAHigherToken() {
		List<Call> calls = calls(this.cluster.client(), THREE, 4);
		Lease first = calls.get(2).lease();
		CompletionStage<Void> released = first.release();
		this.cluster.pass(INSTANT);
		assertThat(released).isCompleted();
		assertThat(first.isHeld()).isFalse();
		assertThat(calls.get(3).lease().isHeld()).isTrue();
		assertThat(calls.get(3).lease().fencingToken()).isGreaterThan(first.fencingToken());
	}

	@Test
	void anotherInstanceIsOvertakenByAtMost32Callers() {
		List<Call> calls = calls(this.cluster.client(), THREE, 50);
		Call elsewhere = calls(this.cluster.client(), THREE, 1).get(0);
		for (Call call : calls.subList(2, 35)) {
			call.lease().release();
			this.cluster.pass(INSTANT);
		}
		this.cluster.pass(MOMENT);
		assertThat(calls.get(35).result()).isNull();
		assertThat(elsewhere.lease().fencingToken()).isGreaterThan(calls.get(34).lease().fencingToken());
	}

	@Test
	void permitThatWasHeldForTenMillisecondsGoesToAnotherInstanceEvenWithoutMessages() {
		CountingClient ann = new CountingClient(this.cluster, "ann");
		ann.loseAllMessages();
		List<Call> calls = calls(ann.client(), THREE, 4);
		Call elsewhere = calls(this.cluster.client(), THREE, 1).get(0);
		this.cluster.pass(MOMENT);
		calls.get(2).lease().release();
		assertThat(elsewhere.after(this.cluster, MOMENT)).isInstanceOf(AcquireResult.Acquired.class);
		assertThat(calls.get(3).result()).isNull();
	}

	@Test
	void minimumHoldTimeAlsoKeepsTheNextCallerOut() {
		List<Call> calls = calls(this.cluster.client(), THREE.withMinHold(Duration.ofSeconds(1)), 4);
		calls.get(2).lease().release();
		this.cluster.pass(Duration.ofMillis(900));
		assertThat(calls.get(3).result()).isNull();
		assertThat(calls.get(3).after(this.cluster, Duration.ofSeconds(1))).isInstanceOf(AcquireResult.Acquired.class);
	}

	private List<Call> calls(Cluster.Client client, LeaseRequest request, int count) {
		List<Call> calls = Stream.generate(() -> new Call(client, request, LONG)).limit(count).toList();
		this.cluster.pass(MOMENT);
		return calls;
	}

	private CountingClient startBusyInstance(int instance, int clockStepMicros) {
		CountingClient client = new CountingClient(this.cluster, "instance-" + instance,
				(clock) -> new SteppingClock(clock, clockStepMicros));
		client.setRoundTrip(Duration.ofNanos(100_000 + 7000 * instance));
		for (int caller = 0; caller < 4; caller++) {
			callAgainAndAgain(client.client(), instance);
		}
		return client;
	}

	private void callAgainAndAgain(Cluster.Client client, int instance) {
		client.manager().engine().acquire(THREE, LONG, (result) -> {
			if (!(result instanceof AcquireResult.Acquired acquired)) {
				this.faults.add(result);
				return;
			}
			this.grants[instance]++;
			this.held.add(acquired.lease());
			if (this.held.size() > THREE.permits()) {
				this.faults.add(List.copyOf(this.held));
			}
			client.process().schedule(10_000, () -> {
				this.held.remove(acquired.lease());
				acquired.lease().release();
				callAgainAndAgain(client, instance);
			});
		});
	}

	/** A wall clock that advances in steps, so that instances propose equal tokens. */
	private record SteppingClock(Ticker exact, int stepMicros) implements Ticker {

		@Override
		public long nanos() {
			return this.exact.nanos();
		}

		@Override
		public long wallMicros() {
			return this.exact.wallMicros() / this.stepMicros * this.stepMicros;
		}

	}

}
