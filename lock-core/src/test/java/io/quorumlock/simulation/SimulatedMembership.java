package io.quorumlock.simulation;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

import io.quorumlock.node.MemberCount;
import io.quorumlock.node.MembershipChange;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.NodeMetadata;
import org.jspecify.annotations.Nullable;

/** What a {@link SimulatedNode} stores for the roll call and for its restart guard. */
public final class SimulatedMembership {

	public final Map<String, MembershipEntry> entries = new HashMap<>();

	public @Nullable MembershipViewRecord record;

	/** The entry of version 0.4 that lasts longest. */
	public @Nullable MembershipEntry formerEntry;

	public @Nullable NodeMetadata metadata;

	/** How often a quarantine was ended early, which no loss resets. */
	long earlyEnds;

	public void store(String id, MembershipChange change) {
		this.record = change.record();
		this.entries.compute(id, (same, former) -> change.entry());
	}

	MemberCount attendance(long incarnation, long nowMillis) {
		this.entries.values().removeIf((entry) -> !counts(entry, incarnation, nowMillis));
		return count(this.entries.values());
	}

	public static boolean counts(@Nullable MembershipEntry entry, long incarnation, long nowMillis) {
		return entry != null && entry.incarnation() == incarnation && entry.expiresAt() > nowMillis;
	}

	void clear() {
		this.entries.clear();
		this.record = null;
		this.formerEntry = null;
		this.metadata = null;
	}

	/** Returns a task that puts the present state back. */
	Runnable snapshot() {
		Map<String, MembershipEntry> oldEntries = Map.copyOf(this.entries);
		MembershipViewRecord oldRecord = this.record;
		MembershipEntry oldFormerEntry = this.formerEntry;
		NodeMetadata oldMetadata = this.metadata;
		return () -> {
			clear();
			this.entries.putAll(oldEntries);
			this.record = oldRecord;
			this.formerEntry = oldFormerEntry;
			this.metadata = oldMetadata;
		};
	}

	/** Counts entries, none of which has expired. */
	public static MemberCount count(Collection<MembershipEntry> entries) {
		long firstExpiry = Long.MAX_VALUE;
		long presentSince = Long.MAX_VALUE;
		for (MembershipEntry entry : entries) {
			firstExpiry = Math.min(firstExpiry, entry.expiresAt());
			presentSince = Math.min(presentSince, (entry.view() != 0) ? 0 : entry.enteredAt());
		}
		return new MemberCount(entries.size(), firstExpiry, presentSince);
	}

}
