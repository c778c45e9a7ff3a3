package io.quorumlock.spring.schedule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The items that are ready to run, in one lane for each number of threads that the
 * application has asked for. Not thread-safe.
 *
 * @param <T> the type of the items
 */
final class ItemLanes<T> {

	/** By the most threads that a lane may have. */
	private final Map<Integer, Lane<T>> lanes = new TreeMap<>();

	Deque<T> items(int limit) {
		return lane(limit).items;
	}

	/** Counts the threads that are missing as started, and returns the lane of each. */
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
