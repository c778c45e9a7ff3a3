package io.quorumlock.simulation;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import io.quorumlock.jdbc.store.StatusChange;
import io.quorumlock.jdbc.store.StatusTables;
import io.quorumlock.jdbc.store.StoredNotes;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RollEntry;
import org.jspecify.annotations.Nullable;

/**
 * The statements about a {@link SimulatedDatabase} as a whole, each in a step of its own.
 * An older version neither reads nor writes notes.
 */
class StatusSteps implements StatusTables {

	final SimulatedDatabase database;

	final StatementSteps steps;

	StatusSteps(SimulatedDatabase database, StatementSteps steps) {
		this.database = database;
		this.steps = steps;
	}

	@Override
	public boolean callsRoll() {
		return this.steps.caller() == Participation.TAKES_PART;
	}

	@Override
	public StoredStatus read() throws SQLException {
		return this.steps.step(() -> new StoredStatus(this.database.read(null, null), notes(), List.of(), true));
	}

	private @Nullable StoredNotes notes() {
		Incarnation incarnation = this.database.incarnation;
		NodeNotes notes = this.database.notes();
		return (incarnation != null && notes != null) ? StoredNotes.of(incarnation, notes) : null;
	}

	@Override
	public StoredStatus beat(Operation.Beat beat) throws SQLException {
		this.steps.step(() -> writeEntry(beat));
		return this.steps.step(this::readEntries);
	}

	/** Writes the entry, and returns it. Prolonging the notes is left to the rules. */
	final @Nullable RollEntry writeEntry(Operation.Beat beat) throws SQLException {
		this.database.requireWritable();
		if (!this.database.isPresent() || this.database.mark() == null) {
			return null;
		}
		return this.database.roll.entries.compute(beat.id(),
				(id, stored) -> this.database.rules.statusRules().entry(beat, stored, this.database));
	}

	final StoredStatus readEntries() {
		Incarnation incarnation = this.database.incarnation;
		List<RollEntry> entries = this.database.entries()
			.stream()
			.filter((entry) -> incarnation != null && entry.incarnation() == incarnation.startedAt())
			.toList();
		return new StoredStatus(this.database.read(null, null), notes(), entries,
				this.database.hasSessionsOffTheRoll());
	}

	@Override
	public void removeEntryIfExpired(String id, Incarnation incarnation) throws SQLException {
		this.steps.step(() -> {
			this.database.requireWritable();
			return this.database.roll.entries.computeIfPresent(id,
					(key, entry) -> (entry.expiresAt() > this.database.nowMillis()) ? entry : null);
		});
	}

	@Override
	public boolean hasSessionBeyond(Incarnation incarnation, long millis) throws SQLException {
		return this.steps.step(() -> this.database.hasSessionBeyond(millis));
	}

	@Override
	public boolean change(StatusChange change) throws SQLException {
		return this.steps.step(() -> {
			if (!allows(change)) {
				return false;
			}
			lowerLongestLease(change);
			store(change);
			return true;
		});
	}

	/** Returns whether the conditions of the statements hold. */
	final boolean allows(StatusChange change) throws SQLException {
		this.database.requireWritable();
		requireGuardThatSurvives();
		return this.database.isPresent() && change.former().equals(this.database.incarnation)
				&& (change.nextNotes() == null || Objects.equals(change.formerNotes(), notes()))
				&& !(change.isFall() && this.database.hasSessionBeyond(change.lastExpiry()));
	}

	/**
	 * An instance that tells the guard which the node already has relies on the time that
	 * survives crashes, without writing it. That time must therefore never be shorter.
	 */
	private void requireGuardThatSurvives() {
		Long surviving = this.database.longestLeaseMillis();
		if (this.database.isPresent() && surviving != null
				&& Math.max(0, surviving) < this.database.incarnation().longestLeaseMillis()) {
			throw new Violation("G1", "A crash would leave a shorter guard than the node has");
		}
	}

	final void lowerLongestLease(StatusChange change) {
		if (change.isFall()) {
			this.database.lowerLongestLease(change.former().longestLeaseMillis(), change.next().longestLeaseMillis());
		}
	}

	final void store(StatusChange change) {
		if (this.steps.caller() != Participation.OLDER_VERSION) {
			if (change.nextNotes() != null) {
				this.database.roll.notes = change.nextNotes().notes();
			}
		}
		else if (change.next().longestLeaseMillis() != change.former().longestLeaseMillis()) {
			// The notes name the longest lease time, and no longer count
			this.database.roll.notes = null;
		}
		this.database.change(change.next());
	}

}
