package io.quorumlock.quorum.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.LockName;

/**
 * The first pairs of names that calls have taken, as the edges of a directed graph. Any
 * thread may call {@link #isNews}. The other methods need a common lock.
 */
final class LockOrderGraph {

	static final int MAX_PAIRS = 1000;

	private final Set<LockPair> pairs = ConcurrentHashMap.newKeySet();

	/** The edges that begin at each name. */
	private final Map<LockName, List<ObservedLockPair>> edges = new ConcurrentHashMap<>();

	/** Returns whether a pair is unknown, and could be stored or could close a ring. */
	boolean isNews(LockPair pair) {
		return !this.pairs.contains(pair) && (this.pairs.size() < MAX_PAIRS || this.edges.containsKey(pair.then()));
	}

	/** Stores a pair, unless it is known or the graph is full. */
	void add(ObservedLockPair observed) {
		if (this.pairs.size() < MAX_PAIRS && !this.pairs.contains(observed.pair())) {
			// The edge comes first, so that a full graph has all its edges
			this.edges.computeIfAbsent(observed.pair().first(), (name) -> new ArrayList<>(2)).add(observed);
			this.pairs.add(observed.pair());
		}
	}

	/**
	 * Returns the shortest chain of pairs that leads from one name to another name, or an
	 * empty list if there is none.
	 */
	List<ObservedLockPair> path(LockName from, LockName to) {
		Map<LockName, ObservedLockPair> reachedBy = new HashMap<>();
		Queue<LockName> open = new ArrayDeque<>(List.of(from));
		while (!open.isEmpty() && !reachedBy.containsKey(to)) {
			for (ObservedLockPair edge : this.edges.getOrDefault(open.remove(), List.of())) {
				LockName next = edge.pair().then();
				if (!next.equals(from) && reachedBy.putIfAbsent(next, edge) == null) {
					open.add(next);
				}
			}
		}
		List<ObservedLockPair> path = new ArrayList<>();
		for (ObservedLockPair edge = reachedBy.get(to); edge != null; edge = reachedBy.get(edge.pair().first())) {
			path.add(edge);
		}
		Collections.reverse(path);
		return path;
	}

}
