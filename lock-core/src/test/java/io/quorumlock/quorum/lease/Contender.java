package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;

import static org.assertj.core.api.Assertions.assertThat;

/** An instance of a simulated cluster that asks for locks without waiting. */
record Contender(Cluster cluster, LockEngine engine) {

	static Contender joining(Cluster cluster) {
		return new Contender(cluster, cluster.client().manager().engine());
	}

	/** Creates an instance that reaches the first node through a test's own object. */
	static Contender withFirstNode(Cluster cluster, Client client, LeaseNode first) {
		List<LeaseNode> nodes = new ArrayList<>(client.connections());
		nodes.set(0, first);
		return new Contender(cluster, new EngineAssembly(nodes, client.manager().engine().settings(),
				client.process().clock(), client.process(), client.process(), client.process())
			.engine());
	}

	AcquireResult ask(String name) {
		List<AcquireResult> results = new ArrayList<>();
		this.engine.acquire(LeaseRequest.of(name), Duration.ZERO, results::add);
		while (results.isEmpty()) {
			this.cluster.pass(Duration.ofMillis(10));
		}
		return results.getFirst();
	}

	CallerLease hold(String name) {
		AcquireResult result = ask(name);
		assertThat(result).isInstanceOf(AcquireResult.Acquired.class);
		this.cluster.pass(Duration.ofMillis(50));
		return ((AcquireResult.Acquired) result).lease();
	}

}
