package io.quorumlock.spring.console;

import java.time.Instant;
import java.util.List;

import io.quorumlock.HeldLocks;
import io.quorumlock.QuorumHealth;
import io.quorumlock.election.Leader;
import org.jspecify.annotations.Nullable;

/**
 * All that the page shows, of all instances: the longest waits and the latest losses and
 * terms first. The address of an action is {@code null} if it is not allowed.
 */
record Overview(String instance, String namespace, Instant at, QuorumHealth health, HeldLocks locks, List<Role> roles,
		List<Note> waits, List<Note> holds, List<Note> losses, List<Note> terms, @Nullable String release,
		@Nullable String stepDown) {

	/** A role, its leader if one is known, and the ids of those who could lead it. */
	record Role(String name, @Nullable Leader leader, List<String> candidates) {
	}

}
