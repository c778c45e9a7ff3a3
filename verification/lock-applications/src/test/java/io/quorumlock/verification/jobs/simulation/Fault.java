package io.quorumlock.verification.jobs.simulation;

/** What the {@link Nemesis} can do. */
enum Fault {

	/** Kills an instance, and starts another. */
	KILL(0.5),

	/** Shuts an instance down, and starts another. */
	RESTART(0.4),

	/** Kills all instances, and starts others only after some scheduled times. */
	ALL_DOWN(0.2),

	STALL(0.5),

	/** Ends the connections of one instance. */
	CUT_OFF(0.4),

	/** Ends the connections of all instances. */
	OUTAGE(1),

	/** Lets the store answer late. */
	HANG(0.3),

	/** Stops one node of the store. */
	NODE(0.3),

	/** Restarts the store without its data. */
	CRASH(0.25),

	/** Pauses a job, or resumes it. */
	PAUSE(0.6),

	/** Asks for a run as an operator. */
	RUN(0.4),

	/** Rolls out other schedules, or disables the cron expressions. */
	RESCHEDULE(0.3),

	/** Rolls out the same jobs in classes with other names. */
	RENAME(0.25),

	/**
	 * Gives other schedules to the running instances, one after the other, as a refresh
	 * of their configuration does.
	 */
	REFRESH(0.35),

	/** Restarts the store without its locks, but with its saved values. */
	FAILOVER(0.25),

	/**
	 * Kills all instances while the store loses its locks, but keeps its saved values.
	 */
	BLACKOUT(0.2),

	/**
	 * Kills all instances, and starts others in which both the classes and the schedules
	 * have changed.
	 */
	REWRITE(0.25),

	/** Rolls out other schedules, even while the previous ones are being rolled out. */
	HASTE(0.15),

	/** Restarts one node of a quorum without its data. */
	EMPTY_NODE(0.6),

	/** Lets the clocks of all instances differ by seconds, and replaces an instance. */
	SKEW(0.2);

	/** The share of the histories in which the fault occurs. */
	final double share;

	Fault(double share) {
		this.share = share;
	}

}
