package io.quorumlock.spring.schedule.item;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.LockName;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.polling.RunResult;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.ItemProgress;
import io.quorumlock.spring.schedule.stored.ItemStep;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.stored.RoundReport;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

/**
 * This instance's part in one round: the calls of the method that are in progress, the
 * items that they have passed, and the results seen so far. The round is complete on this
 * instance when a call has returned, no call is in progress, and every item has a result.
 * <p>
 * The monitor of the job's {@link ItemQueue} guards all mutable state except for the set
 * of call sites, which is concurrent.
 */
final class ItemRound {

	private final HistoryEntry entry;

	private final boolean repeat;

	private final long openedAtNanos;

	/** The places in the code from which items were passed. */
	private final Set<String> sites = ConcurrentHashMap.newKeySet();

	private final Map<LockName, ItemState> items = new HashMap<>();

	private final List<ItemProgress.Failure> failures = new ArrayList<>();

	/** The number of calls of the method that are in progress. */
	private int calls;

	/** Whether a call has returned normally, so that all items are known. */
	private boolean listed;

	private @Nullable String methodError;

	/** The first exception of the method or of an item on this instance. */
	private @Nullable Throwable thrown;

	private final List<RunResult> awaited = new ArrayList<>();

	/** The number of items that cannot run, for example because of an illegal key. */
	private int refused;

	/** The number of items without a result. */
	private int open;

	private int failed;

	/** The number of items that have succeeded on this instance since the last report. */
	private int newlyDone;

	private int newlyFailed;

	/** Whether any item of the round has run on this instance. */
	private boolean worked;

	/**
	 * Creates this instance's part in a round.
	 * @param entry the round's entry in the history
	 * @param repeat whether the round repeats a round that has failed
	 * @param openedAtNanos when the round was opened, by this instance's monotonic clock
	 */
	ItemRound(HistoryEntry entry, boolean repeat, long openedAtNanos) {
		this.entry = entry;
		this.repeat = repeat;
		this.openedAtNanos = openedAtNanos;
	}

	HistoryEntry entry() {
		return this.entry;
	}

	Instant dueAt() {
		return this.entry.dueAt();
	}

	ScheduledRun run() {
		return new ScheduledRun(dueAt(), Optional.ofNullable(this.entry.missedSince()));
	}

	boolean isRepeat() {
		return this.repeat;
	}

	long openedAtNanos() {
		return this.openedAtNanos;
	}

	Set<String> sites() {
		return this.sites;
	}

	/**
	 * Returns whether this round supersedes another. A slow call may bring a round that
	 * is over, and a round from a clock that is far ahead must not block later rounds.
	 */
	boolean follows(ItemRound other, Instant now) {
		return dueAt().isAfter(other.dueAt())
				|| (dueAt().equals(other.dueAt()) && this.entry.startedAt().isAfter(other.entry().startedAt()))
				|| other.dueAt().isAfter(now.plus(SavedRun.LARGEST_SKEW));
	}

	void beginCall() {
		this.calls++;
	}

	/** Notes the end of a call that has returned, has failed, or was cut short. */
	void endCall(boolean returned, @Nullable String error) {
		this.calls--;
		this.listed |= returned;
		this.methodError = (this.methodError != null) ? this.methodError : error;
	}

	/**
	 * Adds a step to an item. Returns {@code false} if the round has that step already,
	 * or if the item has failed in this round.
	 */
	boolean add(LockName item, ItemStep.Id step) {
		ItemState itemState = this.items.computeIfAbsent(item, (first) -> new ItemState());
		if (itemState.hasFailed
				|| itemState.steps.stream().anyMatch((known) -> step.matches(known, this.sites::contains))) {
			return false;
		}
		itemState.steps.add(step);
		if (!itemState.isOpen) {
			itemState.isOpen = true;
			this.open++;
		}
		return true;
	}

	int stepsOf(LockName item) {
		ItemState itemState = this.items.get(item);
		return (itemState != null) ? itemState.steps.size() : 0;
	}

	/**
	 * Records the result of an item. Returns whether the round must be reported at once,
	 * which is the case at its first failure and at its end.
	 */
	boolean settle(LockName item, ItemRunner.Result result) {
		ItemState itemState = Objects.requireNonNull(this.items.get(item));
		itemState.isOpen = false;
		this.open--;
		this.worked |= result.hasRunHere();
		noteException(result.failure());
		String error = result.error();
		if (error != null) {
			itemState.hasFailed = true;
			this.newlyFailed += result.hasRunHere() ? 1 : 0;
			fail(item.toString(), error);
		}
		else if (result.hasRunHere() && !itemState.isCounted) {
			itemState.isCounted = true;
			this.newlyDone++;
		}
		return (error != null && this.failed == 1) || !isActive();
	}

	/**
	 * Records an item that cannot run. Returns {@code false} if an earlier call has
	 * recorded it.
	 */
	boolean refuse(int number, String item, String error) {
		if (number <= this.refused) {
			return false;
		}
		this.refused++;
		fail(item, error);
		return true;
	}

	private void fail(String item, String error) {
		this.failed++;
		if (this.failures.size() < RoundProgress.MAX_FAILURES) {
			this.failures.add(new ItemProgress.Failure(item, error));
		}
	}

	/** Whether a call has returned, so that an item gets no further steps. */
	boolean isListed() {
		return this.listed;
	}

	boolean isCalling() {
		return this.calls > 0;
	}

	/** Whether a call is in progress, or the result of an item is not known yet. */
	boolean isActive() {
		return this.calls > 0 || this.open > 0;
	}

	/**
	 * Returns the present state as a report, and resets the counts of the items that have
	 * run here since the last report.
	 */
	RoundReport report() {
		int total = this.items.size() + this.refused;
		RoundReport report = new RoundReport(this.entry, this.listed && !isActive(), this.worked, this.methodError,
				List.copyOf(this.failures), new RoundProgress.Counts(total, total - this.open - this.failed,
						this.failed, this.newlyDone, this.newlyFailed));
		this.newlyDone = 0;
		this.newlyFailed = 0;
		return report;
	}

	void noteException(@Nullable Throwable failure) {
		this.thrown = (this.thrown != null) ? this.thrown : failure;
	}

	void reportTo(RunResult result) {
		this.awaited.add(result);
	}

	/** Tells those who wait for the round its outcome, unless it is still active. */
	void tellIfOver() {
		if (isActive() || this.awaited.isEmpty()) {
			return;
		}
		Throwable failure = (this.thrown != null || this.failures.isEmpty()) ? this.thrown : new IllegalStateException(
				"Item " + this.failures.get(0).item() + " has failed: " + this.failures.get(0).error());
		this.awaited.forEach((result) -> result.ended(run(), failure));
		this.awaited.clear();
	}

	/** What the round knows about one item. */
	private static final class ItemState {

		private final List<ItemStep.Id> steps = new ArrayList<>(1);

		private boolean isOpen;

		private boolean hasFailed;

		private boolean isCounted;

	}

}
