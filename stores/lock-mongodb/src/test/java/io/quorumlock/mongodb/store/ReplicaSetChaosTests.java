package io.quorumlock.mongodb.store;

import java.time.Duration;

import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.records.testing.SharedNumber;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Three instances add to one number, while a replica set of three elects primaries. */
@RealTime
@Installed("mongod")
class ReplicaSetChaosTests {

	/** A request that times out on a slow machine is only one more fault. */
	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private static MongoReplicaSet replicaSet;

	@BeforeAll
	static void start() {
		replicaSet = MongoReplicaSet.start(3, Duration.ofSeconds(2));
	}

	@AfterAll
	static void stop() {
		if (replicaSet != null) {
			replicaSet.close();
		}
	}

	@Test
	void electionsLoseNoLockAndNoUpdate() throws InterruptedException {
		try (SharedNumber number = new SharedNumber((settings) -> RecordLockManagerFactory.connect("mongodb",
				Stores.of(Stores.settings(replicaSet.uri()), "chaos", TIMEOUT), settings,
				RecordNodeSettings.defaults()))) {
			number.awaitProgress();
			replicaSet.stepDown();
			number.awaitProgress();

			MongoServer frozen = replicaSet.primary();
			frozen.pause();
			number.awaitProgress();
			frozen.resume();
			number.awaitProgress();

			MongoServer killed = replicaSet.primary();
			killed.crash();
			number.awaitProgress();
			killed.restart();
			replicaSet.awaitAllMembers();
			number.verify();
		}
	}

	@Test
	void secondaryAloneIsRefused() {
		// A member that may not stand for election stays a secondary
		MongoServer primary = replicaSet.primary();
		MongoServer secondary = replicaSet.members().get((replicaSet.members().indexOf(primary) + 1) % 3);
		secondary.admin("{replSetFreeze: 3600}");
		try (MongoRecords store = Stores.of(secondary.uri(), "chaos")) {
			assertThatExceptionOfType(RecordStoreException.class).isThrownBy(store::open)
				.satisfies((failure) -> assertThat(failure.problem().kind()).isEqualTo(Kind.REPLICA));
		}
		finally {
			secondary.admin("{replSetFreeze: 0}");
		}
	}

}
