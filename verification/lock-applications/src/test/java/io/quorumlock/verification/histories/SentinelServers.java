package io.quorumlock.verification.histories;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;

/**
 * A Redis primary and its replica, which a Sentinel promotes when the primary is killed.
 */
final class SentinelServers implements Servers {

	private final RedisSentinel sentinel;

	private RedisServer primary = RedisServer.start();

	private RedisServer replica;

	SentinelServers() {
		this.primary.letVoteWithRollCall();
		this.replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(this.primary.port()));
		this.sentinel = RedisSentinel.watch("shop", this.primary);
	}

	@Override
	public String addresses() {
		return "redis-sentinel://" + this.sentinel.address() + "#shop";
	}

	@Override
	public Runnable strike(Action fault, int choice) {
		if (fault != Action.FAILOVER) {
			return RedisServers.strike(fault, this.primary);
		}
		RedisServer former = this.primary;
		Await.until("the replica is connected", () -> this.replica.reports("master_link_status", "up"));
		this.sentinel.awaitMaster(former);
		former.kill();
		this.sentinel.replaceDeadMasterBy(this.replica);
		this.primary = this.replica;
		this.replica = former;
		return () -> {
			former.restart();
			former.execute("REPLICAOF 127.0.0.1 " + this.primary.port());
		};
	}

	@Override
	public void close() {
		this.sentinel.close();
		this.primary.close();
		this.replica.close();
	}

}
