package io.quorumlock.verification.histories;

import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

/** Seeded histories on MongoDB and etcd. */
@RealTime
@OpenEnded
class RecordHistoryTests {

	@Test
	@Installed("mongod")
	void historiesOnMongoDbAreSafeAndServeNoWorseThanTheLastRelease() throws InterruptedException {
		Search.run(6, StoreKind.MONGODB);
	}

	@Test
	@Installed("etcd")
	void historiesOnEtcdAreSafeAndServeNoWorseThanTheLastRelease() throws InterruptedException {
		Search.run(6, StoreKind.ETCD);
	}

}
