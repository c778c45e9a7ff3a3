package io.quorumlock.simulation;

import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Predicate;

import io.quorumlock.jdbc.store.MembershipWrite;
import io.quorumlock.jdbc.store.NodeStatusTables;
import io.quorumlock.jdbc.store.StatusChange;
import io.quorumlock.jdbc.store.StoredMembershipView;
import io.quorumlock.jdbc.store.StoredNodeMetadata;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MemberCount;
import io.quorumlock.node.MembershipChange;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The statements about a {@link SimulatedDatabase} as a whole, each in a step of its own.
 * An older version neither reads nor writes metadata.
 */
class StatusSteps implements NodeStatusTables {

	final SimulatedDatabase database;

	final StatementSteps steps;

	StatusSteps(SimulatedDatabase database, StatementSteps steps) {
		this.database = database;
		this.steps = steps;
	}

	@Override
	public boolean usesRollCall() {
		return this.steps.caller() == Participation.TAKES_PART;
	}

	@Override
	public StoredStatus read() throws SQLException {
		return this.steps.step(() -> new StoredStatus(this.database.read(null, null), metadata()));
	}

	private @Nullable StoredNodeMetadata metadata() {
		Incarnation incarnation = this.database.incarnation;
		NodeMetadata metadata = this.database.metadata();
		return (incarnation != null && metadata != null) ? StoredNodeMetadata.of(incarnation, metadata) : null;
	}

	@Override
	public StoredStatus heartbeat(Operation.Heartbeat heartbeat) throws SQLException {
		if (heartbeat.intent() == Operation.Intent.STAYS) {
			this.steps.step(() -> prolong(heartbeat));
		}
		return this.steps.step(() -> readView(heartbeat.id()));
	}

	/** Prolongs the view and the entry. Prolonging the metadata is left to the rules. */
	private boolean prolong(Operation.Heartbeat heartbeat) throws SQLException {
		this.database.requireWritable();
		SimulatedMembership stored = this.database.view;
		MembershipEntry entry = stored.entries.get(heartbeat.id());
		long now = this.database.nowMillis();
		if (!this.database.isPresent()
				|| !SimulatedMembership.counts(entry, this.database.incarnation.startedAt(), now)) {
			return false;
		}
		long guard = heartbeat.status().guardMillis();
		long viewMillis = MembershipRules.viewMillis(guard);
		MembershipViewRecord record = stored.record;
		if (record != null && record.state() == MembershipViewRecord.State.CURRENT && record.recountAt() > now
				&& record.goodUntil() >= now && record.goodUntil() < now + viewMillis
				&& record.view().name() != heartbeat.givenUp() && record.view().name() == entry.view()) {
			stored.record = new MembershipViewRecord(record.incarnation(), record.calledAt(), record.view(),
					record.state(), record.takers(), now + MembershipRules.heldMillis(viewMillis), record.recountAt());
		}
		if (entry.expiresAt() < now + guard) {
			stored.entries.put(heartbeat.id(), new MembershipEntry(entry.incarnation(), entry.enteredAt(), entry.view(),
					now + MembershipRules.heldMillis(guard)));
		}
		return true;
	}

	private StoredStatus readView(String id) {
		boolean hasIncarnation = this.database.incarnation != null;
		return new StoredStatus(this.database.read(null, null), metadata(), row(), this.database.entry(id),
				!hasIncarnation || (!skipsSessions() && this.database.hasSessionsOutsideRollCall()),
				hasIncarnation && this.database.hasLegacyEntries());
	}

	private boolean skipsSessions() {
		MembershipViewRecord record = this.database.view();
		return record != null && record.incarnation() == this.database.incarnation.startedAt()
				&& record.state() == MembershipViewRecord.State.CURRENT && record.goodUntil() > 0;
	}

	final @Nullable StoredMembershipView row() {
		MembershipViewRecord record = this.database.view();
		return (record != null) ? new StoredMembershipView(record, this.database.turnover) : null;
	}

	@Override
	public MemberCount attendance(Incarnation incarnation) throws SQLException {
		this.steps.step(() -> {
			this.database.requireWritable();
			return this.database.view.entries.values()
				.removeIf((entry) -> entry.expiresAt() <= this.database.nowMillis());
		});
		return count(incarnation, (entry) -> true);
	}

	final MemberCount count(Incarnation incarnation, Predicate<MembershipEntry> counts) throws SQLException {
		return this.steps.step(() -> SimulatedMembership.count(this.database.view.entries.values()
			.stream()
			.filter((entry) -> entry.incarnation() == incarnation.startedAt() && counts.test(entry))
			.toList()));
	}

	/**
	 * Unlike the real statement, this one also renews an entry that has expired since it
	 * was read. That stands for a commit that comes late.
	 */
	@Override
	public boolean change(MembershipWrite write) throws SQLException {
		return this.steps.step(() -> {
			this.database.requireWritable();
			if (!this.database.isPresent() || this.database.incarnation.startedAt() != write.next().incarnation()
					|| !allowsView(write, row()) || !allowsEntry(write)) {
				return false;
			}
			MembershipViewRecord record = write.isRelative() ? added(write, this.database.view()) : write.next();
			this.database.view.store(write.id(), new MembershipChange(record, entry(write)));
			this.database.turnover += write.turnover();
			this.database.publish(write.messages());
			return true;
		});
	}

	boolean allowsView(MembershipWrite write, @Nullable StoredMembershipView row) {
		if (!write.isRelative() || row == null) {
			return Objects.equals(write.former(), row);
		}
		MembershipViewRecord read = write.former().record();
		MembershipViewRecord stored = row.record();
		return stored.incarnation() == read.incarnation() && stored.view().equals(read.view())
				&& stored.state() == read.state();
	}

	boolean allowsEntry(MembershipWrite write) {
		MembershipEntry stored = this.database.entry(write.id());
		return Objects.equals(write.formerEntry(), stored) || (write.enters() && stored == null);
	}

	MembershipViewRecord added(MembershipWrite write, MembershipViewRecord stored) {
		MembershipViewRecord next = write.next();
		return new MembershipViewRecord(next.incarnation(), next.calledAt(), next.view(), next.state(),
				stored.takers() + write.addedTakers(), Math.max(stored.goodUntil(), next.goodUntil()),
				Math.max(stored.recountAt(), next.recountAt()));
	}

	@Nullable MembershipEntry entry(MembershipWrite write) {
		MembershipEntry next = write.nextEntry();
		return write.enters() ? new MembershipEntry(next.incarnation(), this.database.nowMicros(), 0, next.expiresAt())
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
				&& (change.nextMetadata() == null || Objects.equals(change.formerMetadata(), metadata()))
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
			if (change.nextMetadata() != null) {
				this.database.view.metadata = change.nextMetadata().metadata();
			}
		}
		else if (change.next().longestLeaseMillis() != change.former().longestLeaseMillis()) {
			// The metadata names the longest lease time, and no longer counts
			this.database.view.metadata = null;
		}
		this.database.change(change.next());
	}

}
