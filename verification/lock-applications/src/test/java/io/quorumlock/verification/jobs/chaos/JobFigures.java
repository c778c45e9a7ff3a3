package io.quorumlock.verification.jobs.chaos;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What became of the ticks of a job, which are the times when it was due. Only runs that
 * have ended count.
 */
final class JobFigures {

	private final Job job;

	private final List<JobRun> runs;

	private final List<JobRun> ended;

	private final List<Fault> faults;

	private final List<String> repeated = new ArrayList<>();

	private final List<String> errors = new ArrayList<>();

	private int ticks;

	private int once;

	private int madeUpFor;

	private int outlived;

	private long longestWait;

	/**
	 * Judges the runs of a job.
	 * @param job the job
	 * @param records its runs, and what happened to pods and nodes
	 * @param from a time before the first tick
	 * @param until a time after the last tick
	 */
	JobFigures(Job job, Records records, long from, long until) {
		this.job = job;
		this.runs = records.runs(job);
		this.ended = this.runs.stream().filter(JobRun::hasEnded).toList();
		this.faults = records.faults();
		for (long tick = (from / job.period() + 1) * job.period(); tick < until; tick += job.period()) {
			judge(tick);
		}
		for (int i = 1; i < this.runs.size(); i++) {
			JobRun run = this.runs.get(i);
			this.runs.subList(0, i)
				.stream()
				.filter((earlier) -> earlier.lastSeenAt() > run.begunAt())
				.forEach((earlier) -> judge(earlier, run));
		}
	}

	private void judge(long tick) {
		this.ticks++;
		List<JobRun> covering = this.ended.stream().filter((run) -> run.standsFor(tick)).toList();
		if (covering.isEmpty()) {
			this.errors.add(Instant.ofEpochMilli(tick) + " was lost");
			return;
		}
		this.longestWait = Math.max(this.longestWait, covering.get(0).begunAt() - tick);
		String several = Instant.ofEpochMilli(tick) + " had " + covering.size() + " runs: " + covering;
		// Only the last of them can have been saved
		boolean hasReasons = covering.stream().limit(covering.size() - 1L).allMatch((run) -> reason(run).isPresent());
		long runsOfTick = covering.stream().filter((run) -> run.dueAt() == tick).count();
		if (!hasReasons) {
			this.errors.add(several + " without a reason");
		}
		else if (runsOfTick == 0) {
			this.madeUpFor++;
		}
		else if (runsOfTick == 1) {
			this.once++;
		}
		else {
			this.repeated.add(several + " due to " + reason(covering.get(0)).orElseThrow());
		}
	}

	/** Judges a run that went on after another one had begun. */
	private void judge(JobRun earlier, JobRun later) {
		if (earlier.heldUntil() <= later.begunAt() && reason(earlier).isPresent()) {
			this.outlived++;
		}
		else {
			this.errors.add(earlier + " and " + later + " overlap");
		}
	}

	private Optional<Fault> reason(JobRun run) {
		return this.faults.stream()
			.filter((fault) -> fault.mayHaveHit(run.pod(), run.begunAt(), run.endedAt()))
			.findFirst();
	}

	int ticks() {
		return this.ticks;
	}

	/** Ticks with several runs, each with its reason. */
	List<String> repeated() {
		return this.repeated;
	}

	/** What must not be: lost ticks, and runs that have no reason to be. */
	List<String> errors() {
		return this.errors;
	}

	@Override
	public String toString() {
		return """
				%s: %d ticks, %d errors, longest wait for a run %d ms
				  %d with one run, %d made up for by a later one, %d with several for a reason
				  %d runs were cut short, %d went on after their lease had ended""".formatted(this.job, this.ticks,
				this.errors.size(), this.longestWait, this.once, this.madeUpFor, this.repeated.size(),
				this.runs.size() - this.ended.size(), this.outlived);
	}

}
