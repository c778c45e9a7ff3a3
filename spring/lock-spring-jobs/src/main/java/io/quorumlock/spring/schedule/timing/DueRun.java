package io.quorumlock.spring.schedule.timing;

import java.time.Duration;
import java.time.Instant;

import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

/**
 * A run that {@link JobTiming} has found due, and that is about to begin.
 *
 * @param isRepeat whether the run repeats a scheduled time that has had its run already.
 * A repeat is not saved as the last run, so it does not move the next scheduled time
 * @param skipped the first scheduled time that was missed and is not caught up, or
 * {@code null} if there is none
 */
public record DueRun(ScheduledRun run, boolean isRepeat, @Nullable Instant skipped) {

	/**
	 * Returns the history with this run as its latest entry, preceded by an entry for the
	 * skipped times if there are any.
	 */
	public RunHistory begin(RunHistory history, SavedRun started) {
		RunHistory before = (this.skipped == null) ? history : history.add(new HistoryEntry(this.skipped,
				started.startedAt(), started.instance(), Duration.ZERO, HistoryEntry.Outcome.SKIPPED, null));
		return before.add(HistoryEntry.begun(started, this.run.missedSince().orElse(null)));
	}

}
