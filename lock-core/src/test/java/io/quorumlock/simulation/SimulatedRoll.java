package io.quorumlock.simulation;

import java.util.HashMap;
import java.util.Map;

import io.quorumlock.node.Attendance;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.RollChange;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.RollRecord;
import org.jspecify.annotations.Nullable;

/** What a {@link SimulatedNode} stores for the roll call and for its restart guard. */
final class SimulatedRoll {

	final Map<String, RollEntry> entries = new HashMap<>();

	@Nullable RollRecord record;

	/** The entry of version 0.4 that lasts longest. */
	@Nullable RollEntry formerEntry;

	@Nullable NodeNotes notes;

	/** How often a quarantine was lifted, which no loss resets. */
	long lifts;

	void store(String id, RollChange change) {
		this.record = change.record();
		this.entries.compute(id, (same, former) -> change.entry());
	}

	Attendance attendance(long incarnation, long nowMillis) {
		this.entries.values().removeIf((entry) -> !counts(entry, incarnation, nowMillis));
		return Attendance.of(this.entries.values());
	}

	static boolean counts(@Nullable RollEntry entry, long incarnation, long nowMillis) {
		return entry != null && entry.incarnation() == incarnation && entry.expiresAt() > nowMillis;
	}

	void clear() {
		this.entries.clear();
		this.record = null;
		this.formerEntry = null;
		this.notes = null;
	}

	/** Returns a task that puts the present state back. */
	Runnable snapshot() {
		Map<String, RollEntry> oldEntries = Map.copyOf(this.entries);
		RollRecord oldRecord = this.record;
		RollEntry oldFormerEntry = this.formerEntry;
		NodeNotes oldNotes = this.notes;
		return () -> {
			clear();
			this.entries.putAll(oldEntries);
			this.record = oldRecord;
			this.formerEntry = oldFormerEntry;
			this.notes = oldNotes;
		};
	}

}
