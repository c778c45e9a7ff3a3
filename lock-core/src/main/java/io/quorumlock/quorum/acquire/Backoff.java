package io.quorumlock.quorum.acquire;

import java.util.LinkedHashMap;
import java.util.Map;

import io.quorumlock.LockName;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.time.Entropy;

/**
 * Computes the pause between two attempts at a lock. The pause grows with each failed
 * attempt and has jitter. It is longer from the start if the lock was contended recently.
 * Only the engine thread uses this class.
 * <p>
 * The design follows the multiplicative increase and linear decrease in Bharghavan,
 * Demers, Shenker and Zhang, "MACAW: A Media Access Protocol for Wireless LAN's" (SIGCOMM
 * 1994).
 */
final class Backoff {

	/** The number of locks whose contention is remembered. */
	private static final int LOCKS = 256;

	/** The highest level. More would save requests, but leave the lock unused longer. */
	private static final int HIGHEST_LEVEL = 3;

	private final RetrySettings settings;

	private final Entropy entropy;

	/**
	 * The level of each recently contended lock, which is the number of backoff steps
	 * that its first pause skips.
	 */
	private final Map<LockName, Integer> levels = new LinkedHashMap<>(16, 0.75F, true) {

		@Override
		protected boolean removeEldestEntry(Map.Entry<LockName, Integer> eldest) {
			return size() > LOCKS;
		}

	};

	Backoff(RetrySettings settings, Entropy entropy) {
		this.settings = settings;
		this.entropy = entropy;
	}

	/** Returns the pause after the given number of failed attempts at a lock. */
	long pauseNanos(LockName lock, int failed) {
		return pauseNanos(level(lock) + failed);
	}

	/** Returns the pause of a step, counted from 1, regardless of earlier contention. */
	long pauseNanos(int step) {
		double chance = 1 - this.settings.jitter() * this.entropy.fraction();
		return (long) (this.settings.intervalNanos(step) * chance);
	}

	/**
	 * Returns the pause of a waiter that has a minority of grants and sees no holder. A
	 * holder may need them all the same, so the pause is never longer than with the
	 * default settings.
	 */
	long pauseWithGrantsNanos() {
		RetrySettings usual = RetrySettings.DEFAULTS;
		return Math.min(pauseNanos(1), (long) (usual.intervalNanos(1) * (1 - usual.jitter() * chance())));
	}

	/**
	 * Raises the lock's level after a hard acquisition, or lowers it after an easy one.
	 */
	void succeeded(LockName lock, int failed) {
		int level = Math.min(level(lock) + failed - 1, HIGHEST_LEVEL);
		if (level > 0) {
			this.levels.put(lock, level);
		}
		else {
			this.levels.remove(lock);
		}
	}

	/** Returns a random number from 0 to 1. */
	double chance() {
		return this.entropy.fraction();
	}

	private int level(LockName lock) {
		return this.levels.getOrDefault(lock, 0);
	}

}
