package io.quorumlock.spring.schedule.stored;

import java.util.List;

import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;

/** Decides whether a job is failing, so that the console and the meters agree. */
public final class JobFailureRule {

	private JobFailureRule() {
	}

	/**
	 * Returns the runs that failed or were cut short since the last run that ended
	 * normally. A single run that was cut short does not count while the job is running
	 * again, because that is normal during a deployment.
	 * @param runs the history of a job, the latest run first
	 * @return the failed runs, the latest first
	 */
	public static List<HistoryEntry> of(List<HistoryEntry> runs) {
		List<HistoryEntry> failures = runs.stream()
			.filter((run) -> run.outcome() != Outcome.RUNNING && run.outcome() != Outcome.SKIPPED)
			.takeWhile((run) -> run.outcome() == Outcome.FAILED || run.outcome() == Outcome.CUT_SHORT)
			.toList();
		boolean isTakenOver = failures.size() == 1 && failures.get(0).outcome() == Outcome.CUT_SHORT
				&& runs.get(0).outcome() == Outcome.RUNNING;
		return isTakenOver ? List.of() : failures;
	}

}
