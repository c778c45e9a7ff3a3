package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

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

	private final Set<LockName> ready = new LinkedHashSet<>();

	/** Those that a thread has now, or that are looked at again soon. */
	private final Set<LockName> busy = new HashSet<>();

	private final List<LockName> postponed = new ArrayList<>();

	private final Set<LockName> done = new HashSet<>();

	private Map<LockName, Runnable> actions = Map.of();

	private ItemRound round;

	private AtomicBoolean failed = new AtomicBoolean();

	private boolean ended;

	private int limit;

	private int threads;

	ItemQueue(ItemRound first) {
		this.runs = first.runs();
		this.round = first;
	}

	/** Items that the last round has not reached stay in front. */
	synchronized void offer(ItemRound present, Map<LockName, Runnable> items, int mostThreads) {
		if (!present.dueAt().equals(this.round.dueAt())) {
			this.round = present;
			this.failed = new AtomicBoolean();
			this.ended = false;
			this.done.clear();
		}
		this.actions = items;
		this.limit = mostThreads;
		this.ready.retainAll(items.keySet());
		List<LockName> shuffled = new ArrayList<>(items.keySet());
		Collections.shuffle(shuffled);
		shuffled.forEach(this::addIfOpen);
		startThreads();
	}

	private void addIfOpen(LockName item) {
		if (this.actions.containsKey(item) && !this.done.contains(item) && !this.busy.contains(item)) {
			this.ready.add(item);
		}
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
		ItemRound present = this.round;
		if (!this.ready.isEmpty() && !this.runs.isEnding() && !this.runs.postpones(present.job(), Trigger.RETRY)) {
			LockName item = this.ready.iterator().next();
			this.ready.remove(item);
			this.busy.add(item);
			Runnable action = Objects.requireNonNull(this.actions.get(item));
			AtomicBoolean failure = this.failed;
			return () -> finish(item, present, reach(present, item, action, failure));
		}
		if (this.ready.isEmpty() && this.busy.isEmpty() && !this.ended) {
			this.ended = true;
			return present::end;
		}
		this.threads--;
		return null;
	}

	private boolean reach(ItemRound present, LockName item, Runnable action, AtomicBoolean failure) {
		try {
			return present.reach(item, action, failure);
		}
		catch (InterruptedException | RuntimeException ex) {
			if (!this.runs.isEnding() && present.job().fails(true)) {
				logger.atWarn()
					.addKeyValue("job", present.job().job().name())
					.log("Item {} waits until an instance can run it: {}", item, ex.getMessage());
			}
			return false;
		}
	}

	private synchronized void finish(LockName item, ItemRound its, boolean reached) {
		if (reached) {
			if (its.dueAt().equals(this.round.dueAt())) {
				this.done.add(item);
			}
			this.busy.remove(item);
			addIfOpen(item);
			return;
		}
		this.postponed.add(item);
		if (this.postponed.size() == 1) {
			this.runs.runAt(this.runs.now().plus(PAUSE), this::lookAgain);
		}
	}

	/** They go first, so that those of a dead instance do not wait for all others. */
	private synchronized void lookAgain() {
		List<LockName> others = List.copyOf(this.ready);
		this.ready.clear();
		this.postponed.forEach(this.busy::remove);
		this.postponed.forEach(this::addIfOpen);
		this.postponed.clear();
		this.ready.addAll(others);
		startThreads();
	}

}
