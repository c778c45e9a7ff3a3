package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;
import io.quorumlock.time.Timers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A lease that nodes grant when it is worth nothing any more, or wanted by nobody.
 */
class LateGrantTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	/** After a pause, timers may come first, or messages. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5, 6 })
	void leaseThatRanOutOnItsWayIsNotHandedOut(int seed) {
		Cluster cluster = new Cluster(new World(seed), 3);
		Call call = new Call(cluster.client());
		cluster.pass(ROUND_TRIP.dividedBy(2));
		call.client().process().pause();
		cluster.pass(Duration.ofMinutes(1));
		call.client().process().resume();
		assertThat(call.after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Unavailable.class);
	}

	@Test
	void leaseGrantedWhileTheCallerGivesUpIsReleased() {
		Cluster cluster = new Cluster(new World(1), 3);
		Call call = new Call(cluster.client(), ORDER, Duration.ofSeconds(1));
		call.client().manager().engine().monitor().listen((event) -> {
			if (event instanceof LeaseEvent.Refused) {
				cluster.pass(ROUND_TRIP);
			}
		});
		call.cancel();
		assertIsFree(cluster);
	}

	@Test
	void leaseGrantedBeforeTheProtocolLearnsThatTheCallerGaveUpIsReleased() {
		Cluster cluster = new Cluster(new World(1), 3);
		Client client = cluster.client();
		SimulatedProcess process = client.process();
		LockEngine engine = new EngineAssembly(client.connections(), client.manager().engine().settings(),
				process.clock(), new BusyThread(process), process, process)
			.engine();
		List<AcquireResult> results = new ArrayList<>();
		Runnable cancellation = engine.acquire(ORDER, Duration.ofSeconds(1), results::add);
		cluster.world().schedule(ROUND_TRIP.toNanos(), cancellation);
		cluster.pass(ROUND_TRIP);
		assertIsFree(cluster);
		assertThat(results).isEmpty();
	}

	private static void assertIsFree(Cluster cluster) {
		cluster.pass(ROUND_TRIP);
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	/**
	 * The engine's thread as callers on other threads see it.
	 */
	private record BusyThread(SimulatedProcess process) implements Timers {

		@Override
		public void execute(Runnable task) {
			this.process.execute(task);
		}

		@Override
		public Timer schedule(long delayNanos, Runnable task) {
			return this.process.schedule(delayNanos, task);
		}

		@Override
		public boolean inThread() {
			return false;
		}

	}

}
