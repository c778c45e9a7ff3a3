package io.quorumlock.quorum.acquire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.FreeLockFinder.FreeLock;

/**
 * Chooses the further key of a request that needs any one of several in addition to its
 * lock. The lock and the chosen key become one ordinary lease with one token. So the
 * lease excludes whoever needs all of those keys, and it stands in the way of other such
 * requests only if they have no other key left. Confined to the engine's thread.
 */
final class KeyChoice {

	/**
	 * How often a key may be found free and then go to another caller, in addition to
	 * once for each key, before the request pauses or is refused.
	 */
	private static final int SPARE_TRIES = 8;

	private final LockName lock;

	private final List<String> keys;

	private String chosen;

	/** How often an attempt has failed although a later survey found no obstacle. */
	private int misses;

	/** The first of the keys is tried first. */
	KeyChoice(LockName lock, List<String> keys) {
		this.lock = lock;
		this.keys = keys;
		this.chosen = keys.get(0);
	}

	/** The lock without a further key. */
	LockName lock() {
		return this.lock;
	}

	/** The lock together with the key that was chosen last. */
	LockName chosen() {
		List<String> all = new ArrayList<>(this.lock.keys());
		all.add(this.chosen);
		return new LockName(this.lock.name(), all, this.lock.scope());
	}

	boolean hasTriesLeft() {
		return this.misses <= this.keys.size() + SPARE_TRIES;
	}

	/**
	 * Asks the nodes what is taken, and chooses a free key if there is one. One of the
	 * consumers is called, once.
	 */
	void survey(FreeLockFinder finder, Consumer<Obstacle> found, Consumer<AcquireResult> failed) {
		List<LockName> asked = new ArrayList<>();
		this.keys.forEach((key) -> asked.add(new LockName(this.lock.name(), List.of(key), this.lock.scope())));
		asked.add(this.lock);
		finder.find(asked, (free) -> found.accept(choose(free)), failed);
	}

	private Obstacle choose(List<FreeLock> free) {
		List<Integer> freeKeys = free.stream().map(FreeLock::index).filter((i) -> i < this.keys.size()).toList();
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

		/** The lock and the key that is chosen now were free. */
		NONE,

		/** The lock itself is taken. */
		LOCK,

		/** The lock is free, but all further keys are taken. */
		KEYS

	}

}
