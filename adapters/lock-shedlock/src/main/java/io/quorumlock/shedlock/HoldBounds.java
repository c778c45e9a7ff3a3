package io.quorumlock.shedlock;

import java.time.Duration;

import net.javacrumbs.shedlock.core.LockConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * ShedLock's {@code lockAtMostFor} and {@code lockAtLeastFor}, in the form that a lease
 * accepts.
 *
 * @param max the longest time to hold the lock, even if the task is still running
 * @param min the shortest time to hold the lock, even if the task is done, or
 * {@code null} if there is no minimum
 */
record HoldBounds(Duration max, @Nullable Duration min) {

	/** The smallest value of {@code max}. ShedLock allows zero, but a lease does not. */
	private static final Duration SHORTEST = Duration.ofMillis(1);

	static HoldBounds of(LockConfiguration configuration) {
		Duration most = configuration.getLockAtMostFor();
		Duration least = configuration.getLockAtLeastFor();
		return new HoldBounds((most.compareTo(SHORTEST) < 0) ? SHORTEST : most,
				(least.isZero() || least.isNegative()) ? null : least);
	}

}
