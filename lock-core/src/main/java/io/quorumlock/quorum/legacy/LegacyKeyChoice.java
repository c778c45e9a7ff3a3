package io.quorumlock.quorum.legacy;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LockName;

/**
 * Chooses the legacy key that a {@link LegacyKeyAcquisition} asks for, from what a survey
 * has found free. Only the engine thread uses this class.
 */
final class LegacyKeyChoice {

	/**
	 * Limits how often another caller may snatch a key that was found free. The request
	 * pauses or is refused after one miss for each key plus this many.
	 */
	private static final int SPARE_TRIES = 8;

	private final LockName lock;

	private final List<String> keys;

	private String chosen;

	/** How often an attempt has failed although a later survey found no obstacle. */
	private int misses;

	/** Creates a choice that tries the first key first. */
	LegacyKeyChoice(LockName lock, List<String> keys) {
		this.lock = lock;
		this.keys = keys;
		this.chosen = keys.get(0);
	}

	/** Returns the lock without an additional key. */
	LockName lock() {
		return this.lock;
	}

	/** Returns the lock together with the currently chosen key. */
	LockName chosen() {
		List<String> all = new ArrayList<>(this.lock.keys());
		all.add(this.chosen);
		return new LockName(this.lock.name(), all, this.lock.scope());
	}

	boolean hasTriesLeft() {
		return this.misses <= this.keys.size() + SPARE_TRIES;
	}

	/** Returns the locks to ask the nodes about: each key, and then the lock itself. */
	List<LockName> candidates() {
		List<LockName> asked = new ArrayList<>();
		this.keys.forEach((key) -> asked.add(new LockName(this.lock.name(), List.of(key), this.lock.scope())));
		asked.add(this.lock);
		return asked;
	}

	/**
	 * Chooses a free key if there is one.
	 * @param free the indexes of the {@link #candidates()} that are free
	 */
	Obstacle choose(List<Integer> free) {
		List<Integer> freeKeys = free.stream().filter((i) -> i < this.keys.size()).toList();
		if (!freeKeys.isEmpty()) {
			this.chosen = this.keys.get(freeKeys.get(0));
		}
		boolean lockIsFree = free.size() > freeKeys.size();
		if (!lockIsFree) {
			return Obstacle.LOCK;
		}
		if (freeKeys.isEmpty()) {
			return Obstacle.KEYS;
		}
		this.misses++;
		return Obstacle.NONE;
	}

	/** What keeps the request from being granted. */
	enum Obstacle {

		/** There is no obstacle: the lock and the newly chosen key are both free. */
		NONE,

		/** The lock itself is taken. */
		LOCK,

		/** The lock is free, but all additional keys are taken. */
		KEYS

	}

}
