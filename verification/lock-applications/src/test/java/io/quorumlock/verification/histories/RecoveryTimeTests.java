package io.quorumlock.verification.histories;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Instances with the default settings stay safe after their store has lost data, also
 * beside the releases. The times without a lock are only printed, because they depend on
 * the machine. The results page quotes them.
 */
@RealTime
class RecoveryTimeTests {

	private static final String QUICK = ", HEAL, COUNT, WAIT 10000";

	private static final String WHOLE_GUARD = ", HEAL, COUNT, WAIT 38000";

	@ParameterizedTest
	@CsvSource({ "REDIS, CRASH", "REDIS, LOSE_DATA", "REDIS, FLUSH", "SENTINEL, FAILOVER", "POSTGRESQL, CRASH",
			"POSTGRESQL, FAILOVER" })
	void storeLosesData(StoreKind store, Action loss) throws InterruptedException {
		requireSafe(store, loss.name(), Run.PRESENT, FixedPlans.THREE_INSTANCES + loss + QUICK);
	}

	@Test
	void threeRedisServersAreRestartedOneAfterTheOther() throws InterruptedException {
		requireSafe(StoreKind.THREE_REDIS, "in-turn", Run.PRESENT, FixedPlans.THREE_INSTANCES
				+ "LOSE_DATA 0, HEAL, WAIT 10000, LOSE_DATA 1, HEAL, WAIT 10000, LOSE_DATA 2, HEAL, WAIT 10000");
	}

	@Test
	void instanceHasJustBeenKilled() throws InterruptedException {
		requireSafe(StoreKind.REDIS, "after-a-kill", Run.PRESENT,
				"START 3, " + FixedPlans.THREE_INSTANCES + "KILL 3, LOSE_DATA" + WHOLE_GUARD);
	}

	@Test
	void instanceIsAlone() throws InterruptedException {
		requireSafe(StoreKind.REDIS, "alone", Run.PRESENT, "START 0, MEASURE, WAIT 4000, LOSE_DATA" + WHOLE_GUARD);
	}

	@Test
	void allInstancesAreKilledBeforeAnotherStarts() throws InterruptedException {
		requireSafe(StoreKind.REDIS, "all-killed", Run.PRESENT,
				FixedPlans.THREE_INSTANCES + "KILL 0, KILL 1, KILL 2, START 0, WAIT 38000");
	}

	@ParameterizedTest
	@CsvSource({ "REDIS, 0.2", "REDIS, 0.3", "REDIS, 0.4", "POSTGRESQL, 0.2", "POSTGRESQL, 0.3", "POSTGRESQL, 0.4" })
	void olderInstanceRunsBeside(StoreKind store, String release) throws InterruptedException {
		requireSafe(store, "beside", String.join("+", release, Run.PRESENT, Run.PRESENT),
				"START 0, MEASURE, START 1, START 2, MEASURE, WAIT 4000, CRASH" + WHOLE_GUARD);
	}

	/** The versions from 0.5 on answer the same roll call, and have the same flag. */
	@ParameterizedTest
	@CsvSource({ "REDIS, 0.5", "REDIS, 1.0-rc1", "POSTGRESQL, 0.5", "POSTGRESQL, 1.0-rc1", "REDIS, 1.0-rc2",
			"POSTGRESQL, 1.0-rc2", "REDIS, 1.0-rc3", "POSTGRESQL, 1.0-rc3" })
	void instanceWithTheSameRollCallRunsBeside(StoreKind store, String release) throws InterruptedException {
		requireSafe(store, "beside", String.join("+", release, Run.PRESENT, Run.PRESENT),
				FixedPlans.THREE_INSTANCES + "CRASH" + QUICK);
	}

	/** The older instance joins just after a roll call, while tokens are ahead. */
	@ParameterizedTest
	@CsvSource({ "REDIS, 0.2", "REDIS, 0.3", "REDIS, 0.4", "POSTGRESQL, 0.2", "POSTGRESQL, 0.3", "POSTGRESQL, 0.4" })
	void olderInstanceJoinsAFlaggedStore(StoreKind store, String release) throws InterruptedException {
		requireSafe(store, "sealed", String.join("+", Run.PRESENT, Run.PRESENT, Run.PRESENT, release),
				FixedPlans.THREE_INSTANCES + "CRASH, HEAL, MEASURE, START 3, WAIT 38000");
	}

	private static void requireSafe(StoreKind store, String event, String versions, String steps)
			throws InterruptedException {
		Judge.requireSafe("recovery-" + store + "-" + event, Plan.of(store, steps), versions);
	}

}
