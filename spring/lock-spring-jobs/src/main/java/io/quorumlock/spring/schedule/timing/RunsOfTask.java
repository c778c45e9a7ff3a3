package io.quorumlock.spring.schedule.timing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

/**
 * Picks the runs of one task from the runs of a method that several tasks call. The tasks
 * may do different work, so the run of one must not cover a time of another.
 *
 * @param cron the schedule of the task, or {@code null} if it has a trigger of its own,
 * whose earlier times cannot be computed
 */
public record RunsOfTask(Schedule.@Nullable Cron cron) {

	/** Returns a view with only those runs that may cover a time of the task. */
	JobView in(JobView view, Instant time) {
		List<HistoryEntry> all = view.history().runs();
		SavedRun.Last last = view.last();
		if (!view.history().reachesBackTo(time)) {
			// An instance that has begun so many later runs was also called for this time
			return view;
		}
		List<HistoryEntry> own = all.stream().filter((run) -> includes(run.dueAt(), time)).toList();
		if (last != null && !includes(last.run().dueAt(), time)) {
			last = lastOf(own, last);
		}
		return new JobView(last, new RunHistory(own, view.history().isOfNewerVersion()), view.newerFormat());
	}

	private boolean includes(Instant due, Instant time) {
		return due.equals(time) || (this.cron != null && due.equals(this.cron.first(due.minusMillis(1))));
	}

	private static SavedRun.@Nullable Last lastOf(List<HistoryEntry> own, SavedRun.Last ofAll) {
		for (HistoryEntry run : own) {
			Duration duration = run.duration();
			if (duration != null && run.outcome() != HistoryEntry.Outcome.CUT_SHORT) {
				Instant end = run.startedAt().plus(duration);
				return new SavedRun.Last(new SavedRun(run.dueAt(), run.startedAt(), end, null, run.instance()),
						ofAll.age().plus(Duration.between(end, ofAll.run().endedAt())));
			}
		}
		return null;
	}

}
