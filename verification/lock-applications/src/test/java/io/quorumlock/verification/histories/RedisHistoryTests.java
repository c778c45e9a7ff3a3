package io.quorumlock.verification.histories;

import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

/** Seeded histories on Redis, or on the stores that {@code -Dstores} names. */
@RealTime
@OpenEnded
class RedisHistoryTests {

	@Test
	void historiesAreSafeAndServeNoWorseThanTheLastRelease() throws InterruptedException {
		Search.run(22, StoreKind.REDIS, StoreKind.THREE_REDIS, StoreKind.SENTINEL, StoreKind.FIVE_REDIS);
	}

}
