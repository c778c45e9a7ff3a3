package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Decision;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.Seal;
import io.quorumlock.node.StatusRules;
import io.quorumlock.node.worker.Request;
import org.jspecify.annotations.Nullable;

/**
 * Runs the status queries, beats and lifts of one batch through the {@link StatusRules}.
 * <p>
 * The slower a database is, the more of them pile up in one batch. If each took a
 * statement, every batch would take longer than the one before. Equal queries therefore
 * share an answer, and so do the beats of a pile.
 */
final class StatusRequests {

	/** From this many beats on, the latest one overtakes the others. */
	private static final int PILE = 3;

	private final LeaseStore store;

	private final LeaseTables tables;

	private final StatusTables status;

	private final NodeRules rules;

	private final List<Request> batch;

	private @Nullable List<Operation.Beat> beats;

	private @Nullable Operation lastOperation;

	private @Nullable Answer lastAnswer;

	StatusRequests(LeaseStore store, LeaseTables tables, NodeRules rules, List<Request> batch) {
		this.store = store;
		this.tables = tables;
		this.status = tables.status();
		this.rules = rules;
		this.batch = batch;
	}

	static boolean includes(Operation operation) {
		return operation instanceof Operation.QueryStatus || operation instanceof Operation.Beat
				|| operation instanceof Operation.Lift;
	}

	Answer answer(Operation asked, long connection) throws SQLException {
		Operation operation = asked;
		if (asked instanceof Operation.Beat beat) {
			operation = this.status.callsRoll() ? overtaking(beat) : beat.status();
		}
		if (this.lastAnswer == null || !operation.equals(this.lastOperation)) {
			this.lastAnswer = run(operation, connection);
			this.lastOperation = operation;
		}
		return this.lastAnswer;
	}

	/** Returns the beat whose answer serves for the given one. */
	private Operation.Beat overtaking(Operation.Beat beat) {
		if (this.beats == null) {
			this.beats = this.batch.stream()
				.map(Request::operation)
				.filter(Operation.Beat.class::isInstance)
				.map(Operation.Beat.class::cast)
				.sorted(Comparator.comparingLong(Operation.Beat::number).reversed())
				.toList();
		}
		return (this.beats.size() < PILE) ? beat
				: this.beats.stream()
					.filter((each) -> each.id().equals(beat.id()) && each.status().equals(beat.status()))
					.findFirst()
					.orElse(beat);
	}

	private Answer run(Operation operation, long connection) throws SQLException {
		for (int i = 0; i < LeaseStore.MAX_TRIES; i++) {
			StoredStatus read = (operation instanceof Operation.Beat beat) ? this.status.beat(beat)
					: this.status.read();
			if (this.store.requireIncarnation(read.state())) {
				StatusSnapshot node = new StatusSnapshot(this.status, read);
				if (!(operation instanceof Operation.Beat beat) || hasFinalEntries(beat, node)) {
					Decision decision = this.rules.decide(operation, connection, node);
					if (store(decision, read, node)) {
						return decision.answer();
					}
				}
			}
		}
		return LeaseStore.GAVE_UP;
	}

	/**
	 * Returns whether a beat may be decided on the entries that it has read. Its own
	 * entry is missing if an incarnation has begun between the two statements. The entry
	 * of another instance may look expired while its renewal is being committed. It is
	 * removed first, so that an instance that is missing on a roll always gets a new
	 * stamp.
	 */
	private boolean hasFinalEntries(Operation.Beat beat, StatusSnapshot node) throws SQLException {
		boolean hasOwn = false;
		boolean hasExpired = false;
		for (RollEntry entry : node.entries()) {
			if (entry.id().equals(beat.id())) {
				hasOwn = true;
			}
			else if (entry.expiresAt() <= node.nowMillis()) {
				this.status.removeEntryIfExpired(entry.id(), node.incarnation());
				hasExpired = true;
			}
		}
		return hasOwn && !hasExpired;
	}

	/**
	 * Stores a decision, and returns whether the rows were still as they had been read.
	 */
	private boolean store(Decision decision, StoredStatus read, StatusSnapshot node) throws SQLException {
		Incarnation former = node.incarnation();
		Incarnation next = (decision.incarnation() != null) ? decision.incarnation() : former;
		if (former.seal() == Seal.NONE && next.seal() != Seal.NONE && this.status.hasMembersOffTheRoll()) {
			// The notes stay as they are, so the first beat of the last member seals
			next = new Incarnation(next.startedAt(), next.votesFrom(), next.longestLeaseMillis(), next.cause());
		}
		NodeNotes notes = (decision.notes() != null) ? decision.notes() : node.notes();
		StoredNotes row = (notes != null) ? StoredNotes.of(next, notes) : null;
		boolean keepsRow = row == null || row.equals(read.row());
		if (keepsRow && next.equals(former)) {
			return true;
		}
		if (next.longestLeaseMillis() > former.longestLeaseMillis()) {
			this.tables.keepLongestLease(next.longestLeaseMillis());
		}
		return this.status.change(new StatusChange(former, next, read.row(), keepsRow ? null : row, node.nowMillis()));
	}

}
