package io.quorumlock.spring.reads.jpa;

import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;

/**
 * Remembers that Hibernate lacks something that the refresh uses. The refresh then ends
 * for good, because a {@link SessionHistory} with gaps would take a session's own work
 * for that of another holder. The state is static, as the classes are linked only once.
 */
final class HibernateLinkage {

	private static final AtomicBoolean broken = new AtomicBoolean();

	private HibernateLinkage() {
	}

	static boolean isBroken() {
		return broken.get();
	}

	/** Ends the refresh, and warns of the first failure. */
	static void recordFailure(Throwable failure) {
		if (broken.compareAndSet(false, true)) {
			IncompatibleLibraryWarning
				.warn("Entities that Hibernate has read before a lock are no longer refreshed, so a locked method that "
						+ "uses them may lose updates", failure.toString(), failure);
		}
	}

}
