package io.quorumlock.spring.schedule.item;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.FencingToken;
import io.quorumlock.LockException;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.repository.RunRepository;
import io.quorumlock.spring.schedule.run.RunDecision;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.DueRun;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Opens a round of a job by saving it, while the caller holds the job's control locks.
 */
record RoundOpener(JobState job, RunDecision decision) {

	/** Completes with the stored rounds, including the new round if one was due. */
	CompletableFuture<JobView> openIfDue(RunRepository repository) {
		FencingToken token = repository.token();
		return repository.read().thenCompose((read) -> {
			JobView view = this.job.sawAsHolder(read, token);
			JobTiming timing = this.job.timing(view);
			DueRun due = this.decision.due(timing);
			// An operator's run continues a round that a pause has stopped, instead of
			// opening another round
			if (due == null || (this.job.pauses().current() != null && view.history().isRunning())) {
				this.decision.decided(timing);
				return CompletableFuture.completedFuture(view);
			}
			this.decision.logIfCatchUp(due, timing);
			Instant now = startOfRound(view, timing.now());
			SavedRun opened = repository.newRun(due.run().dueAt(), now, view);
			RunHistory complete = completeHistory(view);
			JobView changed = (due.isRepeat() ? view : view.with(opened)).with(due.begin(complete, opened));
			// The saved run may be the only trace of the former round, and is about to be
			// overwritten
			CompletableFuture<?> kept = (due.isRepeat() || complete.equals(view.history()))
					? CompletableFuture.completedFuture(null) : repository.save(complete);
			// The round exists as soon as its run is saved. A failure to save the history
			// is ignored, because the next report adds the missing entry
			CompletableFuture<?> saved = due.isRepeat() ? repository.save(changed.history())
					: kept.thenCompose((done) -> repository.save(opened))
						.thenCompose((done) -> repository.save(changed.history()).handle((noted, ex) -> ex));
			// If the store refuses the save, the call counts as refused, so that the next
			// refusal is not logged again
			return saved.whenComplete((done, failure) -> {
				if (failure == null || !(Futures.cause(failure) instanceof LockException)) {
					this.decision.decided(timing);
				}
			}).thenApply((done) -> this.job.sawAsHolder(changed, token));
		});
	}

	/**
	 * Returns the latest round. If the instance that opened it died before it saved the
	 * history, this method reconstructs the missed times that the round catches up,
	 * because only the history records them.
	 */
	@Nullable HistoryEntry latestRound(JobView view) {
		HistoryEntry round = view.latestRound();
		if (round == null || view.latestRun() != null) {
			return round;
		}
		JobView before = JobView.EMPTY;
		if (!view.history().runs().isEmpty()) {
			HistoryEntry former = view.history().runs().get(0);
			before = before
				.with(new SavedRun(former.dueAt(), former.startedAt(), former.startedAt(), null, former.instance()));
		}
		else if (view.succeededAt() != null) {
			// This is not the first round, but the store has lost the earlier ones
			return round;
		}
		Instant missedSince = this.job.timing(before).missedBefore(round.dueAt());
		return (missedSince != null) ? round.standingFor(missedSince) : round;
	}

	/**
	 * Returns the history with the latest round added if it is missing, so that the round
	 * is not lost when the next one is opened.
	 */
	private RunHistory completeHistory(JobView view) {
		HistoryEntry round = latestRound(view);
		return (round != null && view.latestRun() == null) ? view.history().add(round) : view.history();
	}

	/**
	 * Returns the start of a new round. Rounds are ordered by their start, so it lies
	 * after the start of the latest round even if this instance's clock is behind.
	 */
	private static Instant startOfRound(JobView view, Instant now) {
		HistoryEntry latest = view.latestRound();
		Instant earliest = (latest != null) ? latest.startedAt().plusMillis(1) : now;
		return (earliest.isAfter(now) && earliest.isBefore(now.plus(SavedRun.LARGEST_SKEW))) ? earliest : now;
	}

}
