package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.function.SingletonSupplier;

/**
 * The open items of one job on this instance, and the threads that work on them. An item
 * is <em>open</em> until this instance has seen its result, no matter which instance has
 * run it.
 * <p>
 * The design note is in the description of this package, under "The item queue".
 * Thread-safe.
 */
final class ItemQueue implements JobWatch.Rounds {

	private static final Logger logger = LoggerFactory.getLogger(ItemQueue.class);

	/**
	 * The first delay before postponed items are tried again. It doubles until an item
	 * gets a result.
	 */
	private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

	private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);

	private final JobState job;

	private final JobHost host;

	private final Supplier<ItemRunner> runner;

	private final RoundReports reports;

	private final Map<LockName, Item> open = new HashMap<>();

	/** The open items that wait for a thread. */
	private final ItemLanes<Item> ready = new ItemLanes<>();

	/** The open items that wait for the timer, mostly because others hold their locks. */
	private final List<Item> postponed = new ArrayList<>();

	/** The items whose action is running, the oldest first. */
	private final Map<Item, Instant> running = new LinkedHashMap<>();

	private final Set<Thread> workers = new HashSet<>();

	private @Nullable ItemRound latest;

	/** The pause that an operator's run ignores. A later pause stops the items again. */
	private @Nullable JobPause overruled;

	private Consumer<Throwable> errorHandler = (failure) -> {
	};

	/** The round whose first failure has been passed to the error handler. */
	private @Nullable ItemRound handled;

	private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

	private Duration lookPause = FIRST_PAUSE;

	private boolean reporting;

	ItemQueue(JobState job, JobHost host, Supplier<ItemRunner> runner) {
		this.job = job;
		this.host = host;
		this.runner = SingletonSupplier.of(runner);
		this.reports = new RoundReports(job, host, this::reportOf, this::worker);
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
			// A round that has succeeded is opened again only if the store has lost it
			boolean isRepeat = view.history()
				.runs()
				.stream()
				.anyMatch((run) -> run.dueAt().equals(entry.dueAt()) && !run.isSameRun(entry)
						&& run.outcome() != HistoryEntry.Outcome.SUCCEEDED);
			ItemRound former = round;
			round = new ItemRound(entry, isRepeat,
					this.host.time().nanos() - ((last != null) ? last.age().toNanos() : 0));
			this.latest = (former == null || follows(round, former)) ? round : former;
		}
		this.overruled = (pause != null) ? pause : this.overruled;
		this.errorHandler = handler;
		round.beginCall();
		return round;
	}

	/**
	 * Returns whether a round supersedes another. A slow call may bring a round that is
	 * over, and a round from a clock that is far ahead must not block later rounds.
	 */
	private boolean follows(ItemRound round, ItemRound other) {
		return round.dueAt().isAfter(other.dueAt())
				|| (round.dueAt().equals(other.dueAt()) && round.entry().startedAt().isAfter(other.entry().startedAt()))
				|| other.dueAt().isAfter(this.host.time().now().plus(SavedRun.LARGEST_SKEW));
	}

	void endCall(ItemRound round, @Nullable Throwable failure) {
		boolean isDue;
		synchronized (this) {
			boolean isCutShort = failure != null && this.host.isEnding();
			round.endCall(failure == null, (failure != null && !isCutShort) ? HistoryEntry.describe(failure) : null);
			isDue = failure != null || !round.isActive();
		}
		if (isDue) {
			this.reports.report(List.of(round));
		}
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
		Entropy entropy = this.host.time().entropy();
		for (int i = names.size() - 1; i > 0; i--) {
			Collections.swap(names, i, (int) (entropy.fraction() * (i + 1)));
		}
		synchronized (this) {
			for (LockName name : names) {
				ItemStep step = Objects.requireNonNull(steps.get(name));
				if (round.add(name, step.id())) {
					add(round, name, step, mostThreads);
				}
			}
		}
		proceed();
	}

	private void add(ItemRound round, LockName name, ItemStep step, int limit) {
		Item item = this.open.get(name);
		if (item == null) {
			item = new Item(name, round);
			this.open.put(name, item);
			this.ready.items(limit).add(item);
		}
		item.limit = limit;
		if (!item.rounds.contains(round)) {
			item.rounds.add(round);
			if (item.rounds.size() > RunHistory.LENGTH) {
				// The history no longer shows the oldest round
				item.rounds.remove(0);
			}
		}
		if (follows(round, item.latest) && item.latest != round) {
			item.latest = round;
			item.steps.clear();
		}
		if (item.latest == round) {
			item.steps.add(step);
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
		List<Integer> missing;
		boolean beginsReporting;
		synchronized (this) {
			boolean wasIdle = !this.ready.hasThreads();
			missing = mayBegin() ? this.ready.addThreads() : List.of();
			if (wasIdle && !missing.isEmpty()) {
				this.idle = new CompletableFuture<>();
			}
			beginsReporting = !missing.isEmpty() && !this.reporting;
			this.reporting |= beginsReporting;
		}
		missing.forEach((lane) -> this.host.time().start(JobHost.THREADS, () -> work(lane)));
		if (beginsReporting) {
			this.host.time().schedule(REPORT_INTERVAL.dividedBy(3), this::reportProgress);
		}
	}

	private boolean mayBegin() {
		JobPause pause = this.job.pauses().current();
		return !this.host.isStopped() && (pause == null || pause.equals(this.overruled));
	}

	private void work(int lane) {
		for (Turn turn = next(lane); turn != null; turn = next(lane)) {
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

	private @Nullable Turn next(int lane) {
		CompletableFuture<Void> ended;
		synchronized (this) {
			Item item = mayBegin() ? this.ready.items(lane).poll() : null;
			if (item != null) {
				this.workers.add(Thread.currentThread());
				return new Turn(item, item.latest, List.copyOf(item.steps), item.latest.stepsOf(item.name),
						List.copyOf(item.rounds));
			}
			this.workers.remove(Thread.currentThread());
			this.ready.removeThread(lane);
			ended = this.ready.hasThreads() ? null : this.idle;
		}
		if (ended != null) {
			ended.complete(null);
		}
		return null;
	}

	private ItemRunner.@Nullable Result run(Turn turn) {
		try {
			ItemRunner.Result result = this.runner.get()
				.run(turn.round(), turn.item().name, turn.steps(), () -> begins(turn.item()));
			this.job.recordSuccess();
			return result;
		}
		catch (IllegalArgumentException ex) {
			// A policy has refused the lock, and would refuse every retry too
			ItemRunner.logFailure(this.job, turn.item().name.toString(), ex);
			return new ItemRunner.Result(HistoryEntry.describe(ex), ex, true, true);
		}
		catch (InterruptedException | RuntimeException ex) {
			if (!this.host.isEnding() && this.job.recordFailure()) {
				logger.atWarn()
					.addKeyValue("job", this.job.name())
					.log("Item {} waits until an instance can run it: {}", turn.item().name, ex.getMessage());
			}
			return null;
		}
	}

	private synchronized void begins(Item item) {
		this.running.putIfAbsent(item, this.host.time().now());
	}

	/**
	 * Passes an item's result to the rounds that waited for it, and queues the item again
	 * if it has steps left. Returns the rounds that must be reported at once.
	 */
	private synchronized List<ItemRound> finish(Turn turn, ItemRunner.@Nullable Result result) {
		Item item = turn.item();
		this.running.remove(item);
		if (result == null || !result.isSaved()) {
			postpone(item);
			return List.of();
		}
		this.lookPause = FIRST_PAUSE;
		boolean hasNewSteps = result.error() == null && turn.round().stepsOf(item.name) > turn.known();
		// Whether an earlier round has steps that this round has not passed (yet)
		Predicate<ItemRound> lacksSteps = (round) -> result.error() == null && !turn.round().isListed()
				&& round.stepsOf(item.name) > turn.known();
		boolean awaitsSteps = turn.round().isCalling() && turn.waiting().stream().anyMatch(lacksSteps);
		List<ItemRound> covered = turn.waiting()
			.stream()
			.filter((round) -> item.rounds.contains(round) && !hasNewSteps && !(awaitsSteps && lacksSteps.test(round)))
			.toList();
		item.rounds.removeAll(covered);
		if (item.rounds.isEmpty()) {
			this.open.remove(item.name);
		}
		else if (awaitsSteps && !hasNewSteps) {
			postpone(item);
		}
		else if (item.latest == turn.round()) {
			this.ready.items(item.limit).addFirst(item);
		}
		else {
			this.ready.items(item.limit).addLast(item);
		}
		List<ItemRound> changed = new ArrayList<>();
		for (ItemRound round : covered) {
			// A later run does not count as the retry of an item that has failed
			boolean isOvertaken = lacksSteps.test(round)
					|| (round.isRepeat() && turn.round().dueAt().isAfter(round.dueAt()));
			if (round.settle(item.name, isOvertaken ? ItemRunner.Result.OVERTAKEN : result)) {
				changed.add(round);
			}
		}
		return changed;
	}

	private void postpone(Item item) {
		this.postponed.add(item);
		if (this.postponed.size() == 1) {
			this.host.time().schedule(this.lookPause, this::lookAgain);
			this.lookPause = Collections.min(List.of(this.lookPause.multipliedBy(2), LONGEST_PAUSE));
		}
	}

	/**
	 * Puts the postponed items at the front, so that the items of a dead instance do not
	 * wait for all others.
	 */
	private void lookAgain() {
		synchronized (this) {
			this.postponed.forEach((item) -> this.ready.items(item.limit).addFirst(item));
			this.postponed.clear();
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
		handler.accept(failure);
	}

	private void reportProgress() {
		ItemRound round;
		boolean goesOn;
		synchronized (this) {
			round = this.latest;
			goesOn = !this.host.isEnding() && (this.ready.hasThreads() || !this.postponed.isEmpty());
			this.reporting = goesOn;
			round = (round != null && (round.isActive() || !this.open.isEmpty())) ? round : null;
		}
		if (round != null) {
			this.reports.report(List.of(round));
		}
		if (goesOn) {
			this.host.time().schedule(REPORT_INTERVAL, this::reportProgress);
		}
	}

	private synchronized RoundReport reportOf(ItemRound round) {
		return round.report();
	}

	private synchronized RoundProgress.@Nullable Worker worker() {
		return this.running.entrySet()
			.stream()
			.findFirst()
			.map((oldest) -> new RoundProgress.Worker(this.running.size(),
					new ItemProgress.Running(oldest.getKey().name.toString(), this.host.store().instance(),
							oldest.getValue()),
					this.host.time().now()))
			.orElse(null);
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

	/** An open item. */
	private static final class Item {

		private final LockName name;

		/** The rounds that wait for the item. */
		private final List<ItemRound> rounds = new ArrayList<>(1);

		/** The steps that the latest waiting round has passed for the item. */
		private final List<ItemStep> steps = new ArrayList<>(1);

		private ItemRound latest;

		/** The thread limit of the item, which selects its lane. */
		private int limit;

		Item(LockName name, ItemRound round) {
			this.name = name;
			this.latest = round;
		}

	}

	/**
	 * A snapshot of an item, made when a thread takes it.
	 *
	 * @param known the number of steps that the round had for the item at that time
	 * @param waiting the rounds for which the result counts
	 */
	private record Turn(Item item, ItemRound round, List<ItemStep> steps, int known, List<ItemRound> waiting) {
	}

}
