package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MembershipChange;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.StatusRules;
import org.jspecify.annotations.Nullable;

/**
 * Runs the status queries and heartbeats of one batch through the {@link StatusRules}.
 * <p>
 * A heartbeat first stores its entry, if it has none, and reads again. It then stores the
 * membership view and the entry in one {@link MembershipWrite}, and only afterwards
 * changes the incarnation. An early end is thus never visible without the view that
 * caused it. If a write meets a conflict, the heartbeat starts again. What it has stored
 * by then is like a heartbeat whose answer was lost.
 * <p>
 * The slower a database is, the more requests pile up in one batch. If each took a
 * statement, every batch would take longer than the one before. Requests that say the
 * same therefore share an answer.
 */
final class StatusRequests {

	private final LeaseStore store;

	private final LeaseTables tables;

	private final NodeStatusTables status;

	private final NodeRules rules;

	private @Nullable Operation lastOperation;

	private @Nullable Answer lastAnswer;

	StatusRequests(LeaseStore store, LeaseTables tables, NodeRules rules) {
		this.store = store;
		this.tables = tables;
		this.status = tables.status();
		this.rules = rules;
	}

	static boolean includes(Operation operation) {
		return operation instanceof Operation.QueryStatus || operation instanceof Operation.Heartbeat;
	}

	Answer answer(Operation asked, long connection) throws SQLException {
		Operation operation = (asked instanceof Operation.Heartbeat heartbeat && !this.status.usesRollCall())
				? heartbeat.status() : asked;
		if (this.lastAnswer == null || !repeatsLast(operation)) {
			this.lastAnswer = run(operation, connection);
			this.lastOperation = operation;
		}
		return this.lastAnswer;
	}

	/**
	 * A heartbeat may differ in the time until the protocol flag, which runs down between
	 * heartbeats.
	 */
	private boolean repeatsLast(Operation operation) {
		if (operation instanceof Operation.Heartbeat heartbeat
				&& this.lastOperation instanceof Operation.Heartbeat last) {
			return last.equals(
					new Operation.Heartbeat(heartbeat.status(), heartbeat.id(), heartbeat.intent(), heartbeat.givenUp(),
							heartbeat.report(), Math.max(heartbeat.unflaggedMillis(), last.unflaggedMillis())));
		}
		return operation.equals(this.lastOperation);
	}

	private Answer run(Operation operation, long connection) throws SQLException {
		for (int i = 0; i < LeaseStore.MAX_TRIES; i++) {
			StoredStatus read = (operation instanceof Operation.Heartbeat heartbeat) ? this.status.heartbeat(heartbeat)
					: this.status.read();
			Answer answer = this.store.requireIncarnation(read.state()) ? decide(operation, connection, read) : null;
			if (answer != null) {
				return answer;
			}
		}
		return LeaseStore.GAVE_UP;
	}

	/** Returns the answer, or {@code null} if the rows have to be read again. */
	private @Nullable Answer decide(Operation operation, long connection, StoredStatus read) throws SQLException {
		StatusSnapshot node = new StatusSnapshot(this.status, read);
		if (operation instanceof Operation.Heartbeat heartbeat) {
			NodeDecision entering = this.rules.statusRules().membershipRules().enter(heartbeat, node);
			if (entering != null) {
				storeView(heartbeat, entering, true, read);
				return null;
			}
		}
		NodeDecision decision = this.rules.decide(operation, connection, node);
		if (operation instanceof Operation.Heartbeat heartbeat && !storeView(heartbeat, decision, false, read)) {
			return null;
		}
		return storeStatus(decision, read, node) ? decision.answer() : null;
	}

	/** Stores the view and the entry, and returns whether there was no conflict. */
	private boolean storeView(Operation.Heartbeat heartbeat, NodeDecision decision, boolean enters, StoredStatus read)
			throws SQLException {
		MembershipChange change = Objects.requireNonNull(decision.view());
		MembershipWrite write = new MembershipWrite(heartbeat.id(), read.view(), change.record(), read.entry(),
				change.entry(), enters, messages(decision, MembershipRules.CHANNEL));
		return write.changesNothing() || this.status.change(write);
	}

	/**
	 * Stores the incarnation and the metadata, and returns whether there was no conflict.
	 */
	private boolean storeStatus(NodeDecision decision, StoredStatus read, StatusSnapshot node) throws SQLException {
		Incarnation former = node.incarnation();
		Incarnation next = (decision.incarnation() != null) ? decision.incarnation() : former;
		if (!former.protocolFlag().isPresent() && next.protocolFlag().isPresent()
				&& this.status.hasMembersOutsideRollCall()) {
			// The metadata stays as it is, so the first heartbeat of the last member sets
			// the flag
			next = new Incarnation(next.startedAt(), next.votesFrom(), next.longestLeaseMillis(), next.cause(),
					former.protocolFlag());
		}
		NodeMetadata metadata = (decision.metadata() != null) ? decision.metadata() : node.metadata();
		StoredNodeMetadata row = (metadata != null) ? StoredNodeMetadata.of(next, metadata) : null;
		boolean keepsRow = row == null || row.equals(read.row());
		if (keepsRow && next.equals(former)) {
			return true;
		}
		if (next.longestLeaseMillis() > former.longestLeaseMillis()) {
			this.tables.keepLongestLease(next.longestLeaseMillis());
		}
		if (!this.status.change(new StatusChange(former, next, read.row(), keepsRow ? null : row, node.nowMillis()))) {
			return false;
		}
		if (next.protocolFlag() != former.protocolFlag()) {
			this.tables.publish(messages(decision, Incarnation.CHANNEL));
		}
		return true;
	}

	private static List<NodeDecision.Message> messages(NodeDecision decision, String channel) {
		return decision.messages().stream().filter((message) -> message.channel().equals(channel)).toList();
	}

}
