package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.job.RunScope;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.method.call.ForwardingLease;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;

/**
 * The lease of a scheduled method that runs. Before it is released, the run is saved for
 * the other instances. If that fails, the lease is released all the same, and another
 * instance may repeat the run.
 */
public final class ScheduledLease extends ForwardingLease implements RunScope.Carrier {

	private static final Logger logger = LoggerFactory.getLogger(ScheduledLease.class);

	private final JobState job;

	private final ScheduledRuns runs;

	private final Run started;

	private final Checkpoint checkpoint;

	private final AtomicBoolean ended = new AtomicBoolean();

	private final ScheduledRun run;

	private volatile PastRun.Outcome outcome = PastRun.Outcome.SUCCEEDED;

	private volatile @Nullable String error;

	private @Nullable RunScope scope;

	/** Begins the run, and adds it to the history. */
	ScheduledLease(Lease lease, JobState job, ScheduledRuns runs, ScheduledRun run) {
		super(lease);
		this.job = job;
		this.runs = runs;
		this.run = run;
		this.checkpoint = lease.checkpoint(job.job().name());
		Instant now = runs.now();
		RunHistory history = job.knowsHistoryUnder(lease.fencingToken()) ? job.history()
				: RunHistory.of(lease.checkpoint(RunHistory.key(job.job())).read());
		Run.Last last = job.last(runs.nanos());
		Instant succeededAt = (last != null) ? last.run().succeededAt() : null;
		this.started = new Run(run.dueAt(), now, now,
				job.hasItems() ? history.succeededAt().orElse(succeededAt) : succeededAt, runs.instance());
		// Rounds of items may overlap. Any other run has ended, or this one had no lease
		job.save((job.hasItems() ? history : history.end(null, PastRun.Outcome.CUT_SHORT, null)).begin(this.started),
				lease);
		if (job.hasItems()) {
			this.outcome = PastRun.Outcome.RUNNING;
		}
	}

	@Override
	public ScheduledRun run() {
		return this.run;
	}

	/**
	 * For a method that other code runs on this thread, which then closes the lease
	 * without telling how it went.
	 */
	public Lease unobserved() {
		this.outcome = PastRun.Outcome.ENDED;
		this.scope = new RunScope(this.run);
		return this;
	}

	@Override
	public void failed(Throwable failure) {
		this.error = PastRun.describe(failure);
		this.outcome = this.runs.isEnding() ? PastRun.Outcome.CUT_SHORT : PastRun.Outcome.FAILED;
	}

	@Override
	public CompletionStage<Void> release() {
		if (!this.ended.compareAndSet(false, true)) {
			return super.release();
		}
		CompletionStage<Void> saved = save();
		if (isOfLeader()) {
			end(this.job, this.runs);
			return super.release();
		}
		return saved.thenCompose((done) -> {
			end(this.job, this.runs);
			return super.release();
		});
	}

	@Override
	public void close() {
		if (this.scope != null) {
			this.scope.close();
			this.scope = null;
		}
		release().toCompletableFuture().join();
	}

	/**
	 * Saves the run if possible: the stage never completes exceptionally. A run that the
	 * end of the application cut short is left to another instance.
	 */
	private CompletionStage<Void> save() {
		if (this.outcome != PastRun.Outcome.RUNNING) {
			CompletionStage<Void> noted = this.job
				.save(this.job.history().end(this.runs.now(), this.outcome, this.error), this);
			if (this.outcome == PastRun.Outcome.CUT_SHORT) {
				return noted;
			}
		}
		Run last = endedRun();
		return last.save(this.checkpoint, Run.RETENTION, () -> this.job.isLast(last)).handle((done, failure) -> {
			saved(failure);
			return null;
		});
	}

	/** The leader remains the leader after a run, so nobody waits for the nodes. */
	private boolean isOfLeader() {
		return this.job.role() != null;
	}

	/** Releases the lease of a call that did not run the method. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void abandon() {
		if (this.ended.compareAndSet(false, true)) {
			end(this.job, this.runs);
		}
		super.release();
	}

	private Run endedRun() {
		Instant now = this.runs.now();
		Run run = new Run(this.started.dueAt(), this.started.startedAt(), now,
				(this.outcome == PastRun.Outcome.SUCCEEDED) ? now : this.started.succeededAt(),
				this.started.instance());
		this.job.saw(new Run.Last(run, Duration.ZERO), fencingToken(), this.runs.nanos());
		return run;
	}

	private void saved(@Nullable Throwable failure) {
		if (this.job.fails(failure != null) && failure != null) {
			logger.atWarn()
				.addKeyValue("job", this.job.job().name())
				.log("Scheduled method {} has run, but that could not be saved, so another instance may repeat it: {}",
						this.job.job().name(), NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
		}
	}

	/** Ends a call, and calls the method again if that was wanted meanwhile. */
	static void end(JobState job, ScheduledRuns runs) {
		Trigger again = job.end();
		if (again != null) {
			runs.call(job, again);
		}
	}

}
