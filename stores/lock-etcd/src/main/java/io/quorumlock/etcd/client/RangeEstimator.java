package io.quorumlock.etcd.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates how far a range must reach to fill a page. etcd counts all keys of a range,
 * however few it returns, and the writes of all clients wait meanwhile. A page of a large
 * store is therefore first asked for among the keys that begin like those of the page
 * before. A wrong guess only costs a request. Not thread-safe.
 */
final class RangeEstimator {

	/** How many ever wider ranges are tried before the whole range. */
	private static final int TRIES = 5;

	/** Enough for the cleanup and for the listings that are under way. */
	private static final int MAX_GUESSES = 32;

	private static final String LAST_CHARACTER = Character.toString(Character.MAX_CODE_POINT);

	/** For the start of a page, how its last key may begin. The least used is first. */
	private final Map<Start, String> guesses = new LinkedHashMap<>(16, 0.75f, true);

	/** Returns the ends of the ranges to try for a page, the nearest first. */
	List<String> of(String prefix, String after) {
		String guess = this.guesses.getOrDefault(new Start(prefix, after), "");
		List<String> ends = new ArrayList<>();
		for (int length = guess.length(); length > prefix.length() && ends.size() < TRIES; length--) {
			if (!Character.isHighSurrogate(guess.charAt(length - 1))) {
				ends.add(guess.substring(0, length) + LAST_CHARACTER);
			}
		}
		return ends;
	}

	/**
	 * Learns from a page.
	 * @param keys the keys of a page that has a successor, or an empty list for the last
	 * page
	 */
	void note(String prefix, String after, List<String> keys) {
		Start start = new Start(prefix, after);
		this.guesses.remove(start);
		if (keys.size() < 2) {
			return;
		}
		// The first half may still belong to another lock
		String last = keys.get(keys.size() - 1);
		String middle = keys.get((keys.size() - 1) / 2);
		String guess = last.substring(0, Arrays.mismatch(middle.toCharArray(), last.toCharArray()));
		this.guesses.put(new Start(prefix, last), guess);
		if (after.isEmpty()) {
			// The first page is read again and again
			this.guesses.put(start, guess);
		}
		while (this.guesses.size() > MAX_GUESSES) {
			this.guesses.remove(this.guesses.keySet().iterator().next());
		}
	}

	private record Start(String prefix, String after) {
	}

}
