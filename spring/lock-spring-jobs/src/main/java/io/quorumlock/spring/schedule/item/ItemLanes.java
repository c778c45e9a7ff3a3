package io.quorumlock.spring.schedule.item;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The items that are ready to run. Each call of {@code forEach} says how many threads may
 * work on its items, and all items with the same limit share a <em>lane</em>: a queue and
 * a count of its threads. Not thread-safe; the monitor of the {@link ItemQueue} guards
 * it.
 *
 * @param <T> the type of the items
 */
final class ItemLanes<T> {

	/** The lanes by their thread limit, which also identifies a lane. */
	private final Map<Integer, Lane<T>> lanes = new TreeMap<>();

	Deque<T> items(int limit) {
		return lane(limit).items;
	}

	/**
	 * Returns the lane of each thread that the caller must start, and counts these
	 * threads as started.
	 */
	List<Integer> addThreads() {
		List<Integer> added = new ArrayList<>();
		this.lanes.forEach((limit, lane) -> {
			int missing = Math.min(limit - lane.threads, lane.items.size());
			added.addAll(Collections.nCopies(missing, limit));
			lane.threads += missing;
		});
		return added;
	}

	void removeThread(int limit) {
		lane(limit).threads--;
		this.lanes.values().removeIf((lane) -> lane.threads == 0 && lane.items.isEmpty());
	}

	boolean hasThreads() {
		return this.lanes.values().stream().anyMatch((lane) -> lane.threads > 0);
	}

	private Lane<T> lane(int limit) {
		return this.lanes.computeIfAbsent(limit, (first) -> new Lane<>());
	}

	private static final class Lane<T> {

		private final Deque<T> items = new ArrayDeque<>();

		private int threads;

	}

}
