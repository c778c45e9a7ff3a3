package io.quorumlock.spring.actuate.console;

import java.time.Instant;
import java.util.List;

import io.quorumlock.election.Leader;
import io.quorumlock.status.HeldLocks;
import org.jspecify.annotations.Nullable;

/**
 * The data that the console page shows about all instances. Waits are sorted longest
 * first, and the other events latest first.
 *
 * @param isHistoryLocal whether the waits and the losses are only those of the instance
 * that serves the page, because it gets no messages from the others
 */
record ConsoleOverview(String instance, String namespace, Instant at, StoreTable store, HeldLocks locks,
		List<Role> roles, List<HistoryEvent> waits, List<HistoryEvent> holds, List<HistoryEvent> losses,
		List<HistoryEvent> terms, boolean isHistoryLocal) {

	/**
	 * A role, with its leader if one is known, and the instance ids of its candidates.
	 */
	record Role(String name, @Nullable Leader leader, List<String> candidates) {
	}

}
