package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Decision;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * A voting node on tables: reads the rows that an operation is about, lets the
 * {@link NodeRules} decide, and stores the decision if the rows are still the same.
 * Otherwise another instance was faster, and it begins again.
 * <p>
 * A grant lives as long as its session. Taking a name from an expired session removes
 * that session first, so that a renewal which is still on its way finds nothing to
 * prolong.
 */
public class LeaseStore {

	/** Stored before the first lease time, as long as there is nothing to forget. */
	private static final long NEVER_USED = -1;

	/** Even many instances that want the same name need only a few. */
	private static final int MAX_TRIES = 100;

	/** A name that was released before its message came is not removed. */
	private static final int MAX_WANTED = 1000;

	/** Rows stay locked until their statement ends, also those that it refuses. */
	private static final int MAX_MERGED = 100;

	private final LeaseTables tables;

	private final NodeRules rules;

	private final Set<String> wanted = ConcurrentHashMap.newKeySet();

	public LeaseStore(LeaseTables tables, NodeRules rules) {
		this.tables = tables;
		this.rules = rules;
	}

	/**
	 * Notes that somebody waits for a name. Its release then begins with a look at the
	 * row, which saves a round trip. From any thread.
	 */
	public final void expectWaiter(String name) {
		if (this.wanted.size() < MAX_WANTED) {
			this.wanted.add(name);
		}
	}

	/**
	 * Runs operations. Those on different names may be run in another order.
	 * @throws SQLException if a statement failed; any operation may have had an effect
	 */
	public final List<Answer> run(List<Operation> operations, long connection) throws SQLException {
		Answer[] answers = new Answer[operations.size()];
		// All instances lock rows in the order of their names, so none waits for another
		// in a circle
		SortedMap<String, Integer> merged = new TreeMap<>();
		for (int i = 0; i < answers.length; i++) {
			Operation operation = operations.get(i);
			String name = operation.name();
			if (name == null || merged.containsKey(name) || merged.size() == MAX_MERGED) {
				runMerged(merged, operations, connection, answers);
			}
			if (operation instanceof Operation.Acquire
					|| (operation instanceof Operation.Release && !this.wanted.remove(name))) {
				merged.put(name, i);
			}
			else {
				answers[i] = run(operation, connection);
			}
		}
		runMerged(merged, operations, connection, answers);
		return List.of(answers);
	}

	private void runMerged(SortedMap<String, Integer> merged, List<Operation> operations, long connection,
			Answer[] answers) throws SQLException {
		Map<SessionId, List<Operation>> bySession = new LinkedHashMap<>();
		for (int position : merged.values()) {
			Operation operation = operations.get(position);
			bySession.computeIfAbsent(operation.session(), (session) -> new ArrayList<>()).add(operation);
			// Unless it is left to the rules below
			answers[position] = (operation instanceof Operation.Acquire) ? new Answer.Granted() : new Answer.Ok();
		}
		SortedSet<Integer> left = new TreeSet<>();
		for (List<Operation> requests : bySession.values()) {
			this.tables.acquireOrRelease(requests, connection).forEach((each) -> left.add(merged.get(each.name())));
		}
		for (int position : left) {
			answers[position] = run(operations.get(position), connection);
		}
		merged.clear();
	}

	/** Runs an operation after a look at the rows that it is about. */
	private Answer run(Operation operation, long connection) throws SQLException {
		if (operation instanceof Operation.Announce announce) {
			this.tables.publish(List.of(new Decision.Message(announce.channel(), announce.text())));
			return new Answer.Ok();
		}
		try {
			for (int i = 0; i < MAX_TRIES; i++) {
				StoredState state = (operation instanceof Operation.Release release)
						? this.tables.readForRelease(release.name(), release.session())
						: this.tables.read(operation.name(), operation.session());
				QuarantineCause cause = (state.incarnation() == null) ? emptied(state.nowMicros())
						: this.rules.forgotten(state.mark(), state.genuineMark());
				if (cause == QuarantineCause.EMPTIED && state.incarnation() != null
						&& this.tables.adopt(state.incarnation())) {
					continue;
				}
				if (cause != null) {
					begin(state, cause);
					continue;
				}
				Snapshot node = new Snapshot(this.tables, state, operation.session());
				Decision decision = this.rules.decide(operation, connection, node);
				if (store(operation, connection, node, decision)) {
					return decision.answer();
				}
			}
		}
		catch (Snapshot.ReadFailedException ex) {
			throw ex.failure();
		}
		return new Answer.Failed("gave up after repeated conflicts with other instances");
	}

	/** After a crash, nothing is left in some databases. */
	private QuarantineCause emptied(long nowMicros) throws SQLException {
		boolean restarted = nowMicros - this.tables.restartedAt(nowMicros) < TimeUnit.MINUTES.toMicros(1);
		return restarted ? QuarantineCause.RESTARTED : QuarantineCause.EMPTIED;
	}

	private void begin(StoredState state, QuarantineCause cause) throws SQLException {
		Incarnation former = state.incarnation();
		long since = state.nowMicros();
		if (former != null && cause == QuarantineCause.RESTARTED) {
			if (this.tables.resume(former)) {
				return;
			}
			since = this.tables.restartedAt(since);
		}
		Long stored = this.tables.longestLeaseMillis();
		long longest = (stored != null) ? stored : NEVER_USED;
		if (stored == null) {
			this.tables.keepLongestLease(NEVER_USED);
		}
		boolean unused = (longest == NEVER_USED) ? !this.tables.wereUsed()
				: former == null && this.tables.hasOutlivedInstances();
		Incarnation next = unused ? new Incarnation(since, 0, Math.max(0, longest), QuarantineCause.NEW)
				: this.rules.next(cause, longest, since);
		if (this.tables.begin(former, (former != null) ? next.above(former) : next, longest)) {
			this.tables.publish(List.of(new Decision.Message(Incarnation.CHANNEL, "born")));
		}
	}

	private boolean store(Operation operation, long connection, Snapshot node, Decision decision) throws SQLException {
		Incarnation incarnation = decision.incarnation();
		if (incarnation != null && !incarnation.equals(node.incarnation())) {
			if (incarnation.longestLeaseMillis() > node.incarnation().longestLeaseMillis()) {
				this.tables.keepLongestLease(incarnation.longestLeaseMillis());
			}
			return this.tables.change(node.incarnation(), incarnation);
		}
		if ((decision.session() != null || decision.name() != null) && !removeExpiredSessions(node)) {
			return false;
		}
		SessionId asking = operation.session();
		String name = operation.name();
		if (decision.session() != null && asking != null) {
			// From now on, no earlier connection is granted anything. So what has to be
			// released is seen only now
			return store(asking, decision.session(), node) && name == null;
		}
		return decision.name() == null || name == null
				|| store(name, asker(operation, connection), node, decision.name(), decision.messages());
	}

	/** Removes the sessions that have expired, so that no renewal brings them back. */
	boolean removeExpiredSessions(Snapshot node) throws SQLException {
		for (Map.Entry<SessionId, @Nullable SessionRecord> each : node.sessions().entrySet()) {
			if (each.getValue() == null || this.rules.living(each.getKey(), node) != null) {
				continue;
			}
			if (this.tables.removeIfExpired(each.getKey(), node.incarnation())) {
				this.tables.publish(List.of(new Decision.Message(Incarnation.CHANNEL, Incarnation.SESSION_EXPIRED)));
			}
			else if (this.tables.session(each.getKey()) != null) {
				return false;
			}
		}
		return true;
	}

	private boolean store(SessionId id, SessionRecord next, Snapshot node) throws SQLException {
		SessionRecord former = this.rules.living(id, node);
		if (next.expiresAt() <= node.nowMillis()) {
			this.tables.remove(id);
			return true;
		}
		return (former != null) ? this.tables.change(id, former, next) : this.tables.add(id, next);
	}

	private boolean store(String name, LeaseTables.@Nullable Asker asker, Snapshot node, NameRecord next,
			List<Decision.Message> messages) throws SQLException {
		if (node.row().equals(StoredName.UNKNOWN)) {
			this.tables.add(name);
			return false;
		}
		if (isMerelyAskedAgain(node.row().record(), next, node.nowMillis())) {
			this.tables.publish(messages);
			return true;
		}
		NameRecord.Grant grant = next.grant();
		SessionRecord owner = (grant != null) ? node.session(grant.session()) : null;
		return this.tables.change(name, node.row(), next, (owner != null) ? owner.holder() : null, asker, messages);
	}

	/**
	 * Whether the queue is only kept longer, by less than a hundredth. To write that for
	 * each waiter that asks again would make the release of the holder begin anew.
	 */
	private static boolean isMerelyAskedAgain(NameRecord former, NameRecord next, long nowMillis) {
		long longer = next.queueKeptUntil() - former.queueKeptUntil();
		return longer > 0 && longer < (former.queueKeptUntil() - nowMillis) / 100
				&& former.equals(new NameRecord(next.fence(), next.grant(), next.keptUntil(), next.queue(),
						former.queueKeptUntil(), next.texts()));
	}

	/**
	 * If an acquire arrived after its release, a late acquire would leave a grant that
	 * nobody releases. A release may come at any time.
	 */
	private static LeaseTables.@Nullable Asker asker(Operation operation, long connection) {
		boolean mustLive = operation instanceof Operation.Acquire || operation instanceof Operation.Regrant;
		return (mustLive && operation.session() != null) ? new LeaseTables.Asker(operation.session(), connection)
				: null;
	}

}
