package io.quorumlock.spring.schedule.item;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.stored.ItemProgress;
import io.quorumlock.spring.schedule.stored.ItemStep;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

/**
 * The open items of one job on this instance, and the rounds that wait for each of them.
 * An item is <em>open</em> until this instance has seen its result, no matter which
 * instance has run it. Not thread-safe; the monitor of the {@link ItemQueue} guards it.
 */
final class OpenItems {

	/**
	 * The first delay before postponed items are tried again. It doubles until an item
	 * gets a result.
	 */
	private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

	private final TimeSource time;

	private final InstantSource clock;

	/** Runs on the timer thread when the postponed items should be tried again. */
	private final Runnable pollAgain;

	private final Map<LockName, Item> open = new HashMap<>();

	/** The open items that wait for a thread. */
	private final ItemLanes<Item> ready = new ItemLanes<>();

	/** The open items that wait for the timer, mostly because others hold their locks. */
	private final List<Item> postponed = new ArrayList<>();

	/** The items whose action is running, the oldest first. */
	private final Map<Item, Instant> running = new LinkedHashMap<>();

	private Duration pollPause = FIRST_PAUSE;

	OpenItems(TimeSource time, InstantSource clock, Runnable pollAgain) {
		this.time = time;
		this.clock = clock;
		this.pollAgain = pollAgain;
	}

	boolean isEmpty() {
		return this.open.isEmpty();
	}

	boolean hasPostponed() {
		return !this.postponed.isEmpty();
	}

	ItemLanes<?> lanes() {
		return this.ready;
	}

	/** Adds a step to an item, and opens the item if necessary. */
	void add(ItemRound round, LockName name, ItemStep step, int limit) {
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
		if (round.follows(item.latest, this.clock.instant()) && item.latest != round) {
			item.latest = round;
			item.steps.clear();
		}
		if (item.latest == round) {
			item.steps.add(step);
		}
	}

	/** Takes the next item of a lane, or returns {@code null} if none is ready. */
	@Nullable Turn take(int lane) {
		Item item = this.ready.items(lane).poll();
		return (item == null) ? null : new Turn(item, item.latest, List.copyOf(item.steps),
				item.latest.stepsOf(item.name), List.copyOf(item.rounds));
	}

	/** Notes that a step of an item begins to run. */
	void begins(Turn turn) {
		this.running.putIfAbsent(turn.item(), this.clock.instant());
	}

	/**
	 * Passes an item's result to the rounds that waited for it, and queues the item again
	 * if it has steps left. Returns the rounds that must be reported at once.
	 */
	List<ItemRound> finish(Turn turn, ItemRunner.@Nullable Result result) {
		Item item = turn.item();
		this.running.remove(item);
		if (result == null || !result.isSaved()) {
			postpone(item);
			return List.of();
		}
		this.pollPause = FIRST_PAUSE;
		boolean hasNewSteps = result.error() == null && turn.round().stepsOf(item.name) > turn.known();
		// Whether an earlier round has steps that this round has not passed (yet), on any
		// instance
		Predicate<ItemRound> lacksSteps = (round) -> result.error() == null && !turn.round().isListed()
				&& round.stepsOf(item.name) > Math.max(turn.known(), result.stepsSeen());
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
			this.time.schedule(this.pollPause, this.pollAgain);
			this.pollPause = Collections.min(List.of(this.pollPause.multipliedBy(2), LONGEST_PAUSE));
		}
	}

	/**
	 * Puts the postponed items at the front, so that the items of a dead instance do not
	 * wait for all others.
	 */
	void readyPostponed() {
		this.postponed.forEach((item) -> this.ready.items(item.limit).addFirst(item));
		this.postponed.clear();
	}

	/** Describes the running items, or returns {@code null} if there are none. */
	RoundProgress.@Nullable Worker worker(String instance) {
		return this.running.entrySet()
			.stream()
			.findFirst()
			.map((oldest) -> new RoundProgress.Worker(this.running.size(),
					new ItemProgress.Running(oldest.getKey().name.toString(), instance, oldest.getValue()),
					this.clock.instant()))
			.orElse(null);
	}

	/** An open item. */
	static final class Item {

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
	record Turn(Item item, ItemRound round, List<ItemStep> steps, int known, List<ItemRound> waiting) {

		LockName name() {
			return this.item.name;
		}
	}

}
