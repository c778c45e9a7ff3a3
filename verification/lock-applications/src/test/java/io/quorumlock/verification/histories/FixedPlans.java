package io.quorumlock.verification.histories;

import java.time.Duration;

/** Histories that several tests use. */
final class FixedPlans {

	/** The first steps of a history, after which three instances have taken a view. */
	static final String THREE_INSTANCES = "START 0, START 1, START 2, MEASURE, WAIT 4000, ";

	/** The long guard keeps the token floor ahead for as long as a slow machine needs. */
	static final Plan ONE_OF_THREE_RESTARTS = Plan
		.of(StoreKind.THREE_REDIS,
				"START 0, START 1, START 2, START 3, MEASURE, WAIT 3000, LOSE_DATA 0, HEAL, "
						+ "WAIT 3000, MEASURE, GRANTS 160")
		.withRestartGuard(Duration.ofMinutes(10));

	static final Plan LONE_INSTANCE_IS_KILLED = Plan.of(StoreKind.REDIS,
			"START 0, MEASURE, WAIT 2000, KILL 0, START 0, WAIT 25000");

	static final Plan ONE_OF_TWO_IS_REPLACED = Plan.of(StoreKind.REDIS,
			"START 0, MEASURE, START 1, MEASURE, WAIT 2000, KILL 1, START 1, WAIT 25000");

	private FixedPlans() {
	}

}
