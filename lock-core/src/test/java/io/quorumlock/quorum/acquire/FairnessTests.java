package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.Participation;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.Weather;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances take turns at a busy lock although tokens are ahead of their clocks. */
class FairnessTests {

	private static final LeaseRequest BUSY = LeaseRequest.of("orders", "busy");

	/** A few round trips, and far less than the pause of a waiter in line. */
	private static final Duration MOMENT = Duration.ofMillis(5);

	private final World world = new World(1);

	private final List<Long> tokens = new ArrayList<>();

	private final List<AcquireResult> failures = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(longs = { 30, 7200 })
	void earlyEndOnOneOfThreeNodesRaisesNoTokens(long leaseSeconds) {
		Cluster cluster = cluster(3);
		List<Client> clients = start(cluster, 4, leaseSeconds);
		restart(cluster, 0);
		assertEvenShares(cluster, clients);
		assertThat(this.tokens).last()
			.matches((token) -> token < clients.get(0).process().clock().wallMicros() + 1_000_000);
	}

	@Test
	void nodeVotesWhenItIsNeededAfterAnEarlyEnd() {
		Cluster cluster = cluster(3);
		List<Client> clients = start(cluster, 4, 30);
		restart(cluster, 0);
		cluster.host(1).crash();
		assertEvenShares(cluster, clients);
	}

	@Test
	void callThatFollowedAFloorBeyondTheAllowedSkewSucceedsOnceTheOtherNodesVote() {
		Cluster cluster = cluster(3);
		List<Client> clients = start(cluster, 2, 7200);
		restart(cluster, 0);
		cluster.host(1).stop();
		Call call = new Call(clients.get(0), BUSY, Duration.ofSeconds(20));
		cluster.pass(Duration.ofSeconds(3));
		cluster.host(1).go();
		call.after(cluster, Duration.ofSeconds(15));
		assertThat(call.lease().fencingToken().value()).isLessThan(clients.get(0).process().clock().wallMicros());
	}

	@Test
	void tokensOfABusyLockRiseAcrossSeveralEarlyEnds() {
		Cluster cluster = cluster(1);
		List<Client> clients = start(cluster, 12, 30);
		takeTurns(clients, Duration.ofSeconds(10));
		for (int i = 0; i < 3; i++) {
			int before = this.tokens.size();
			restart(cluster, 0);
			assertThat(this.tokens).hasSizeGreaterThan(before + 50);
		}
		assertThat(this.tokens).isSorted().doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@CsvSource({ "2, 30", "2, 7200", "6, 30" })
	void instancesThatStartAfterAnEarlyEndGetTheirShare(int half, long leaseSeconds) {
		Cluster cluster = cluster(1);
		List<Client> clients = new ArrayList<>(start(cluster, half, leaseSeconds));
		restart(cluster, 0);
		clients.addAll(start(cluster, half, leaseSeconds));
		assertEvenShares(cluster, clients);
	}

	@Test
	void distantInstanceIsNotOutrunAfterAnEarlyEnd() {
		Cluster cluster = cluster(1);
		List<Client> clients = new ArrayList<>(start(cluster, 2, 30));
		restart(cluster, 0);
		clients.add(cluster.client(new Distance(40_000_000)));
		cluster.pass(Duration.ofSeconds(3));
		int[] grants = takeTurns(clients, Duration.ofSeconds(1));
		cluster.pass(Duration.ofSeconds(8));
		assertThat(this.failures).isEmpty();
		assertThat(grants[2]).isGreaterThan(10);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void instancesTakeTurnsAfterOneWithAFastClockHeldTheLock(int nodes) {
		Cluster cluster = cluster(nodes);
		List<Client> clients = start(cluster, 4, 30);
		Client fast = cluster.client(new SimulatedClock(this.world, 1, 600_000_000));
		cluster.pass(Duration.ofSeconds(3));
		Call call = new Call(fast, BUSY);
		call.after(cluster, Duration.ofMillis(100));
		assertThat(call.lease().fencingToken().value())
			.isGreaterThan(clients.get(0).process().clock().wallMicros() + 60_000_000);
		call.lease().release();
		assertEvenShares(cluster, clients);
	}

	@Test
	void waiterThatIsPassedOverTakesTheLowestToken() {
		Cluster cluster = new Cluster(this.world, 1);
		Call holder = askAndWait(cluster);
		List<Call> tied = List.of(ask(cluster), ask(cluster));
		cluster.pass(MOMENT);
		release(cluster, holder);
		int winner = (tied.get(0).result() != null) ? 0 : 1;
		long token = tied.get(winner).lease().fencingToken().value();
		release(cluster, tied.get(winner));
		// The clock has advanced by thousands of tokens meanwhile
		assertThat(tied.get(1 - winner).lease().fencingToken().value()).isBetween(token + 1, token + 1000);
	}

	/** Calls from a new instance. Calls at the same moment propose the same token. */
	private static Call ask(Cluster cluster) {
		return new Call(cluster.client(), BUSY, Duration.ofMinutes(1));
	}

	private static Call askAndWait(Cluster cluster) {
		Call call = ask(cluster);
		cluster.pass(MOMENT);
		return call;
	}

	private static void release(Cluster cluster, Call call) {
		call.lease().release();
		cluster.pass(MOMENT);
	}

	private Cluster cluster(int nodes) {
		return new Cluster(this.world, nodes).with(Participation.TAKES_PART);
	}

	private static List<Client> start(Cluster cluster, int count, long leaseSeconds) {
		List<Client> clients = IntStream.range(0, count)
			.mapToObj((i) -> cluster.client((settings) -> withLeaseTime(settings, Duration.ofSeconds(leaseSeconds))))
			.toList();
		for (Client client : clients) {
			Call call = new Call(client, LeaseRequest.of("orders", "first"), Duration.ofSeconds(1));
			call.after(cluster, Duration.ofMillis(1100));
			call.lease().release();
		}
		cluster.pass(Duration.ofSeconds(2));
		return clients;
	}

	private static QuorumSettings withLeaseTime(QuorumSettings settings, Duration time) {
		return new QuorumSettings(settings.namespace(), settings.instanceId(), settings.quorum(), time,
				settings.waitTime(), settings.maxHold(), settings.nodeTimeout(), settings.minNodeTimeout(),
				settings.drift(), settings.retry(), time, settings.storeTimeout());
	}

	private static void restart(Cluster cluster, int node) {
		cluster.host(node).restart(false);
		cluster.pass(Duration.ofSeconds(4));
	}

	private void assertEvenShares(Cluster cluster, List<Client> clients) {
		int[] grants = takeTurns(clients, Duration.ofSeconds(1));
		cluster.pass(Duration.ofSeconds(8));
		assertThat(this.failures).isEmpty();
		assertThat(this.tokens).hasSizeGreaterThan(400).isSorted().doesNotHaveDuplicates();
		int even = this.tokens.size() / grants.length;
		assertThat(IntStream.of(grants)).allSatisfy((share) -> assertThat(share).isBetween(even * 4 / 5, even * 6 / 5));
	}

	/** Returns the number of grants of each client, which grows as time passes. */
	private int[] takeTurns(List<Client> clients, Duration waitTime) {
		int[] grants = new int[clients.size()];
		for (int i = 0; i < grants.length; i++) {
			takeAgainAndAgain(clients.get(i), waitTime, grants, i);
		}
		return grants;
	}

	private void takeAgainAndAgain(Client client, Duration waitTime, int[] grants, int index) {
		client.manager().engine().acquire(BUSY, AcquisitionStrategy.EXACT, waitTime, (result) -> {
			if (!(result instanceof AcquireResult.Acquired acquired)) {
				this.failures.add(result);
				return;
			}
			Lease lease = acquired.lease();
			this.tokens.add(lease.fencingToken().value());
			grants[index]++;
			client.process().schedule(10_000_000, () -> {
				lease.release();
				takeAgainAndAgain(client, waitTime, grants, index);
			});
		});
	}

	private record Distance(long delayNanos) implements Weather {

		@Override
		public boolean loses(boolean request) {
			return false;
		}

	}

}
