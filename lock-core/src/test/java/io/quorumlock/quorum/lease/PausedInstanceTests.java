package io.quorumlock.quorum.lease;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An idle instance that was stopped for a while, as by a breakpoint, and goes on.
 */
class PausedInstanceTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	@ParameterizedTest
	@CsvSource({ "1, 10", "1, 29", "1, 31", "1, 3600", "3, 10", "3, 29", "3, 31", "3, 3600" })
	void freeLockIsTakenAtOnceAfterAPause(int nodes, int seconds) {
		Cluster cluster = new Cluster(new World(1), nodes);
		Client client = useOnce(cluster);
		client.process().pause();
		cluster.pass(Duration.ofSeconds(seconds));
		client.process().resume();
		assertTakesAFreeLock(client, cluster);
	}

	/** The monotonic clock may stand still meanwhile. */
	@ParameterizedTest
	@CsvSource({ "1, 10", "1, 29", "1, 31", "1, 3600", "3, 10", "3, 29", "3, 31", "3, 3600" })
	void freeLockIsTakenAtOnceAfterTheMachineSlept(int nodes, int seconds) {
		Cluster cluster = new Cluster(new World(1), nodes);
		Client client = useOnce(cluster);
		client.process().clock().step(seconds * 1_000_000L);
		assertTakesAFreeLock(client, cluster);
	}

	/**
	 * One lock is lost in the middle of asking for another, and its next caller asks,
	 * too.
	 */
	@Test
	void leaseThatIsAskedForWhileAnotherIsLostIsRenewed() {
		Cluster cluster = new Cluster(new World(1), 3);
		Client client = cluster.client();
		new Call(client, ORDER);
		cluster.pass(ROUND_TRIP);
		Call next = new Call(client, ORDER, Duration.ofMinutes(1));
		client.process().clock().step(Duration.ofHours(1).toNanos() / 1000);
		new Call(client, LeaseRequest.of("another"));
		cluster.pass(Duration.ofMinutes(1));
		assertThat(next.lease().isHeld()).isTrue();
		assertThat(cluster.hosts()).allSatisfy((host) -> assertThat(host.node().occupied()).contains("test/orders/42"));
	}

	private static Client useOnce(Cluster cluster) {
		Call call = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		call.lease().release();
		cluster.pass(Duration.ofSeconds(5));
		return call.client();
	}

	private static void assertTakesAFreeLock(Client client, Cluster cluster) {
		Call call = new Call(client);
		cluster.pass(ROUND_TRIP);
		assertThat(call.lease().isHeld()).isTrue();
		cluster.pass(Duration.ofMinutes(1));
		assertThat(call.lease().isHeld()).isTrue();
	}

}
