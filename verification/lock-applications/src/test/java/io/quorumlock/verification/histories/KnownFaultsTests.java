package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.List;
import java.util.Set;

import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.Comparison.Figure;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Shows that the histories find faults that are known to be there. */
@RealTime
class KnownFaultsTests {

	@Test
	void findsTwoHoldersWithoutARestartGuard() throws InterruptedException {
		Plan plan = Plan.of(StoreKind.REDIS, "START 0, MEASURE, START 1, MEASURE, CUT_OFF 0, FLUSH, WAIT 12000")
			.withRestartGuard(Duration.ZERO);
		assertThat(Run.sideBySide("no-guard", plan, Run.PRESENT).get(0).violations())
			.anyMatch((violation) -> violation.startsWith(Safety.TWO_HOLDERS));
	}

	@Test
	void findsThatVersion04StarvesInstancesAfterAnEarlyEnd() throws InterruptedException {
		Plan plan = FixedPlans.ONE_OF_THREE_RESTARTS.allowingStarvation();
		assertThat(worse(Run.sideBySide("known-starvation", plan, "0.4", "0.3"))).contains(Figure.EVENNESS);
	}

	@Test
	void findsThatVersion04HoldsBackAnInstanceAfterAKill() throws InterruptedException {
		Plan plan = FixedPlans.LONE_INSTANCE_IS_KILLED;
		List<Run.Outcome> outcomes = Run.sideBySide("known-newcomer", plan, "0.4", "0.3");
		// Version 0.4 holds an instance back only in the 30 seconds after the kill
		assumeTrue(outcomes.get(1).service().withoutLock().toSeconds() < 12, "The instance took too long to start");
		assertThat(worse(outcomes)).contains(Figure.WARM_UP);
	}

	private static Set<Figure> worse(List<Run.Outcome> outcomes) {
		return Comparison.worse(outcomes.get(0).service(), outcomes.get(1).service(), outcomes.get(0).allowance());
	}

}
