package io.quorumlock.spring.schedule.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.internal.EngineLease;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.spring.method.call.ForwardingLease;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobHelperThreads;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.polling.PollEvent;
import io.quorumlock.spring.schedule.repository.RepeatedSave;
import io.quorumlock.spring.schedule.repository.RunRepository;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.DueRun;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.core.NestedExceptionUtils;

/**
 * The lease under which a scheduled run executes. It records the start of the run in the
 * history, and saves its end before the underlying lease is released.
 * <p>
 * That order is what keeps the next holder from repeating the run. If the store does not
 * answer, the method's thread goes on after the first attempt to save, and the lease is
 * kept until the run is saved or the lease is lost. A run that was cut short is only
 * recorded in the history, and is not saved as the last run, so that it stays due.
 */
public final class ScheduledLease extends ForwardingLease implements RunScope.Carrier {

	private static final Logger logger = Loggers.get(ScheduledLease.class);

	private final Lease lease;

	private final JobPoller poller;

	private final TimeSource time;

	private final ApplicationState application;

	private final RunRepository repository;

	private final DueRun due;

	private final SavedRun started;

	private final AtomicBoolean ending = new AtomicBoolean();

	/** Completes when the next call of the job may begin. */
	private final CompletableFuture<Void> ended = new CompletableFuture<>();

	private volatile HistoryEntry.Outcome outcome = HistoryEntry.Outcome.SUCCEEDED;

	private volatile @Nullable Throwable failure;

	private @Nullable RunScope scope;

	/** Begins the run, and adds it to the history. */
	ScheduledLease(Lease lease, JobPoller poller, TimeSource time, ApplicationState application,
			RunRepository repository, JobView view, DueRun due) {
		super(lease);
		this.lease = lease;
		this.poller = poller;
		this.time = time;
		this.application = application;
		this.repository = repository;
		this.due = due;
		Instant now = poller.job().now();
		this.started = repository.newRun(due.run().dueAt(), now, view);
		poller.job().sawAsHolder(view.with(due.begin(view.history(), this.started)), fencingToken());
		if (due.skipped() != null) {
			poller.job().announceEnd(HistoryEntry.Outcome.SKIPPED, Duration.ZERO);
		}
		// The method does not wait for this save, because the end of the run saves the
		// history again
		save(null, () -> !this.ending.get());
	}

	@Override
	public ScheduledRun run() {
		return this.due.run();
	}

	/**
	 * Prepares the lease for ShedLock, which runs the method on this thread and then
	 * closes the lease without reporting whether the method has failed.
	 */
	public Lease unobserved() {
		this.outcome = HistoryEntry.Outcome.ENDED;
		this.scope = new RunScope(run());
		return this;
	}

	@Override
	public void failed(Throwable failure) {
		this.failure = failure;
		this.outcome = this.application.isEnding() ? HistoryEntry.Outcome.CUT_SHORT : HistoryEntry.Outcome.FAILED;
	}

	boolean hasFailed() {
		return this.ending.get() && this.outcome == HistoryEntry.Outcome.FAILED;
	}

	/** Runs an action after the run, with its exception unless it has succeeded. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void whenEnded(Consumer<@Nullable Throwable> action) {
		this.ended.thenRun(() -> action
			.accept((this.failure != null || this.outcome != HistoryEntry.Outcome.CUT_SHORT) ? this.failure
					: new IllegalStateException("The run of job " + this.poller.job().name() + " was cut short")));
	}

	/** Waits until the run is saved, which is tried for as long as the lease is held. */
	void awaitEnd() {
		boolean wasHeld;
		do {
			wasHeld = isHeld();
			awaitRelease(this.ended);
		}
		while (wasHeld && !this.ended.isDone());
	}

	@Override
	public CompletionStage<Void> release() {
		if (!this.ending.compareAndSet(false, true)) {
			return CompletableFuture.completedFuture(null);
		}
		try {
			return saveAndRelease();
		}
		catch (Error ex) {
			discard();
			throw ex;
		}
	}

	/**
	 * Gives the lease up without saving the run, so another instance may repeat the run.
	 */
	@Override
	public void discard() {
		this.ending.set(true);
		super.discard();
		try {
			end();
		}
		catch (Error ex) {
			// The job is idle by now, and its next tick starts its polls again
		}
	}

	private CompletionStage<Void> saveAndRelease() {
		RepeatedSave save = saveEnd();
		// A leader keeps its role after the run, so no other instance can repeat the run,
		// and the caller need not wait for the store
		boolean isOfLeader = this.poller.job().declaredLock().role() != null;
		if (isOfLeader) {
			end();
		}
		else if (this.lease instanceof CallerLease held) {
			// The method's thread may end before the lease does
			held.expectFrom(null);
		}
		CompletableFuture<Void> released = save.saved()
			.handle((done, failure) -> logIfUnsaved(failure))
			.thenCompose((done) -> super.release())
			.whenComplete((done, failure) -> {
				if (failure != null) {
					super.discard();
				}
				end();
			});
		if (isOfLeader) {
			return CompletableFuture.completedFuture(null);
		}
		// The engine's thread postpones the save, and must not run what the caller does
		// next
		CompletableFuture<Void> postponed = save.postponed()
			.thenApplyAsync(Function.identity(), (task) -> JobHelperThreads.start(this.time, task));
		return released.acceptEither(postponed, (either) -> {
		});
	}

	@Override
	public void close() {
		if (this.scope != null) {
			this.scope.close();
			this.scope = null;
		}
		EngineLease.awaitRelease(this, release());
	}

	/** Releases the lease of a call that did not run the method. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void abandon() {
		this.outcome = HistoryEntry.Outcome.CUT_SHORT;
		release();
	}

	/**
	 * Begins to save the end of the run. A run that was cut short is not saved as the
	 * last run, so that it is repeated.
	 */
	private RepeatedSave saveEnd() {
		JobState job = this.poller.job();
		Instant now = job.now();
		if (!isHeld()) {
			this.outcome = HistoryEntry.Outcome.CUT_SHORT;
		}
		HistoryEntry.Outcome how = this.outcome;
		JobView view = Objects.requireNonNullElseGet(job.viewUnder(fencingToken()), job::view);
		Throwable thrown = this.failure;
		view = view.with(view.history().end(now, how, (thrown != null) ? HistoryEntry.describe(thrown) : null));
		SavedRun run = null;
		if (how != HistoryEntry.Outcome.CUT_SHORT && !this.due.isRepeat()) {
			run = new SavedRun(this.started.dueAt(), this.started.startedAt(), now,
					(how == HistoryEntry.Outcome.SUCCEEDED) ? now : this.started.succeededAt(),
					this.started.instance());
			view = view.with(run);
		}
		job.sawAsHolder(view, fencingToken());
		job.announceEnd(how, Duration.between(this.started.startedAt(), now).abs());
		return save(run, () -> true);
	}

	/**
	 * Begins to save the history and, if a run is given, the last run. Each attempt saves
	 * the latest view, because a leader may have begun another run in the meantime.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	private RepeatedSave save(@Nullable SavedRun run, BooleanSupplier isNeeded) {
		JobState job = this.poller.job();
		job.beginSaving();
		RepeatedSave save = RepeatedSave.start(this.lease, this.time, () -> {
			JobView view = job.viewUnder(fencingToken());
			if (view == null || !isNeeded.getAsBoolean()) {
				return CompletableFuture.completedFuture(null);
			}
			SavedRun.Last last = view.last();
			return this.repository.saveTogether((run != null && last != null) ? last.run() : null, view.history());
		});
		save.saved().whenComplete((done, failure) -> job.endSaving());
		return save;
	}

	private boolean logIfUnsaved(@Nullable Throwable failure) {
		JobState job = this.poller.job();
		boolean isLogged = failure != null && this.outcome != HistoryEntry.Outcome.CUT_SHORT && job.recordFailure();
		if (failure != null && isLogged) {
			logger.atWarn()
				.addKeyValue("job", job.name())
				.log("{} has run, but that could not be saved, so another instance may repeat it: "
						+ "{}. Check the store, and make the job safe to repeat", job.subject(),
						NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
		}
		return isLogged;
	}

	private void end() {
		if (this.ended.isDone()) {
			return;
		}
		boolean isRequested = this.poller.job().end();
		this.ended.complete(null);
		if (isRequested) {
			this.poller.operator().request();
		}
		this.poller
			.on((this.outcome == HistoryEntry.Outcome.CUT_SHORT) ? PollEvent.RUN_CUT_SHORT : PollEvent.RUN_ENDED);
	}

}
