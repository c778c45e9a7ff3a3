package io.quorumlock.spring.service;

/** Histories with the default times that several tests use. */
final class FixedPlans {

	/** The first steps of a history, after which three instances have taken a roll. */
	static final String THREE_INSTANCES = "START 0, START 1, START 2, MEASURE, WAIT 4000, ";

	static final Plan ONE_OF_THREE_RESTARTS = Plan.of(StoreKind.THREE_REDIS,
			"START 0, START 1, START 2, START 3, MEASURE, WAIT 3000, LOSE_DATA 0, HEAL, "
					+ "WAIT 3000, MEASURE, WAIT 20000");

	static final Plan LONE_INSTANCE_IS_KILLED = Plan.of(StoreKind.REDIS,
			"START 0, MEASURE, WAIT 2000, KILL 0, START 0, WAIT 25000");

	static final Plan ONE_OF_TWO_IS_REPLACED = Plan.of(StoreKind.REDIS,
			"START 0, MEASURE, START 1, MEASURE, WAIT 2000, KILL 1, START 1, WAIT 25000");

	private FixedPlans() {
	}

}
