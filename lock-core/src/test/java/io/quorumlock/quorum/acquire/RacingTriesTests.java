package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.Weather;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Several instances try to get a free lock at the same moment, as a scheduled method does
 * on each of them, and none waits.
 */
class RacingTriesTests {

	private static final Duration TICK = Duration.ofSeconds(5);

	@ParameterizedTest
	@CsvSource({ "1, 0, 3", "3, 0, 2", "3, 0, 3", "3, 0, 8", "3, 1, 2", "3, 1, 3", "3, 1, 8", "5, 0, 3", "5, 1, 3",
			"5, 2, 3", "5, 2, 8" })
	void everyTickRunsOnce(int nodes, int dead, int instances) {
		Cluster cluster = new Cluster(new World(nodes * 100 + dead * 10 + instances), nodes);
		cluster.hosts().subList(0, dead).forEach(SimulatedHost::crash);
		List<Cluster.Client> clients = new ArrayList<>();
		for (int i = 0; i < instances; i++) {
			clients.add(cluster.client(new Wind(cluster.world().random().split(), 1)));
		}
		List<Integer> runs = new ArrayList<>();
		for (int tick = 0; tick < Cases.count(30, 300); tick++) {
			int[] run = { 0 };
			for (Cluster.Client client : clients) {
				long late = cluster.world().random().nextLong(2_000_000);
				client.process().schedule(late, () -> run(client, run));
			}
			cluster.pass(TICK);
			runs.add(run[0]);
		}
		assertThat(runs).containsOnly(1);
	}

	/** A job that takes a moment, and bars others for the time by which clocks differ. */
	private static void run(Cluster.Client client, int[] run) {
		LeaseRequest request = LeaseRequest.of("job").withMinHold(Duration.ofMillis(100));
		client.manager().engine().acquire(request, Duration.ZERO, (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				run[0]++;
				client.process().schedule(1_000_000, acquired.lease()::release);
			}
		});
	}

	/**
	 * A call that was refused while its rivals still tried could lose to a later call. If
	 * messages take up to 60 ms, as on a busy machine, a rival keeps its votes for longer
	 * than a node timeout.
	 */
	@ParameterizedTest
	@CsvSource({ "3, 0, 4, 1", "3, 1, 3, 1", "3, 1, 4, 1", "3, 1, 8, 1", "5, 1, 4, 1", "5, 2, 4, 1", "5, 2, 8, 1",
			"3, 1, 3, 60", "3, 1, 4, 60", "5, 2, 4, 60" })
	void callIsRefusedOnlyAfterTheWinnerHasAsked(int nodes, int dead, int instances, int longestMillis) {
		Cluster cluster = new Cluster(new World(nodes * 100 + dead * 10 + instances), nodes);
		cluster.hosts().subList(0, dead).forEach(SimulatedHost::crash);
		List<Cluster.Client> clients = new ArrayList<>();
		for (int i = 0; i < instances; i++) {
			clients.add(cluster.client(new Wind(cluster.world().random().split(), longestMillis)));
		}
		Cluster.Client latecomer = cluster.client(new Wind(cluster.world().random().split(), 1));
		for (int tick = 0; tick < Cases.count(60, 600); tick++) {
			List<AcquireResult> results = new ArrayList<>();
			List<AcquireResult> lateResults = new ArrayList<>();
			for (Cluster.Client client : clients) {
				client.process().schedule(cluster.world().random().nextLong(500_000), () -> tryJob(client, (result) -> {
					results.add(result);
					if (results.size() == 1) {
						latecomer.process().schedule(0, () -> tryJob(latecomer, lateResults::add));
					}
				}));
			}
			cluster.pass(TICK.multipliedBy(2));
			assertThat(results).as("tick %d", tick).hasSize(instances);
			assertThat(results).as("tick %d", tick).filteredOn(AcquireResult.Acquired.class::isInstance).hasSize(1);
			assertThat(lateResults).as("tick %d", tick).singleElement().isInstanceOf(AcquireResult.Contended.class);
		}
	}

	private static void tryJob(Cluster.Client client, Consumer<AcquireResult> outcome) {
		client.manager().engine().acquire(LeaseRequest.of("job"), Duration.ZERO, (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				client.process().schedule(TICK.toNanos() * 4 / 5, acquired.lease()::release);
			}
			outcome.accept(result);
		});
	}

	@Test
	void callThatSeesAHolderOnSomeNodesOnlyGivesUpSoon() {
		Cluster cluster = new Cluster(new World(1), 3);
		Cluster.Client holder = cluster.client();
		holder.connections().get(2).cut(true);
		Call held = new Call(holder, LeaseRequest.of("job"));
		cluster.pass(Duration.ofMillis(100));
		assertThat(held.lease().isHeld()).isTrue();
		cluster.host(1).stop();
		Cluster.Client rival = cluster.client();
		// In the first second of an outage, the grant may be one whose release is late
		Call first = new Call(rival, LeaseRequest.of("job"));
		cluster.pass(Duration.ofMillis(1600));
		assertThat(first.result()).isInstanceOf(AcquireResult.Contended.class);
		Call call = new Call(rival, LeaseRequest.of("job"));
		cluster.pass(Duration.ofMillis(400));
		assertThat(call.result()).isInstanceOf(AcquireResult.Contended.class);
	}

	/** Messages take between a tenth of the longest time and all of it. */
	private record Wind(SplittableRandom random, int longestMillis) implements Weather {

		@Override
		public long delayNanos() {
			return this.random.nextLong(100_000L * this.longestMillis, 1_000_000L * this.longestMillis);
		}

		@Override
		public boolean loses(boolean request) {
			return false;
		}

	}

}
