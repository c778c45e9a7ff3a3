package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The items that this instance still has to see run in the present round, and the threads
 * that work on them. Each instance takes them in an order of its own, so whoever has time
 * does the work. Thread-safe.
 */
final class ItemQueue {

	private static final Logger logger = LoggerFactory.getLogger(ItemQueue.class);

	/**
	 * After which an item is looked at again that another instance has, which may die.
	 */
	private static final Duration PAUSE = Duration.ofMillis(250);

	private final ScheduledRuns runs;

	/** The open items that no thread has now, and that are not postponed. */
	private final Deque<LockName> ready = new ArrayDeque<>();

	private final List<LockName> postponed = new ArrayList<>();

	private final Set<LockName> done = new HashSet<>();

	private final Map<LockName, Item> open = new HashMap<>();

	/**
	 * How many items are open since each due time. All rounds before the first have
	 * ended.
	 */
	private final NavigableMap<Instant, Integer> openSince = new TreeMap<>();

	private ItemRound round;

	private Instant endedBefore = Instant.MIN;

	private boolean hasFinished;

	private int limit;

	private int threads;

	ItemQueue(ItemRound first) {
		this.runs = first.runs();
		this.round = first;
	}

	/**
	 * Adds items to a round. Those that earlier rounds have not reached stay in front.
	 */
	synchronized void offer(ItemRound current, Map<LockName, Runnable> items, int mostThreads) {
		if (current.follows(this.round)) {
			this.round = current;
			this.done.clear();
		}
		this.limit = mostThreads;
		List<LockName> shuffled = new ArrayList<>(items.keySet());
		shuffled.removeAll(this.done);
		Collections.shuffle(shuffled);
		Instant due = this.round.dueAt();
		for (LockName name : shuffled) {
			Item former = close(name);
			open(name, new Item(Objects.requireNonNull(items.get(name)), (former != null) ? former.since() : due, due));
			if (former == null) {
				this.ready.add(name);
			}
		}
		startThreads();
	}

	private void open(LockName name, Item item) {
		this.open.put(name, item);
		this.openSince.merge(item.since(), 1, Integer::sum);
	}

	private @Nullable Item close(LockName name) {
		Item item = this.open.remove(name);
		if (item != null && !this.openSince.remove(item.since(), 1)) {
			this.openSince.merge(item.since(), -1, Integer::sum);
		}
		return item;
	}

	private void startThreads() {
		for (int missing = Math.min(this.limit - this.threads,
				Math.max(1, this.ready.size())); missing > 0; missing--) {
			this.threads++;
			this.runs.runAt(this.runs.now(), () -> {
				for (Runnable task = next(); task != null; task = next()) {
					task.run();
				}
			});
		}
	}

	private synchronized @Nullable Runnable next() {
		ItemRound current = this.round;
		Instant before = this.openSince.isEmpty() ? current.dueAt().plusMillis(1) : this.openSince.firstKey();
		boolean hasAdvanced = before.isAfter(this.endedBefore) && (this.openSince.isEmpty() || this.hasFinished);
		this.endedBefore = before;
		this.hasFinished = false;
		if (hasAdvanced) {
			return () -> current.endThoseBefore(before);
		}
		if (!this.ready.isEmpty() && !this.runs.isEnding() && !this.runs.postpones(current.job(), Trigger.RETRY)) {
			LockName item = this.ready.remove();
			Runnable action = Objects.requireNonNull(this.open.get(item)).action();
			return () -> finish(item, current, runOnce(current, item, action));
		}
		this.threads--;
		return null;
	}

	private boolean runOnce(ItemRound current, LockName item, Runnable action) {
		try {
			return current.runOnce(item, action);
		}
		catch (InterruptedException | RuntimeException ex) {
			if (!this.runs.isEnding() && current.job().fails(true)) {
				logger.atWarn()
					.addKeyValue("job", current.job().job().name())
					.log("Item {} waits until an instance can run it: {}", item, ex.getMessage());
			}
			return false;
		}
	}

	private synchronized void finish(LockName item, ItemRound its, boolean reached) {
		if (reached) {
			this.hasFinished = true;
			Item closed = Objects.requireNonNull(close(item));
			if (its.dueAt().equals(this.round.dueAt())) {
				this.done.add(item);
			}
			else if (closed.offeredFor().isAfter(its.dueAt())) {
				open(item, new Item(closed.action(), its.dueAt().plusMillis(1), closed.offeredFor()));
				this.ready.add(item);
			}
			return;
		}
		this.postponed.add(item);
		if (this.postponed.size() == 1) {
			this.runs.runAt(this.runs.now().plus(PAUSE), this::lookAgain);
		}
	}

	/** They go first, so that those of a dead instance do not wait for all others. */
	private synchronized void lookAgain() {
		this.postponed.forEach(this.ready::addFirst);
		this.postponed.clear();
		startThreads();
	}

	private record Item(Runnable action, Instant since, Instant offeredFor) {
	}

}
