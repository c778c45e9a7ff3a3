package io.quorumlock.verification.histories;

import java.time.Duration;

import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;

/** A MongoDB replica set of three, whose primary suffers the faults. */
final class MongoServers implements Servers {

	private final MongoReplicaSet replicaSet = MongoReplicaSet.start(3, Duration.ofSeconds(2));

	@Override
	public String addresses() {
		return this.replicaSet.uri();
	}

	@Override
	public Runnable strike(Action fault, int choice) {
		MongoServer primary = this.replicaSet.primary();
		switch (fault) {
			case FREEZE -> {
				primary.pause();
				return primary::resume;
			}
			case CRASH -> {
				primary.crash();
				return () -> {
					primary.restart();
					this.replicaSet.awaitAllMembers();
				};
			}
			case FAILOVER -> {
				this.replicaSet.stepDown();
				return this.replicaSet::awaitAllMembers;
			}
			default -> throw new IllegalArgumentException("MongoDB has no fault " + fault);
		}
	}

	@Override
	public void close() {
		this.replicaSet.close();
	}

}
