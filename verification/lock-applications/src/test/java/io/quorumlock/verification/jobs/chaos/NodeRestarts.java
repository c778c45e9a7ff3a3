package io.quorumlock.verification.jobs.chaos;

import java.util.concurrent.Callable;

import io.quorumlock.testkit.Nemesis;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.jobs.chaos.Fault.Kind;

/**
 * Kills a node now and then, and starts it again: never so soon after another one that
 * too few vote.
 */
@RealTime
final class NodeRestarts implements Callable<Void> {

	/** How long a node does not vote after its start. */
	private static final long GUARD = Pod.LEASE_TIME.toMillis();

	private final RedisQuorum quorum;

	private final Nemesis.Dice dice;

	private final Records records;

	NodeRestarts(RedisQuorum quorum, Nemesis.Dice dice, Records records) {
		this.quorum = quorum;
		this.dice = dice;
		this.records = records;
	}

	@Override
	public Void call() throws InterruptedException {
		while (true) {
			for (RedisServer node : this.dice.shuffled(this.quorum.servers())) {
				if (!this.dice.await(10_000, 20_000)) {
					return null;
				}
				long from = System.currentTimeMillis();
				node.kill();
				this.dice.await(100, 5000);
				node.restart();
				this.records
					.addFault(new Fault(Kind.NODE_RESTART, node.uri(), from, System.currentTimeMillis() + GUARD));
			}
		}
	}

}
