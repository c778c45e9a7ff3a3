package io.quorumlock.simulation;

import java.util.List;
import java.util.function.BiConsumer;

import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.WitnessNode;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.SyncableNode;

/** A connection to a {@link SimulatedRedisNode}. */
class SimulatedRedisConnection extends SimulatedConnection implements SyncableNode, WitnessNode {

	private final SimulatedHost host;

	private final String identity;

	private RedisProcess process;

	SimulatedRedisConnection(String name, World world, SimulatedProcess client, SimulatedHost host, Weather weather) {
		super(name, world, client, host, weather);
		this.host = host;
		this.identity = name;
		this.process = new RedisProcess(name, this.host.run());
		checkVotes();
	}

	@Override
	public void onConnected(Runnable listener) {
		super.onConnected(() -> {
			this.process = new RedisProcess(this.identity, this.host.run());
			listener.run();
		});
	}

	@Override
	public RedisProcess process() {
		return connected() ? this.process : null;
	}

	@Override
	public void lookUpAgain() {
		// The address never moves
	}

	@Override
	public boolean isLeftBehind() {
		return false;
	}

	@Override
	public void leaveOnlyIf(Departure condition) {
	}

	@Override
	public void watchNodeSets(BiConsumer<PeerNodeSet, List<PeerNodeSet>> listener) {
		// All instances have the same nodes
	}

}
