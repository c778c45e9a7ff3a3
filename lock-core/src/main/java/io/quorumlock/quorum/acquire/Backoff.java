package io.quorumlock.quorum.acquire;

import java.util.LinkedHashMap;
import java.util.Map;

import io.quorumlock.LockName;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.time.Entropy;

/**
 * How long to pause between two attempts at a lock: longer after each, with jitter, and
 * longer from the start if the lock was contended recently. After the multiplicative
 * increase and linear decrease of Bharghavan, Demers, Shenker, Zhang, "MACAW: A Media
 * Access Protocol for Wireless LAN's" (SIGCOMM 1994). Used on the engine's thread only.
 */
final class Backoff {

	/** The number of locks whose contention is remembered. */
	private static final int LOCKS = 256;

	/** Higher levels save requests, but leave the lock unused for longer. */
	private static final int HIGHEST_LEVEL = 3;

	private final RetrySettings settings;

	private final Entropy entropy;

	/** The number of steps by which the first pause is longer, for the latest locks. */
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

	/** The pause after one or more failed attempts. */
	long pauseNanos(LockName lock, int failed) {
		return pauseNanos(level(lock) + failed);
	}

	/** The first, second, … pause in a row, regardless of earlier contention. */
	long pauseNanos(int step) {
		double chance = 1 - this.settings.jitter() * this.entropy.fraction();
		return (long) (this.settings.intervalNanos(step) * chance);
	}

	void succeeded(LockName lock, int failed) {
		int level = Math.min(level(lock) + failed - 1, HIGHEST_LEVEL);
		if (level > 0) {
			this.levels.put(lock, level);
		}
		else {
			this.levels.remove(lock);
		}
	}

	private int level(LockName lock) {
		return this.levels.getOrDefault(lock, 0);
	}

}
