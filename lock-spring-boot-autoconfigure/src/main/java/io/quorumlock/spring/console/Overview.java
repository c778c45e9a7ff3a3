package io.quorumlock.spring.console;

import java.time.Instant;
import java.util.List;

import io.quorumlock.HeldLocks;
import io.quorumlock.QuorumHealth;
import io.quorumlock.election.Leader;
import org.jspecify.annotations.Nullable;

/**
 * All that the page shows.
 *
 * @param instance the public id of the instance that was asked
 * @param namespace the namespace of its locks
 * @param locks the locks that are held, on all instances
 * @param waits the longest waits, the longest first
 * @param holds who has held which lock in the last seconds
 * @param losses the lost leases, the latest first
 * @param terms the terms of leaders, the latest first
 * @param release where to take a lock away, {@code null} if that is not allowed
 * @param stepDown where to change a leader, {@code null} if that is not allowed
 */
record Overview(String instance, String namespace, Instant at, QuorumHealth health, HeldLocks locks, List<Role> roles,
		List<Note> waits, List<Note> holds, List<Note> losses, List<Note> terms, @Nullable String release,
		@Nullable String stepDown) {

	/** A role, its leader if one is known, and the ids of those who could lead it. */
	record Role(String name, @Nullable Leader leader, List<String> candidates) {
	}

}
