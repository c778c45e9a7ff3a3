package io.quorumlock.verification.histories;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fixed histories for what the roll call promises. Each runs beside a release that serves
 * it well, so that the bounds grow with the load of the machine.
 */
@RealTime
class PromisedServiceTests {

	@Test
	void nobodyStarvesAfterOneOfThreeServersIsRestarted() throws InterruptedException {
		Judge.requireNoWorseWithoutAllowance("one-of-three", FixedPlans.ONE_OF_THREE_RESTARTS, "0.3");
	}

	@Test
	void loneInstanceHasFullLeasesAndARoleAtOnceAfterAKill() throws InterruptedException {
		requireAnOrdinaryStart("lone-restart", FixedPlans.LONE_INSTANCE_IS_KILLED);
	}

	@Test
	void replacementBesideASurvivorHasFullLeasesAndARoleAtOnce() throws InterruptedException {
		requireAnOrdinaryStart("replacement", FixedPlans.ONE_OF_TWO_IS_REPLACED);
	}

	private static void requireAnOrdinaryStart(String title, Plan plan) throws InterruptedException {
		Judge.requireNoWorse(title, plan, Run.PRESENT, "0.3");
	}

	@ParameterizedTest
	@CsvSource({ "REDIS, LOSE_DATA", "REDIS, FLUSH", "SENTINEL, FAILOVER", "POSTGRESQL, CRASH",
			"POSTGRESQL, FAILOVER" })
	void locksAreBackSoonAfterALoss(StoreKind store, Action loss) throws InterruptedException {
		Plan plan = Plan.of(store, FixedPlans.THREE_INSTANCES + loss + ", HEAL, WAIT 15000");
		Judge.requireNoWorseWithoutAllowance("loss-" + store + "-" + loss, plan, "1.0-rc3");
	}

	@Test
	void instanceThatShutsDownDuringTheRollCallDoesNotDelayIt() throws InterruptedException {
		Plan plan = Plan.of(StoreKind.REDIS, FixedPlans.THREE_INSTANCES + "FLUSH, WAIT 1000, STOP 2, WAIT 20000");
		requireNoQuarantine(plan, Judge.requireSafe("stop-in-roll-call", plan, Run.PRESENT));
	}

	@ParameterizedTest
	@CsvSource({ "REDIS, 0.4", "REDIS, 0.5", "REDIS, 1.0-rc1", "POSTGRESQL, 0.4", "POSTGRESQL, 0.5",
			"POSTGRESQL, 1.0-rc1", "REDIS, 1.0-rc2", "POSTGRESQL, 1.0-rc2", "REDIS, 1.0-rc3", "POSTGRESQL, 1.0-rc3" })
	void rollingUpdateCausesNoQuarantine(StoreKind store, String release) throws InterruptedException {
		// The even seats have the earlier version
		Plan plan = Plan.of(store, "START 0, START 2, MEASURE, WAIT 3000, START 1, WAIT 2000, STOP 0, "
				+ "START 3, WAIT 2000, STOP 2, WAIT 20000");
		requireNoQuarantine(plan, Judge.requireSafe("update-" + store, plan, release + "+" + Run.PRESENT));
	}

	/** No release serves these histories well, so the guard is the yardstick. */
	private static void requireNoQuarantine(Plan plan, Service service) {
		assertThat(service.withoutLock()).as("the time without a lock").isLessThan(plan.restartGuard().dividedBy(2));
	}

}
