package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedConnection;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A busy instance lets others have their turn, even if no message tells it of them. */
class TurnTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration LONG = Duration.ofMinutes(5);

	private static final Duration WORK = Duration.ofMillis(5);

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private Cluster cluster;

	private CountingClient ann;

	private CountingClient bob;

	private void start(int nodes, int seed) {
		this.cluster = new Cluster(new World(seed), nodes);
		this.ann = new CountingClient(this.cluster, "ann");
		this.bob = new CountingClient(this.cluster, "bob");
	}

	private void loseAllMessages() {
		this.ann.loseAllMessages();
		this.bob.loseAllMessages();
	}

	@ParameterizedTest
	@EnumSource
	void waitingInstanceGetsItsTurnWithinASecondOfTheLastMessage(Load load) {
		for (int i = 0; i < 8; i++) {
			start((i % 2 == 0) ? 1 : 3, i);
			new Workers(this.ann, load);
			this.cluster.pass(Duration.ofMillis(10 + 65 * i));
			loseAllMessages();
			assertThatBobGetsHisTurn(load);
			this.cluster.pass(Duration.ofMillis(100 + 40 * i));
			assertThatBobGetsHisTurn(load);
		}
	}

	@Test
	void messagesOfAMinorityAreNotReliedOn() {
		start(3, 1);
		this.ann.client().connections().subList(0, 2).forEach(SimulatedConnection::deafen);
		this.bob.client().connections().get(2).cut(true);
		new Workers(this.ann, Load.TWO_THREADS);
		this.cluster.pass(SECOND);
		assertThatBobGetsHisTurn(Load.TWO_THREADS);
	}

	/** Each token that it proposes is outdated by the time it arrives. */
	@ParameterizedTest
	@EnumSource(names = { "ONE_THREAD", "PERMITS" })
	void distantInstanceGetsItsTurn(Load load) {
		start(1, 1);
		loseAllMessages();
		this.bob.setRoundTrip(Duration.ofMillis(30));
		new Workers(this.ann, load);
		this.cluster.pass(SECOND);
		assertThatBobGetsHisTurn(load);
	}

	private void assertThatBobGetsHisTurn(Load load) {
		Call call = new Call(this.bob.client(), load.request, LONG);
		for (int i = 0; i < 100 && call.result() == null; i++) {
			this.cluster.pass(SECOND.dividedBy(100));
		}
		call.lease().release();
	}

	@ParameterizedTest
	@EnumSource(names = { "TWO_THREADS", "RETAINED" })
	void twoBusyInstancesTakeTurnsAndLeaveTheLockLittleUnused(Load load) {
		start(1, 1);
		loseAllMessages();
		List<Workers> both = List.of(new Workers(this.ann, load), new Workers(this.bob, load));
		this.cluster.pass(Duration.ofSeconds(10));
		assertThat(both).allSatisfy((workers) -> {
			assertThat(workers.longestWait).isLessThan(SECOND.toNanos());
			assertThat(workers.calls).isGreaterThan(load.callsPerSecond() * 4);
		});
	}

	@ParameterizedTest
	@EnumSource(names = { "TWO_THREADS", "RETAINED" })
	void singleInstanceLosesLessThanOneCallInAHundred(Load load) {
		start(1, 1);
		loseAllMessages();
		Workers workers = new Workers(this.ann, load);
		this.cluster.pass(Duration.ofSeconds(10));
		assertThat(workers.calls).isGreaterThan(load.callsPerSecond() * 10 * 99 / 100);
	}

	@ParameterizedTest
	@CsvSource({ "1, 1", "3, 1", "1, 300" })
	void leaseStaysWhileMessagesArrive(int nodes, int roundTripMillis) {
		start(nodes, 1);
		new Workers(this.ann, Load.RETAINED);
		this.cluster.pass(SECOND);
		this.ann.setRoundTrip(Duration.ofMillis(roundTripMillis));
		this.cluster.pass(Duration.ofSeconds(5));
		assertThat(this.ann.count(Operation.Acquire.class)).isOne();
		assertThat(this.ann.count(Operation.Release.class)).isZero();
	}

	@Test
	void leaseStaysOnceMessagesArriveAgain() {
		start(1, 1);
		loseAllMessages();
		new Workers(this.ann, Load.TWO_THREADS);
		this.cluster.pass(SECOND);
		this.ann.client().connections().forEach(SimulatedConnection::hearAgain);
		this.cluster.pass(SECOND);
		this.ann.resetCounts();
		this.cluster.pass(Duration.ofSeconds(3));
		assertThat(this.ann.count(Operation.Release.class)).isZero();
	}

	@Test
	void stalledStoreIsSentOneEchoAndKeepsTheLease() {
		start(1, 1);
		new Workers(this.ann, Load.RETAINED);
		this.cluster.pass(SECOND);
		this.ann.resetCounts();
		this.cluster.host(0).stop();
		this.cluster.pass(Duration.ofSeconds(3));
		assertThat(this.ann.count(Operation.Announce.class)).isLessThanOrEqualTo(1);
		this.cluster.host(0).go();
		this.cluster.pass(SECOND);
		assertThat(this.ann.count(Operation.Release.class)).isZero();
	}

	@Test
	void oneEchoServesAllLocksAndNoneIsSentWithoutNeed() {
		start(1, 1);
		Call alone = new Call(this.ann.client(), ORDER, LONG);
		this.cluster.pass(SECOND);
		assertThat(alone.lease().isHeld()).isTrue();
		assertThat(this.ann.count(Operation.Announce.class)).isZero();
		List<Call> calls = List.of("1", "2", "3")
			.stream()
			.map((key) -> new Call(this.ann.client(), LeaseRequest.of("orders", key).withRetain(SECOND), LONG))
			.toList();
		this.cluster.pass(WORK);
		calls.forEach((call) -> call.lease().release());
		this.cluster.pass(Duration.ofSeconds(10));
		assertThat(this.ann.count(Operation.Announce.class)).isBetween(1L, 5L);
	}

	/** The ways in which an instance keeps a lock busy. */
	enum Load {

		ONE_THREAD(ORDER, 1, Duration.ZERO),

		TWO_THREADS(ORDER, 2, Duration.ZERO),

		RETAINED(ORDER.withRetain(LONG), 1, Duration.ZERO),

		RETAINED_AND_UNUSED(ORDER.withRetain(LONG), 1, LONG),

		PERMITS(ORDER.withPermits(3), 5, Duration.ZERO);

		@SuppressWarnings("ImmutableEnumChecker")
		private final LeaseRequest request;

		private final int threads;

		private final Duration pause;

		Load(LeaseRequest request, int threads, Duration pause) {
			this.request = request;
			this.threads = threads;
			this.pause = pause;
		}

		long callsPerSecond() {
			return SECOND.dividedBy(WORK);
		}

	}

	/** Threads of one instance that take the lock again and again. */
	private final class Workers {

		private final Cluster.Client client;

		private final Load load;

		private long calls;

		private long longestWait;

		Workers(CountingClient instance, Load load) {
			this.client = instance.client();
			this.load = load;
			for (int i = 0; i < load.threads; i++) {
				call();
			}
		}

		private void call() {
			World world = TurnTests.this.cluster.world();
			long since = world.now();
			this.client.manager().engine().acquire(this.load.request, LONG, (result) -> {
				this.calls++;
				this.longestWait = Math.max(this.longestWait, world.now() - since);
				this.client.process().schedule(WORK.toNanos(), () -> {
					((AcquireResult.Acquired) result).lease().release();
					this.client.process().schedule(this.load.pause.toNanos(), this::call);
				});
			});
		}

	}

}
