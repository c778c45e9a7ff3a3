package io.quorumlock.simulation;

import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Predicate;

import io.quorumlock.jdbc.store.RollWrite;
import io.quorumlock.jdbc.store.StatusChange;
import io.quorumlock.jdbc.store.StatusTables;
import io.quorumlock.jdbc.store.StoredNotes;
import io.quorumlock.jdbc.store.StoredRoll;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Attendance;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RollChange;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.RollRecord;
import io.quorumlock.node.RollRules;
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
		return this.steps.step(() -> new StoredStatus(this.database.read(null, null), notes()));
	}

	private @Nullable StoredNotes notes() {
		Incarnation incarnation = this.database.incarnation;
		NodeNotes notes = this.database.notes();
		return (incarnation != null && notes != null) ? StoredNotes.of(incarnation, notes) : null;
	}

	@Override
	public StoredStatus beat(Operation.Beat beat) throws SQLException {
		if (beat.intent() == Operation.Intent.STAYS) {
			this.steps.step(() -> prolong(beat));
		}
		return this.steps.step(() -> readRoll(beat.id()));
	}

	/** Prolongs the roll and the entry. Prolonging the notes is left to the rules. */
	private boolean prolong(Operation.Beat beat) throws SQLException {
		this.database.requireWritable();
		SimulatedRoll stored = this.database.roll;
		RollEntry entry = stored.entries.get(beat.id());
		long now = this.database.nowMillis();
		if (!this.database.isPresent() || !SimulatedRoll.counts(entry, this.database.incarnation.startedAt(), now)) {
			return false;
		}
		long guard = beat.status().guardMillis();
		long rollMillis = RollRules.rollMillis(guard);
		RollRecord record = stored.record;
		if (record != null && record.state() == RollRecord.State.CURRENT && record.recountAt() > now
				&& record.goodUntil() >= now && record.goodUntil() < now + rollMillis
				&& record.roll().name() != beat.givenUp() && record.roll().name() == entry.roll()) {
			stored.record = new RollRecord(record.incarnation(), record.calledAt(), record.roll(), record.state(),
					record.takers(), now + RollRules.heldMillis(rollMillis), record.recountAt());
		}
		if (entry.expiresAt() < now + guard) {
			stored.entries.put(beat.id(), new RollEntry(entry.incarnation(), entry.enteredAt(), entry.roll(),
					now + RollRules.heldMillis(guard)));
		}
		return true;
	}

	private StoredStatus readRoll(String id) {
		boolean hasIncarnation = this.database.incarnation != null;
		return new StoredStatus(this.database.read(null, null), notes(), row(), this.database.entry(id),
				!hasIncarnation || (!skipsSessions() && this.database.hasSessionsOffTheRoll()),
				hasIncarnation && this.database.hasFormerEntries());
	}

	private boolean skipsSessions() {
		RollRecord record = this.database.roll();
		return record != null && record.incarnation() == this.database.incarnation.startedAt()
				&& record.state() == RollRecord.State.CURRENT && record.goodUntil() > 0;
	}

	final @Nullable StoredRoll row() {
		RollRecord record = this.database.roll();
		return (record != null) ? new StoredRoll(record, this.database.turnover) : null;
	}

	@Override
	public Attendance attendance(Incarnation incarnation) throws SQLException {
		this.steps.step(() -> {
			this.database.requireWritable();
			return this.database.roll.entries.values()
				.removeIf((entry) -> entry.expiresAt() <= this.database.nowMillis());
		});
		return count(incarnation, (entry) -> true);
	}

	final Attendance count(Incarnation incarnation, Predicate<RollEntry> counts) throws SQLException {
		return this.steps.step(() -> Attendance.of(this.database.roll.entries.values()
			.stream()
			.filter((entry) -> entry.incarnation() == incarnation.startedAt() && counts.test(entry))
			.toList()));
	}

	/**
	 * Unlike the real statement, this one also renews an entry that has expired since it
	 * was read. That stands for a commit that comes late.
	 */
	@Override
	public boolean change(RollWrite write) throws SQLException {
		return this.steps.step(() -> {
			this.database.requireWritable();
			if (!this.database.isPresent() || this.database.incarnation.startedAt() != write.next().incarnation()
					|| !allowsRoll(write, row()) || !allowsEntry(write)) {
				return false;
			}
			RollRecord record = write.isRelative() ? added(write, this.database.roll()) : write.next();
			this.database.roll.store(write.id(), new RollChange(record, entry(write)));
			this.database.turnover += write.turnover();
			this.database.publish(write.messages());
			return true;
		});
	}

	boolean allowsRoll(RollWrite write, @Nullable StoredRoll row) {
		if (!write.isRelative() || row == null) {
			return Objects.equals(write.former(), row);
		}
		RollRecord read = write.former().record();
		RollRecord stored = row.record();
		return stored.incarnation() == read.incarnation() && stored.roll().equals(read.roll())
				&& stored.state() == read.state();
	}

	boolean allowsEntry(RollWrite write) {
		RollEntry stored = this.database.entry(write.id());
		return Objects.equals(write.formerEntry(), stored) || (write.enters() && stored == null);
	}

	RollRecord added(RollWrite write, RollRecord stored) {
		RollRecord next = write.next();
		return new RollRecord(next.incarnation(), next.calledAt(), next.roll(), next.state(),
				stored.takers() + write.addedTakers(), Math.max(stored.goodUntil(), next.goodUntil()),
				Math.max(stored.recountAt(), next.recountAt()));
	}

	@Nullable RollEntry entry(RollWrite write) {
		RollEntry next = write.nextEntry();
		return write.enters() ? new RollEntry(next.incarnation(), this.database.nowMicros(), 0, next.expiresAt())
				: next;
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
