package io.quorumlock.simulation;

import java.sql.SQLException;

import io.quorumlock.jdbc.store.MembershipWrite;
import io.quorumlock.jdbc.store.StatusChange;
import io.quorumlock.jdbc.store.StoredMembershipView;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MemberCount;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.Operation;
import org.jspecify.annotations.Nullable;

/** The statements about a database as a whole, with one of their rules broken. */
final class MutantSteps extends StatusSteps {

	private final @Nullable Mutant mutant;

	private @Nullable StoredStatus read;

	private @Nullable MembershipWrite deferred;

	MutantSteps(SimulatedDatabase database, StatementSteps steps, @Nullable Mutant mutant) {
		super(database, steps);
		this.mutant = mutant;
	}

	@Override
	public StoredStatus heartbeat(Operation.Heartbeat heartbeat) throws SQLException {
		this.read = super.heartbeat(heartbeat);
		return this.read;
	}

	@Override
	public MemberCount attendance(Incarnation incarnation) throws SQLException {
		return (this.mutant == Mutant.COUNTED_WITHOUT_REMOVAL)
				? count(incarnation, (entry) -> entry.expiresAt() > this.database.nowMillis())
				: super.attendance(incarnation);
	}

	@Override
	boolean allowsView(MembershipWrite write, @Nullable StoredMembershipView row) {
		if (row == null || write.former() == null) {
			return super.allowsView(write, row);
		}
		if (this.mutant == Mutant.STATE_IGNORED && write.isRelative()) {
			return row.record().view().equals(write.next().view());
		}
		return super.allowsView(write, (this.mutant == Mutant.TURNOVER_IGNORED)
				? new StoredMembershipView(row.record(), write.former().turnover()) : row);
	}

	@Override
	boolean allowsEntry(MembershipWrite write) {
		return this.mutant == Mutant.ENTRY_IGNORED || super.allowsEntry(write);
	}

	@Override
	MembershipViewRecord added(MembershipWrite write, MembershipViewRecord stored) {
		return (this.mutant == Mutant.TAKERS_OVERWRITTEN) ? write.next() : super.added(write, stored);
	}

	@Override
	@Nullable MembershipEntry entry(MembershipWrite write) {
		return (this.mutant == Mutant.ENTRY_DATED_BY_THE_READ) ? write.nextEntry() : super.entry(write);
	}

	@Override
	public boolean change(MembershipWrite write) throws SQLException {
		if (this.mutant == Mutant.ENDED_EARLY_BEFORE_THE_VIEW_IS_STORED && precedesEarlyEnd(write)) {
			this.deferred = write;
			return true;
		}
		return super.change(write);
	}

	private boolean precedesEarlyEnd(MembershipWrite write) {
		Incarnation incarnation = this.read.state().incarnation();
		long now = this.read.state().nowMicros();
		MembershipViewRecord next = write.next();
		return !write.enters() && !incarnation.votes(now) && incarnation.protocolFlag().isPresent()
				&& !this.read.hasStrangers() && next.takers() >= Math.max(1, next.view().members())
				&& now / 1000 - next.calledAt() >= MembershipRules.SHORT_TIME.toMillis();
	}

	@Override
	public boolean change(StatusChange change) throws SQLException {
		if (this.mutant == Mutant.GUARD_FALLS_IN_TWO_STEPS && change.isFall()) {
			this.steps.step(() -> {
				lowerLongestLease(change);
				return null;
			});
		}
		MembershipWrite write = this.deferred;
		this.deferred = null;
		return super.change(change) && (write == null || super.change(write));
	}

	/** The rules that can be broken. */
	enum Mutant {

		/** A view is replaced although an instance has entered since the count. */
		TURNOVER_IGNORED,

		/** A write that keeps the view goes through although the state has changed. */
		STATE_IGNORED,

		/** A write that keeps the view overwrites what other members have added. */
		TAKERS_OVERWRITTEN,

		/** A write goes through although its entry has changed or is gone. */
		ENTRY_IGNORED,

		/** An expired entry is left out of the count, but can still be renewed. */
		COUNTED_WITHOUT_REMOVAL,

		/** An entry dates from the read, when it was not yet visible to version 0.4. */
		ENTRY_DATED_BY_THE_READ,

		/** The quarantine is ended before the last report is stored. */
		ENDED_EARLY_BEFORE_THE_VIEW_IS_STORED,

		/** The time that survives crashes falls in a statement of its own. */
		GUARD_FALLS_IN_TWO_STEPS

	}

}
