package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.quorumlock.jdbc.store.NameRequests.Outcome;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * A write batch, which is one attempt at the next step of many names, on behalf of one
 * session. One statement reads all rows, and the {@link NodeRules} decide about each.
 * Another statement stores the decisions for the rows that are unchanged. The other names
 * stay open for the next write batch.
 */
final class NameWriteBatch {

	private final LeaseStore store;

	private final LeaseTables tables;

	private final NodeRules rules;

	private final @Nullable SessionId session;

	private final long connection;

	private final SessionLookups lookups;

	private final List<String> withoutRow = new ArrayList<>();

	private final Map<NameRequests, Outcome> outcomes = new LinkedHashMap<>();

	NameWriteBatch(LeaseStore store, LeaseTables tables, NodeRules rules, @Nullable SessionId session,
			long connection) {
		this.store = store;
		this.tables = tables;
		this.rules = rules;
		this.session = session;
		this.connection = connection;
		this.lookups = new SessionLookups(tables);
	}

	/**
	 * Runs the write batch.
	 * @param names names whose next step belongs to the session of this write batch, or
	 * to none
	 */
	void run(List<NameRequests> names) throws SQLException {
		run(names, read(names));
	}

	/** Runs the write batch on rows that have just been read. */
	void run(List<NameRequests> names, List<StoredState> states) throws SQLException {
		if (!this.store.requireIncarnation(states.get(0))) {
			return;
		}
		for (int i = 0; i < names.size(); i++) {
			Outcome confirmed = names.get(i).confirmedBy(states.get(i).name());
			if (confirmed != null) {
				this.outcomes.put(names.get(i), new Outcome(confirmed.answers(), null, confirmed.messages()));
			}
			else if (!decide(names.get(i), new RowSnapshot(this.lookups, states.get(i), this.session))) {
				return;
			}
		}
		storeOutcomes();
		addRows();
	}

	private List<StoredState> read(List<NameRequests> names) throws SQLException {
		if (names.stream().anyMatch(NameRequests::concernsValues)) {
			return this.tables.readWithValues(names.stream().map(NameRequests::name).toList(), this.session);
		}
		if (names.size() > 1) {
			return this.tables.readAll(names.stream().map(NameRequests::name).toList(), this.session);
		}
		NameRequests only = names.get(0);
		boolean releases = only.nextStep().stream().allMatch(Operation.Release.class::isInstance);
		return List.of((releases && this.session != null) ? this.tables.readForRelease(only.name(), this.session)
				: this.tables.read(only.name(), this.session));
	}

	/**
	 * Decides the next step of one name. Returns {@code false} if all rows have to be
	 * read again.
	 */
	private boolean decide(NameRequests requests, RowSnapshot node) throws SQLException {
		List<Answer> answers = new ArrayList<>();
		List<NodeDecision.Message> messages = new ArrayList<>();
		NameRecord next = null;
		boolean needsAsker = false;
		for (Operation operation : requests.nextStep()) {
			NodeDecision decision = this.rules.decide(operation, this.connection, node);
			if (decision.session() != null) {
				// The session has a new connection. Store that first: until then, an
				// acquire from an earlier connection could still be granted, and the rows
				// would not show all that has to be released
				this.store.store(Objects.requireNonNull(this.session), decision.session(), node);
				return false;
			}
			if (decision.name() != null) {
				next = decision.name();
				node.assume(next);
				needsAsker |= needsAsker(operation);
			}
			this.store.contendedNames.note(operation, decision.answer());
			answers.add(decision.answer());
			messages.addAll(decision.messages());
		}
		if (next == null || isMerelyAskedAgain(node.row().record(), next, node.nowMillis())) {
			this.outcomes.put(requests, new Outcome(answers, null, messages));
		}
		else if (node.row().version() == NameRow.UNKNOWN.version()) {
			this.withoutRow.add(requests.name());
		}
		else if (this.store.removeExpiredSessions(node)) {
			SessionRecord owner = (next.grant() != null) ? node.session(next.grant().session()) : null;
			NameChange change = new NameChange(requests.name(), node.row(), next,
					(owner != null) ? owner.holder() : null, needsAsker);
			this.outcomes.put(requests, new Outcome(answers, change, messages));
		}
		return true;
	}

	/**
	 * Returns whether an operation may take effect only while its session is alive on
	 * this connection. An acquire that arrived after its own release would leave a grant
	 * that nobody releases. A late release does no harm.
	 */
	private static boolean needsAsker(Operation operation) {
		return operation instanceof Operation.Acquire || operation instanceof Operation.Regrant;
	}

	/**
	 * Returns whether the only change is that the queue is kept less than 1% longer. Such
	 * a change is not written. Otherwise each poll of a waiter would change the row, and
	 * force the holder to retry its release.
	 */
	private static boolean isMerelyAskedAgain(NameRecord former, NameRecord next, long nowMillis) {
		long longer = next.queueKeptUntil() - former.queueKeptUntil();
		return longer > 0 && longer < (former.queueKeptUntil() - nowMillis) / 100
				&& former.equals(new NameRecord(next.highestToken(), next.grant(), next.keptUntil(), next.queue(),
						former.queueKeptUntil(), next.savedValues()));
	}

	private void storeOutcomes() throws SQLException {
		List<NameChange> together = this.outcomes.values()
			.stream()
			.map(Outcome::change)
			.filter(Objects::nonNull)
			.filter((change) -> !change.changesValues())
			.sorted(Comparator.comparing(NameChange::name))
			.toList();
		boolean isBatch = together.size() > 1;
		Set<String> stored = new HashSet<>();
		if (isBatch) {
			LeaseTables.Asker asker = asker(together.stream().anyMatch(NameChange::needsAsker));
			this.tables.changeAll(together, asker).forEach((change) -> stored.add(change.name()));
		}
		List<NodeDecision.Message> messages = new ArrayList<>();
		for (Map.Entry<NameRequests, Outcome> each : this.outcomes.entrySet()) {
			Outcome outcome = each.getValue();
			NameChange change = outcome.change();
			if (change == null || stored.contains(change.name())) {
				each.getKey().answer(outcome.answers());
				messages.addAll(outcome.messages());
			}
			else if (isBatch && !change.changesValues()) {
				each.getKey().unconfirmed(outcome);
			}
			else if (this.tables.change(change, asker(change.needsAsker()), outcome.messages())) {
				each.getKey().answer(outcome.answers());
			}
		}
		if (!messages.isEmpty()) {
			this.tables.publish(messages);
		}
	}

	private LeaseTables.@Nullable Asker asker(boolean isNeeded) {
		return isNeeded ? new LeaseTables.Asker(Objects.requireNonNull(this.session), this.connection) : null;
	}

	/**
	 * Adds empty rows for the names that have none, and leaves the decision to the next
	 * write batch. Inserting the decision itself would be unsafe, because the name may
	 * have been granted, released and purged since it was read.
	 */
	private void addRows() throws SQLException {
		if (this.withoutRow.size() == 1) {
			this.tables.add(this.withoutRow.get(0));
		}
		else if (!this.withoutRow.isEmpty()) {
			this.tables.addAll(this.withoutRow.stream().sorted().toList());
		}
	}

}
