package io.quorumlock.simulation;

import java.sql.SQLException;

import io.quorumlock.jdbc.store.RollWrite;
import io.quorumlock.jdbc.store.StatusChange;
import io.quorumlock.jdbc.store.StoredRoll;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Attendance;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.RollRecord;
import io.quorumlock.node.RollRules;
import org.jspecify.annotations.Nullable;

/** The statements about a database as a whole, with one of their rules broken. */
final class MutantSteps extends StatusSteps {

	private final @Nullable Mutant mutant;

	private @Nullable StoredStatus read;

	private @Nullable RollWrite deferred;

	MutantSteps(SimulatedDatabase database, StatementSteps steps, @Nullable Mutant mutant) {
		super(database, steps);
		this.mutant = mutant;
	}

	@Override
	public StoredStatus beat(Operation.Beat beat) throws SQLException {
		this.read = super.beat(beat);
		return this.read;
	}

	@Override
	public Attendance attendance(Incarnation incarnation) throws SQLException {
		return (this.mutant == Mutant.COUNTED_WITHOUT_REMOVAL)
				? count(incarnation, (entry) -> entry.expiresAt() > this.database.nowMillis())
				: super.attendance(incarnation);
	}

	@Override
	boolean allowsRoll(RollWrite write, @Nullable StoredRoll row) {
		if (row == null || write.former() == null) {
			return super.allowsRoll(write, row);
		}
		if (this.mutant == Mutant.STATE_IGNORED && write.isRelative()) {
			return row.record().roll().equals(write.next().roll());
		}
		return super.allowsRoll(write, (this.mutant == Mutant.TURNOVER_IGNORED)
				? new StoredRoll(row.record(), write.former().turnover()) : row);
	}

	@Override
	boolean allowsEntry(RollWrite write) {
		return this.mutant == Mutant.ENTRY_IGNORED || super.allowsEntry(write);
	}

	@Override
	RollRecord added(RollWrite write, RollRecord stored) {
		return (this.mutant == Mutant.TAKERS_OVERWRITTEN) ? write.next() : super.added(write, stored);
	}

	@Override
	@Nullable RollEntry entry(RollWrite write) {
		return (this.mutant == Mutant.ENTRY_DATED_BY_THE_READ) ? write.nextEntry() : super.entry(write);
	}

	@Override
	public boolean change(RollWrite write) throws SQLException {
		if (this.mutant == Mutant.LIFTED_BEFORE_THE_ROLL_IS_STORED && precedesLift(write)) {
			this.deferred = write;
			return true;
		}
		return super.change(write);
	}

	private boolean precedesLift(RollWrite write) {
		Incarnation incarnation = this.read.state().incarnation();
		long now = this.read.state().nowMicros();
		RollRecord next = write.next();
		return !write.enters() && !incarnation.votes(now) && incarnation.seal().isPresent() && !this.read.hasStrangers()
				&& next.takers() >= Math.max(1, next.roll().members())
				&& now / 1000 - next.calledAt() >= RollRules.SHORT_TIME.toMillis();
	}

	@Override
	public boolean change(StatusChange change) throws SQLException {
		if (this.mutant == Mutant.GUARD_FALLS_IN_TWO_STEPS && change.isFall()) {
			this.steps.step(() -> {
				lowerLongestLease(change);
				return null;
			});
		}
		RollWrite write = this.deferred;
		this.deferred = null;
		return super.change(change) && (write == null || super.change(write));
	}

	/** The rules that can be broken. */
	enum Mutant {

		/** A roll is replaced although an instance has entered since the count. */
		TURNOVER_IGNORED,

		/** A write that keeps the roll goes through although the state has changed. */
		STATE_IGNORED,

		/** A write that keeps the roll overwrites what other members have added. */
		TAKERS_OVERWRITTEN,

		/** A write goes through although its entry has changed or is gone. */
		ENTRY_IGNORED,

		/** An expired entry is left out of the count, but can still be renewed. */
		COUNTED_WITHOUT_REMOVAL,

		/** An entry dates from the read, when it was not yet visible to version 0.4. */
		ENTRY_DATED_BY_THE_READ,

		/** The quarantine is lifted before the last report is stored. */
		LIFTED_BEFORE_THE_ROLL_IS_STORED,

		/** The time that survives crashes falls in a statement of its own. */
		GUARD_FALLS_IN_TWO_STEPS

	}

}
