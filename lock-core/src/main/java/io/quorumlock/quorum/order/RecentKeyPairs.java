package io.quorumlock.quorum.order;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The pairs of keys that calls have taken most recently. Keys come from data, so old
 * pairs have to make room for new ones. This class is not thread-safe.
 */
final class RecentKeyPairs {

	static final int MAX_PAIRS = 1000;

	/** The pairs, the least recently taken first. */
	private final Map<LockPair, ObservedLockPair> pairs = new LinkedHashMap<>();

	/** Returns where the same two keys were last taken in the opposite order. */
	@Nullable ObservedLockPair opposite(LockPair pair) {
		return this.pairs.get(pair.reversed());
	}

	void add(ObservedLockPair observed) {
		this.pairs.remove(observed.pair());
		this.pairs.put(observed.pair(), observed);
		if (this.pairs.size() > MAX_PAIRS) {
			this.pairs.remove(this.pairs.keySet().iterator().next());
		}
	}

}
