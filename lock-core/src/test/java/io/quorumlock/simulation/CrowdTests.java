package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.settings.QuorumSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Many instances that want the same lock all the time, in virtual time. Their messages
 * overtake each other, so the nodes often grant the lock to different waiters.
 */
class CrowdTests {

	private static final long MILLI = ChangingQuorum.MILLI;

	private static final long SECOND = ChangingQuorum.SECOND;

	private static final int SECONDS = 8;

	private final World world = new World(1);

	private long grants;

	private long refusals;

	/**
	 * A turn takes a release, a message and the work. Most of the time must go to turns.
	 */
	@ParameterizedTest
	@CsvSource({ "3, 0, 1", "3, 0, 15", "3, 1, 1", "3, 1, 15", "5, 0, 1", "5, 0, 5", "5, 0, 15" })
	void thirtyInstancesTakeTurnsWithoutLosingTime(int nodes, int dead, int latencyMillis) {
		run(nodes, dead, 30, LockName.of("x"), latencyMillis);
		assertThat(this.refusals).isZero();
		assertThat(this.grants * (2 + latencyMillis)).as("milliseconds of turns").isGreaterThan(SECONDS * 500);
	}

	@ParameterizedTest
	@CsvSource({ "3, 0, 1", "3, 0, 8", "3, 1, 3", "5, 0, 3" })
	void lockWithSeveralKeysKeepsMoving(int nodes, int dead, int latencyMillis) {
		List<Long> grantsSoFar = new ArrayList<>();
		for (int i = 2; i <= SECONDS; i += 2) {
			this.world.schedule((60 + i) * SECOND, () -> grantsSoFar.add(this.grants));
		}
		run(nodes, dead, 10, LockName.of("x", List.of("a", "b")), latencyMillis);
		assertThat(grantsSoFar).hasSize(SECONDS / 2).doesNotHaveDuplicates();
	}

	@Test
	void reservationThatIsHandedOverLeavesTheQueueOfTheThirdNode() {
		ChangingQuorum fleet = new ChangingQuorum(this.world, new NodeChangeHistories(), MILLI);
		ChangingQuorum.Instance instance = fleet.start(fleet.addServers(3), 2, true);
		this.world.runFor(60 * SECOND);
		// Each key can be reserved, but no two nodes have both of them free
		SessionId rival = new SessionId("rival");
		Map<Integer, String> taken = Map.of(0, "sim/x/a", 1, "sim/x/b");
		taken.forEach((node, name) -> fleet.servers.get(node)
			.node()
			.run(List.of(new Operation.Open(rival, 60_000, "rival", "replies"),
					new Operation.Regrant(rival, 1, name, 5, 5)), 1));
		compete(instance, LeaseRequest.of(LockName.of("x", List.of("a", "b"))));
		this.world.runFor(SECOND);
		assertThat(this.grants).isZero();
		taken.forEach(
				(node, name) -> fleet.servers.get(node).node().run(List.of(new Operation.Release(rival, 1, name)), 1));
		this.world.runFor(SECOND);
		assertThat(this.grants).isPositive();
	}

	private void run(int nodes, int dead, int instances, LockName lock, int latencyMillis) {
		ChangingQuorum fleet = new ChangingQuorum(this.world, new NodeChangeHistories(), latencyMillis * MILLI);
		fleet.addServers(nodes);
		for (int i = 0; i < instances; i++) {
			ChangingQuorum.Instance instance = fleet.start(fleet.servers, QuorumSettings.majority(nodes), true);
			instance.process.clock().step(-instance.process.clock().wallOffsetMicros());
		}
		this.world.runFor(60 * SECOND);
		for (ChangingQuorum.Instance instance : fleet.instances) {
			instance.connections.subList(0, dead).forEach(SimulatedConnection::refuse);
			compete(instance, LeaseRequest.of(lock));
			this.world.runFor(this.world.random().nextLong(MILLI / 5));
		}
		this.world.runFor(SECONDS * SECOND);
	}

	private void compete(ChangingQuorum.Instance instance, LeaseRequest request) {
		instance.engine.acquire(request, Duration.ofSeconds(5), (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				this.grants++;
				instance.process.schedule(2 * MILLI, () -> {
					acquired.lease().release();
					compete(instance, request);
				});
			}
			else {
				this.refusals++;
				compete(instance, request);
			}
		});
	}

}
