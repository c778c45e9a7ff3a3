package io.quorumlock.spring.actuate;

import java.util.Collection;
import java.util.function.BiPredicate;

import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * What this instance knows about the fenced transactions of its lock holders. A forced
 * release does not end such a transaction, which then blocks the next holder. Internal:
 * may change in any version.
 *
 * @param jdbc tells whether a JDBC transaction of this instance is open under a lock and
 * a token, or is {@code null} if no such transactions are fenced
 * @param fencesOthers whether other transactions are fenced, about which nothing is known
 */
public record BlockingTransactions(@Nullable BiPredicate<LockName, Long> jdbc, boolean fencesOthers) {

	private static final String REMEDY = " until it ends. The log of an instance that waits for it says how to end it";

	private static final String POSSIBLE = ". If the holder has an open transaction, "
			+ "that transaction still blocks the lock" + REMEDY;

	/**
	 * Returns what to add to the answer if this instance has released a lock.
	 * @param tokens the tokens of the callers that have lost the lock
	 */
	String afterRelease(LockName lock, Collection<Long> tokens) {
		BiPredicate<LockName, Long> isOpen = this.jdbc;
		if (isOpen != null && tokens.stream().anyMatch((token) -> isOpen.test(lock, token))) {
			return ". The holder's transaction is still open, and blocks the lock" + REMEDY;
		}
		return this.fencesOthers ? POSSIBLE : "";
	}

	/** Returns what to add to the answer if another instance is asked for a release. */
	String afterRequest() {
		return (this.jdbc != null || this.fencesOthers) ? POSSIBLE : "";
	}

}
