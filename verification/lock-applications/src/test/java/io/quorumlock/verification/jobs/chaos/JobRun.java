package io.quorumlock.verification.jobs.chaos;

/**
 * A run of a job, as far as its pod has reported it. Times are those of the machine's
 * clock, in milliseconds.
 *
 * @param job the job
 * @param pod the pod
 * @param firstTick the first tick that the run stands for
 * @param dueAt the last tick that the run stands for
 * @param begunAt when the method was called
 * @param heldUntil when the lease was surely held for the last time, zero for never
 * @param endedAt when the method ended, zero if it did not
 */
record JobRun(Job job, String pod, long firstTick, long dueAt, long begunAt, long heldUntil, long endedAt) {

	private static final String PREFIX = "run ";

	static boolean isReport(String line) {
		return line.startsWith(PREFIX);
	}

	static JobRun parse(String report) {
		String[] parts = report.substring(PREFIX.length()).split(" ", -1);
		return new JobRun(Job.valueOf(parts[0]), parts[1], Long.parseLong(parts[2]), Long.parseLong(parts[3]),
				Long.parseLong(parts[4]), Long.parseLong(parts[5]), Long.parseLong(parts[6]));
	}

	String report() {
		return PREFIX + this.job + " " + this.pod + " " + this.firstTick + " " + this.dueAt + " " + this.begunAt + " "
				+ this.heldUntil + " " + this.endedAt;
	}

	/** The same for all reports of a run. */
	String id() {
		return this.job + " " + this.pod + " " + this.begunAt;
	}

	JobRun heldAt(long time) {
		return new JobRun(this.job, this.pod, this.firstTick, this.dueAt, this.begunAt, time, this.endedAt);
	}

	JobRun endedAt(long time) {
		return new JobRun(this.job, this.pod, this.firstTick, this.dueAt, this.begunAt, this.heldUntil, time);
	}

	boolean standsFor(long tick) {
		return this.firstTick <= tick && tick <= this.dueAt;
	}

	long lastSeenAt() {
		return Math.max(this.heldUntil, this.endedAt);
	}

	boolean hasEnded() {
		return this.endedAt > 0;
	}

}
