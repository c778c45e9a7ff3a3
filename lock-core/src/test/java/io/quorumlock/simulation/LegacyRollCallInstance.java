package io.quorumlock.simulation;

import java.util.List;
import java.util.SplittableRandom;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.Operation;
import io.quorumlock.node.ProtocolFlag;

/**
 * Imitates an idle instance of version 0.4, which ends a quarantine early with a list
 * that has nobody but itself. It is often silent for a while, as if it were cut off.
 */
final class LegacyRollCallInstance {

	private static final long MILLI = 1_000_000;

	private static final long SHORT_MICROS = 310_000;

	private final World world;

	private final SimulatedHost host;

	private final SplittableRandom random;

	/** Until when the list is good, in the time of the world. */
	private long goodUntil;

	private long incarnation;

	private long heardOfIncarnationAt;

	private boolean isStopped;

	LegacyRollCallInstance(World world, SimulatedHost host) {
		this.world = world;
		this.host = host;
		this.random = world.random().split();
		heartbeat();
		sendHeartbeatAgain();
	}

	boolean hasGoodList() {
		return this.goodUntil > this.world.now() && !this.isStopped;
	}

	void stop() {
		this.isStopped = true;
	}

	private void sendHeartbeatAgain() {
		this.world.schedule(this.random.nextLong(((this.random.nextInt(8) == 0) ? 4000 : 300) * MILLI), () -> {
			if (!this.isStopped) {
				this.host.receive(this::heartbeat);
				sendHeartbeatAgain();
			}
		});
	}

	private void heartbeat() {
		if (this.isStopped) {
			return;
		}
		SimulatedNode node = this.host.node();
		node.calledBy(Participation.VERSION_0_4);
		node.run(List.of(new Operation.QueryStatus(Plan.LEASE.toMillis())), 1);
		Incarnation present = node.incarnation();
		if (present.startedAt() != this.incarnation) {
			this.incarnation = present.startedAt();
			this.heardOfIncarnationAt = this.world.now();
		}
		if (node.votes()) {
			boolean isComplete = present.protocolFlag().isLegacy() && !node.hasStrangersToVersion04();
			this.goodUntil = isComplete ? this.world.now() + Plan.LEASE.toNanos() / 100 * 98 : 0;
		}
		else if (present.protocolFlag() == ProtocolFlag.LEGACY_SET && this.goodUntil > this.heardOfIncarnationAt
				&& this.world.now() - this.heardOfIncarnationAt >= SHORT_MICROS * 1000) {
			this.world.note(() -> "version 0.4 ends the quarantine early");
			node.flag(ProtocolFlag.LEGACY_ENDED_EARLY);
			node.settle();
		}
	}

}
