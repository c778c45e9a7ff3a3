package io.quorumlock.spring.schedule.item;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobHelperThreads;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.polling.RoundParticipation;
import io.quorumlock.spring.schedule.polling.RunResult;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.ItemStep;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.stored.RoundReport;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

import org.springframework.util.function.SingletonSupplier;

/**
 * Works off the {@link OpenItems} of one job on this instance: it accepts the items of
 * each call, starts the threads that run them, and has the progress reported.
 * <p>
 * The design note is in the description of this package, under "The item queue".
 * Thread-safe.
 */
public final class ItemQueue implements RoundParticipation {

	private static final Logger logger = Loggers.get(ItemQueue.class);

	private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);

	private final JobState job;

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final ApplicationState application;

	private final Supplier<ItemRunner> runner;

	private final RoundReportWriter reports;

	private final OpenItems open;

	private final Set<Thread> workers = new HashSet<>();

	private @Nullable ItemRound latest;

	/** The pause that an operator's run ignores. A later pause stops the items again. */
	private @Nullable JobPause overruled;

	private Consumer<Throwable> errorHandler = (failure) -> {
	};

	/** The round whose first failure has been passed to the error handler. */
	private @Nullable ItemRound handled;

	private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

	private boolean reporting;

	/**
	 * Creates the queue of a job.
	 * @param locks returns the lock manager, and is asked when the first item runs
	 * @param requests returns the request for an item's lock, with the configured times
	 */
	public ItemQueue(JobState job, Supplier<JobStore> store, TimeSource time, ApplicationState application,
			Supplier<LockManager> locks, Function<LockName, LeaseRequest> requests) {
		this.job = job;
		this.store = store;
		this.time = time;
		this.application = application;
		this.runner = SingletonSupplier.of(() -> new ItemRunner(job, store, time, application, locks.get(), requests));
		this.open = new OpenItems(time, job::now, this::pollAgain);
		this.reports = new RoundReportWriter(job, store, time, application, this::reportOf, this::worker,
				this::reported);
	}

	/**
	 * Registers a call of the method, and returns this instance's part in its round.
	 * @param pause the pause that an operator's run ignores, or {@code null}
	 */
	synchronized ItemRound beginCall(HistoryEntry entry, JobView view, @Nullable JobPause pause,
			Consumer<Throwable> handler) {
		ItemRound round = this.latest;
		if (round == null || !round.entry().isSameRun(entry)) {
			SavedRun.Last last = view.last();
			// A round that has not failed is opened again only if the store has lost it
			boolean isRepeat = view.history()
				.runs()
				.stream()
				.anyMatch((run) -> run.dueAt().equals(entry.dueAt()) && !run.isSameRun(entry)
						&& run.outcome() == HistoryEntry.Outcome.FAILED);
			ItemRound former = round;
			round = new ItemRound(entry, isRepeat, this.time.nanos() - ((last != null) ? last.age().toNanos() : 0));
			this.latest = (former == null || round.follows(former, this.job.now())) ? round : former;
		}
		this.overruled = (pause != null) ? pause : this.overruled;
		this.errorHandler = handler;
		round.beginCall();
		return round;
	}

	void endCall(ItemRound round, @Nullable Throwable failure) {
		try {
			if (noteEnd(round, failure)) {
				this.reports.report(List.of(round));
			}
		}
		catch (VirtualMachineError ex) {
			// The round may wait for the end of this call for ever
			this.time.reportLostTimers(ex);
			throw ex;
		}
	}

	/** Returns whether the round must be reported now. */
	private synchronized boolean noteEnd(ItemRound round, @Nullable Throwable failure) {
		boolean isCutShort = failure != null && this.application.isEnding();
		round.endCall(failure == null, (failure != null && !isCutShort) ? HistoryEntry.describe(failure) : null);
		round.noteException(failure);
		return failure != null || !round.isActive();
	}

	/**
	 * Records an item that cannot run, unless an earlier call has recorded it.
	 * @param number the position among the refused items of this call, from 1
	 */
	void refuse(ItemRound round, int number, String item, RuntimeException refusal) {
		synchronized (this) {
			if (!round.refuse(number, item, HistoryEntry.describe(refusal))) {
				return;
			}
		}
		ItemRunner.logFailure(this.job, item, refusal);
		handle(round, refusal);
	}

	/** Adds items to a round in random order, behind the open items of earlier rounds. */
	void offer(ItemRound round, Map<LockName, ItemStep> steps, int mostThreads) {
		List<LockName> names = new ArrayList<>(steps.keySet());
		Entropy entropy = this.time.entropy();
		for (int i = names.size() - 1; i > 0; i--) {
			Collections.swap(names, i, (int) (entropy.fraction() * (i + 1)));
		}
		try {
			add(round, names, steps, mostThreads);
		}
		catch (VirtualMachineError ex) {
			// An item may be open without being in a lane, and would never run here
			this.time.reportLostTimers(ex);
			throw ex;
		}
		proceed();
	}

	private synchronized void add(ItemRound round, List<LockName> names, Map<LockName, ItemStep> steps,
			int mostThreads) {
		for (LockName name : names) {
			ItemStep step = Objects.requireNonNull(steps.get(name));
			if (round.add(name, step.id())) {
				this.open.add(round, name, step, mostThreads);
			}
		}
	}

	@Override
	public synchronized boolean isToBeJoined(JobView view) {
		HistoryEntry entry = view.latestRound();
		return entry != null && entry.duration() == null
				&& (this.latest == null || !this.latest.entry().isSameRun(entry));
	}

	@Override
	public synchronized boolean hasItems() {
		return !this.open.isEmpty();
	}

	@Override
	public void proceed() {
		try {
			startThreads();
		}
		catch (VirtualMachineError ex) {
			// A lane may count a thread that does not exist
			this.time.reportLostTimers(ex);
			throw ex;
		}
	}

	private void startThreads() {
		List<Integer> missing;
		boolean beginsReporting;
		synchronized (this) {
			boolean wasIdle = !this.open.lanes().hasThreads();
			missing = mayBegin() ? this.open.lanes().addThreads() : List.of();
			if (wasIdle && !missing.isEmpty()) {
				this.idle = new CompletableFuture<>();
			}
			beginsReporting = !missing.isEmpty() && !this.reporting;
			this.reporting |= beginsReporting;
		}
		missing.forEach((lane) -> JobHelperThreads.start(this.time, () -> work(lane)));
		if (beginsReporting) {
			this.time.schedule(REPORT_INTERVAL.dividedBy(3), this::reportProgress);
		}
	}

	private boolean mayBegin() {
		JobPause pause = this.job.pauses().current();
		return !this.application.isStopped() && (pause == null || pause.equals(this.overruled));
	}

	private void work(int lane) {
		try {
			runItems(lane);
		}
		catch (VirtualMachineError ex) {
			// The lane still counts this thread, and may have lost an item
			this.time.reportLostTimers(ex);
			throw ex;
		}
	}

	private void runItems(int lane) {
		for (OpenItems.Turn turn = next(lane); turn != null; turn = next(lane)) {
			ItemRunner.Result result = run(turn);
			List<ItemRound> changed = finish(turn, result);
			Throwable failure = (result != null) ? result.failure() : null;
			if (failure != null) {
				handle(turn.round(), failure);
			}
			this.reports.report(changed);
			// The item may have gone back into another lane
			proceed();
			// An interrupt was meant for that item, not for the next one
			Thread.interrupted();
		}
	}

	private OpenItems.@Nullable Turn next(int lane) {
		CompletableFuture<Void> ended;
		synchronized (this) {
			OpenItems.Turn turn = mayBegin() ? this.open.take(lane) : null;
			if (turn != null) {
				this.workers.add(Thread.currentThread());
				return turn;
			}
			this.workers.remove(Thread.currentThread());
			this.open.lanes().removeThread(lane);
			ended = this.open.lanes().hasThreads() ? null : this.idle;
		}
		if (ended != null) {
			ended.complete(null);
		}
		return null;
	}

	private ItemRunner.@Nullable Result run(OpenItems.Turn turn) {
		try {
			ItemRunner.Result result = this.runner.get()
				.run(turn.round(), turn.name(), turn.steps(), () -> begins(turn));
			this.job.recordSuccess();
			return result;
		}
		catch (IllegalArgumentException ex) {
			// A policy has refused the lock, and would refuse every retry too
			ItemRunner.logFailure(this.job, turn.name().toString(), ex);
			return new ItemRunner.Result(HistoryEntry.describe(ex), ex, true, true);
		}
		catch (OutOfMemoryError ex) {
			// The runner has no state, so the item can be tried again
			return null;
		}
		catch (InterruptedException | RuntimeException ex) {
			if (!this.application.isEnding() && this.job.recordFailure()) {
				// An unavailable store has a warning of its own
				logger.atLevel((ex instanceof QuorumUnavailableException) ? Level.INFO : Level.WARN)
					.addKeyValue("job", this.job.name())
					.log("Item {} waits until an instance can run it: {}", turn.name(), ex.getMessage());
			}
			return null;
		}
	}

	private synchronized void begins(OpenItems.Turn turn) {
		this.open.begins(turn);
	}

	private synchronized List<ItemRound> finish(OpenItems.Turn turn, ItemRunner.@Nullable Result result) {
		return this.open.finish(turn, result);
	}

	private void pollAgain() {
		synchronized (this) {
			this.open.readyPostponed();
		}
		proceed();
	}

	/**
	 * Passes a round's first failure to the scheduler's error handler, where the
	 * exception of a plain scheduled method would go.
	 */
	private void handle(ItemRound round, Throwable failure) {
		Consumer<Throwable> handler;
		synchronized (this) {
			if (this.handled == round) {
				return;
			}
			this.handled = round;
			handler = this.errorHandler;
		}
		try {
			handler.accept(failure);
		}
		catch (VirtualMachineError ex) {
			// The failure has been logged, and the other items must go on
		}
	}

	private void reportProgress() {
		ItemRound round;
		boolean goesOn;
		synchronized (this) {
			round = this.latest;
			goesOn = !this.application.isEnding() && (this.open.lanes().hasThreads() || this.open.hasPostponed());
			this.reporting = goesOn;
			round = (round != null && (round.isActive() || !this.open.isEmpty())) ? round : null;
		}
		if (round != null) {
			this.reports.report(List.of(round));
		}
		if (goesOn) {
			this.time.schedule(REPORT_INTERVAL, this::reportProgress);
		}
	}

	synchronized void reportTo(ItemRound round, RunResult result) {
		round.reportTo(result);
	}

	private synchronized void reported(ItemRound round) {
		round.tellIfOver();
	}

	private synchronized RoundReport reportOf(ItemRound round) {
		return round.report();
	}

	private synchronized RoundProgress.@Nullable Worker worker() {
		return this.open.worker(this.store.get().instance());
	}

	/**
	 * Completes when no thread works on an item, and their results have been reported.
	 */
	synchronized CompletableFuture<Void> idle() {
		return this.idle.thenCompose((done) -> this.reports.written());
	}

	synchronized void interrupt() {
		this.workers.forEach(Thread::interrupt);
	}

}
