package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.quorumlock.spring.schedule.stored.SavedRun;

/**
 * The rule that a store which loses only its locks forgets no saved run (I12), whether or
 * not an instance outlives the loss. {@link PauseRules} demands the same of a pause,
 * because such a loss excuses nothing there.
 */
record MemoryRules(JobKind job, List<Execution> work, Chronicle chronicle) {

	/** Allows for a tick that comes before its time. */
	private static final Duration TOLERANCE = Duration.ofMillis(1160);

	void check() {
		for (Instant loss : this.chronicle.lossesOfLocks) {
			this.work.stream()
				.filter((run) -> isSavedBefore(run, loss))
				.reduce((first, second) -> second)
				.ifPresent((run) -> requireRemembered(run, loss));
		}
	}

	private boolean isSavedBefore(Execution run, Instant time) {
		return run.what().equals(this.job.job()) && run.endedAt().isBefore(time) && !this.chronicle.isCutShort(run)
				&& this.chronicle.hadPeace(run.instance(), run.endedAt(), time, Chronicle.TIME_TO_SAVE);
	}

	private void requireRemembered(Execution run, Instant loss) {
		Instant earliest = run.dueAt().minus(TOLERANCE).minus(this.chronicle.skew.multipliedBy(2));
		this.chronicle.sightings(this.job)
			.filter((sighting) -> sighting.askedAt().isAfter(loss) && this.chronicle.isFresh(sighting))
			// jobs.adoc#data-loss: "If the state is lost"
			.filter((sighting) -> !this.chronicle.hasCrashed(earliest, sighting.at()))
			.forEach((sighting) -> {
				SavedRun last = sighting.status().last();
				Violation.unless(last != null && !last.dueAt().isBefore(earliest), sighting.at(),
						"Forgotten: %s shows %s as the last run, after %s", sighting.instance(), last, run);
			});
	}

}
