package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.node.worker.WorkerNode;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operations of a voting node on database tables.
 * <p>
 * <b>Optimistic updates.</b> The store reads the rows that an operation concerns, lets
 * the {@link NodeRules} decide, and writes the decision only if the rows are unchanged.
 * If another instance was faster, the store reads again. No transaction stays open
 * between these steps, so an instance that pauses there blocks nobody.
 * <p>
 * <b>Batches.</b> The number of statements does not grow with the number of names. A
 * <em>merged statement</em> first grants the free names and releases the names that
 * nobody waits for, without reading them. Values are saved in the same way. The
 * operations that these statements refuse are then decided together, in a
 * {@link NameWriteBatch}. A request is open until its answer is final, so after a failed
 * statement the caller runs only the open requests again.
 * <p>
 * <b>Invariants.</b>
 * <ul>
 * <li>Operations on one name take effect in their order.
 * <li>A statement locks rows in the order of their names, to avoid deadlocks.
 * <li>A grant lives as long as its session. Before the store takes a name from an expired
 * session, it removes that session, so that a late renewal finds nothing to renew.
 * <li>Nothing is granted on tables that may have lost data. The store first begins a new
 * incarnation, which ends all sessions and starts the quarantine.
 * <li>A connection that does not take part in the roll call treats a {@link ProtocolFlag}
 * in the same way.
 * </ul>
 * <p>
 * <b>Threads.</b> A store belongs to one connection, and to the thread that uses that
 * connection. Other threads may only call {@link #expectWaiter}.
 */
public class LeaseStore {

	/**
	 * The most names in one statement. All their rows stay locked until the statement
	 * ends, even those that it refuses. With this many names, that takes a few
	 * milliseconds.
	 */
	public static final int MAX_NAMES = WorkerNode.MAX_OPERATIONS;

	/** How often a step is tried. Even under heavy contention, a few tries are enough. */
	static final int MAX_TRIES = 100;

	static final Answer GAVE_UP = new Answer.Failed(
			"gave up after repeated conflicts with other instances; repeat the call");

	/** The longest lease time that is stored until the tables are first used. */
	private static final long NEVER_USED = -1;

	/**
	 * The most names that are remembered as wanted. The limit is needed because a name
	 * stays in the set if it was released before the message about its waiter arrived.
	 */
	private static final int MAX_WANTED = 1000;

	/**
	 * How many operations on one name go into merged statements. Two are common, such as
	 * a release and the next acquire. The rules take any number of them in one write
	 * batch.
	 */
	private static final int MERGED_PASSES = 2;

	private final LeaseTables tables;

	private final NodeRules rules;

	/** The names that other callers are known to wait for. */
	private final Set<String> wanted = ConcurrentHashMap.newKeySet();

	final ContendedNames contendedNames = new ContendedNames();

	public LeaseStore(LeaseTables tables, NodeRules rules) {
		this.tables = tables;
		this.rules = rules;
	}

	/**
	 * Notes that a caller waits for a name. The release of that name then skips the
	 * merged statement, which would refuse it, and saves a round trip. Any thread may
	 * call this method.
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
		List<PendingOperation> requests = PendingOperation.of(operations);
		answer(requests, connection);
		return PendingOperation.answers(requests);
	}

	/**
	 * Answers the requests that are still open. Those on different names may be run in
	 * another order.
	 * @throws SQLException if a statement failed; an open request may have had an effect
	 */
	public final void answer(List<PendingOperation> requests, long connection) throws SQLException {
		Map<String, NameRequests> byName = new LinkedHashMap<>();
		StatusRequests statuses = new StatusRequests(this, this.tables, this.rules);
		Map<Operation, Answer> listings = new HashMap<>();
		List<PendingOperation> announcements = new ArrayList<>();
		try {
			for (PendingOperation request : requests) {
				if (!request.isOpen()) {
					continue;
				}
				Operation operation = request.operation();
				String name = operation.name();
				boolean isFull = name != null && byName.size() == MAX_NAMES && !byName.containsKey(name);
				boolean lists = operation instanceof Operation.ListHeld;
				if (!lists) {
					listings.clear();
				}
				if (isFull || lists || operation instanceof Operation.Open || operation instanceof Operation.Close) {
					runOnNames(new ArrayList<>(byName.values()), connection);
					byName.clear();
				}
				if (name != null) {
					byName.computeIfAbsent(name, NameRequests::new).add(request);
				}
				else if (operation instanceof Operation.Announce) {
					announcements.add(request);
				}
				else if (lists) {
					request.answer(runOnce(operation, listings, connection));
				}
				else if (StatusRequests.includes(operation)) {
					request.answer(statuses.answer(operation, connection));
				}
				else {
					request.answer(runWithoutName(operation, connection));
				}
			}
			runOnNames(new ArrayList<>(byName.values()), connection);
			announce(announcements);
		}
		catch (RowSnapshot.ReadFailedException ex) {
			throw ex.failure();
		}
	}

	/**
	 * Runs a listing, or reuses the answer of an equal one. The slower a database is, the
	 * more listings pile up in one batch. If each took a statement, every batch would
	 * take longer than the one before.
	 */
	private Answer runOnce(Operation query, Map<Operation, Answer> known, long connection) throws SQLException {
		Answer answer = known.get(query);
		if (answer == null) {
			answer = runWithoutName(query, connection);
			known.put(query, answer);
		}
		return answer;
	}

	/** Sends messages last, as they may announce what the batch has done. */
	private void announce(List<PendingOperation> requests) throws SQLException {
		if (!requests.isEmpty()) {
			this.tables.publish(requests.stream()
				.map((request) -> (Operation.Announce) request.operation())
				.map((announce) -> new NodeDecision.Message(announce.channel(), announce.text()))
				.toList());
			requests.forEach((request) -> request.answer(new Answer.Ok()));
		}
	}

	private void runOnNames(List<NameRequests> names, long connection) throws SQLException {
		List<NameRequests> candidates = names;
		for (int pass = 0; pass < MERGED_PASSES && !candidates.isEmpty(); pass++) {
			List<NameRequests> saving = new ArrayList<>();
			for (NameRequests each : candidates) {
				if (each.first() instanceof Operation.SaveValue) {
					saving.add(each);
				}
			}
			candidates = runMerged(candidates, connection);
			if (!saving.isEmpty()) {
				candidates.addAll(runSaves(saving, connection));
			}
		}
		names.removeIf(NameRequests::isDone);
		while (!names.isEmpty()) {
			runWriteBatch(names, connection);
			names.removeIf(NameRequests::isDone);
		}
	}

	/**
	 * Tries the first operation on each name in a merged statement.
	 * @return the names for which that has worked, and which have further operations
	 */
	private List<NameRequests> runMerged(List<NameRequests> names, long connection) throws SQLException {
		Map<SessionId, List<NameRequests>> bySession = new LinkedHashMap<>();
		for (NameRequests each : names) {
			Operation first = each.first();
			if (first instanceof Operation.Acquire
					|| (first instanceof Operation.Release && !this.wanted.remove(each.name()))) {
				bySession.computeIfAbsent(first.session(), (session) -> new ArrayList<>()).add(each);
			}
		}
		List<NameRequests> further = new ArrayList<>();
		for (List<NameRequests> merged : bySession.values()) {
			// All instances lock rows in the order of their names, so they cannot
			// deadlock
			merged.sort(Comparator.comparing(NameRequests::name));
			List<Operation> operations = new ArrayList<>(merged.size());
			merged.forEach((each) -> operations.add(each.first()));
			Set<Operation> left = Set.of();
			if (this.contendedNames.expects(operations)) {
				List<StoredState> states = this.tables.acquireOrRead(operations, connection);
				if (!states.isEmpty()) {
					new NameWriteBatch(this, this.tables, this.rules, operations.get(0).session(), connection)
						.run(merged, states);
					continue;
				}
			}
			else {
				left = Set.copyOf(this.tables.acquireOrRelease(operations, connection));
			}
			for (NameRequests each : merged) {
				if (left.isEmpty() || !left.contains(each.first())) {
					boolean isAcquire = each.first() instanceof Operation.Acquire;
					each.answer(List.of(isAcquire ? new Answer.Granted() : new Answer.Ok()));
					if (!each.isDone()) {
						further.add(each);
					}
				}
			}
		}
		return further;
	}

	/**
	 * Tries to store the saves that come next on each name without reading its row.
	 * @return the names for which that has worked, and which have further operations
	 */
	private List<NameRequests> runSaves(List<NameRequests> names, long connection) throws SQLException {
		names.sort(Comparator.comparing(NameRequests::name));
		Map<SessionId, List<NameRequests>> bySession = new LinkedHashMap<>();
		names.forEach((each) -> bySession.computeIfAbsent(each.session(), (session) -> new ArrayList<>()).add(each));
		List<NameRequests> further = new ArrayList<>();
		for (Map.Entry<SessionId, List<NameRequests>> ofSession : bySession.entrySet()) {
			List<ValueSaves> saves = ofSession.getValue()
				.stream()
				.map((each) -> ValueSaves.of(each.nextStep()))
				.toList();
			Set<String> saved = this.tables.save(saves, new LeaseTables.Asker(ofSession.getKey(), connection));
			for (NameRequests each : ofSession.getValue()) {
				if (saved.contains(each.name())) {
					each.answer(Collections.nCopies(each.nextStep().size(), new Answer.Ok()));
					further.add(each);
				}
			}
		}
		further.removeIf(NameRequests::isDone);
		return further;
	}

	/** Runs a write batch for the first session that has something left to do. */
	private void runWriteBatch(List<NameRequests> names, long connection) throws SQLException {
		SessionId session = null;
		List<NameRequests> due = new ArrayList<>();
		for (NameRequests each : names) {
			SessionId asking = each.session();
			session = (session != null) ? session : asking;
			if ((asking == null || Objects.equals(asking, session)) && each.mayTry()) {
				due.add(each);
			}
		}
		if (!due.isEmpty()) {
			new NameWriteBatch(this, this.tables, this.rules, session, connection).run(due);
		}
	}

	/** Runs an operation that concerns a session, or lists names. */
	private Answer runWithoutName(Operation operation, long connection) throws SQLException {
		for (int i = 0; i < MAX_TRIES; i++) {
			StoredState state = this.tables.read(null, operation.session());
			if (requireIncarnation(state)) {
				RowSnapshot node = new RowSnapshot(new SessionLookups(this.tables), state, operation.session());
				NodeDecision decision = this.rules.decide(operation, connection, node);
				SessionId asking = operation.session();
				if (decision.session() == null || asking == null || store(asking, decision.session(), node)) {
					return decision.answer();
				}
			}
		}
		return GAVE_UP;
	}

	/**
	 * Begins a new incarnation if the tables may have forgotten grants.
	 * @return whether the rules may decide on this state; if not, it has to be read again
	 */
	public final boolean requireIncarnation(StoredState state) throws SQLException {
		if (remembersAll(state)) {
			return true;
		}
		this.tables.requireKeys();
		Incarnation former = state.incarnation();
		QuarantineCause cause = (former == null) ? emptied(state.nowMicros()) : Objects
			.requireNonNullElse(this.rules.forgotten(state.marker(), state.genuineMarker()), QuarantineCause.RESTARTED);
		if (isShutOut(former)) {
			// The quarantine must outlast all membership views, so it counts from now
			breakFlag(former, cause, state.nowMicros());
		}
		else if (cause != QuarantineCause.EMPTIED || former == null || !this.tables.adopt(former)) {
			begin(state, cause);
		}
		return false;
	}

	/**
	 * Breaks the flag, and lengthens the quarantine by the time that this took. Nothing
	 * was lost, so other instances could renew their sessions and views until the commit.
	 * A quarantine that is over by then cannot be lengthened, and begins again.
	 */
	private void breakFlag(@Nullable Incarnation flagged, QuarantineCause cause, long since) throws SQLException {
		Incarnation former = flagged;
		long startedAt = since;
		for (int i = 0; i < MAX_TRIES && begin(former, cause, startedAt); i++) {
			StoredState state = this.tables.read(null, null);
			Incarnation begun = state.incarnation();
			if (begun == null || begun.startedAt() != startedAt || begun.longestLeaseMillis() == 0) {
				return;
			}
			if (!begun.votes(state.nowMicros())) {
				long delayMillis = (state.nowMicros() - startedAt + 999) / 1000;
				run(List.of(new Operation.QueryStatus(begun.longestLeaseMillis() + delayMillis)), 0);
				return;
			}
			former = begun;
			startedAt = state.nowMicros();
		}
	}

	/** Returns whether this connection has to take the flag for a loss. */
	private boolean isShutOut(@Nullable Incarnation incarnation) {
		return incarnation != null && incarnation.protocolFlag() != ProtocolFlag.NONE
				&& !this.tables.status().usesRollCall();
	}

	/**
	 * Returns whether the tables are known to have forgotten nothing. The tables of a
	 * replica never are, so a query that a proxy has sent there would begin a quarantine
	 * for all instances. Such a connection is refused instead.
	 * @throws ReadWriteSplittingException if the state was not read where changes go
	 */
	public final boolean remembersAll(StoredState state) throws SQLException {
		if (state.incarnation() != null && !isShutOut(state.incarnation())
				&& this.rules.forgotten(state.marker(), state.genuineMarker()) == null) {
			return true;
		}
		this.tables.requireWriter(state.process());
		return false;
	}

	/**
	 * Returns why the tables are empty. Some databases empty them in a crash, so a server
	 * that started within the last minute counts as restarted. A crash keeps the longest
	 * lease time, and instances rely on that after a restart.
	 */
	private QuarantineCause emptied(long nowMicros) throws SQLException {
		boolean restarted = nowMicros - this.tables.restartedAt(nowMicros) < TimeUnit.MINUTES.toMicros(1);
		boolean hasKeptLeaseTime = restarted && Objects.requireNonNullElse(this.tables.longestLeaseMillis(), 0L) > 0;
		return hasKeptLeaseTime ? QuarantineCause.RESTARTED : QuarantineCause.EMPTIED;
	}

	/**
	 * Ends all sessions, and begins the quarantine. It normally counts from now, because
	 * the former server may have granted and renewed leases until a moment ago, however
	 * long the present one has been running. It counts from a restart only if the former
	 * server is proven to have ended by then.
	 */
	private void begin(StoredState state, QuarantineCause cause) throws SQLException {
		Incarnation former = state.incarnation();
		long now = state.nowMicros();
		if (former == null || cause != QuarantineCause.RESTARTED) {
			begin(former, cause, now);
		}
		else if (!this.tables.resume(former)) {
			long endedBy = this.tables.restartedInPlaceOf(former).orElse(Long.MIN_VALUE);
			if (endedBy > former.startedAt()) {
				begin(former, cause, Math.min(endedBy, now));
			}
			else {
				boolean ranBesideIt = this.tables.restartedAt(now) < former.startedAt();
				begin(former, ranBesideIt ? QuarantineCause.REPLICA : cause, now);
			}
		}
	}

	/** Returns whether this connection has begun the incarnation, and not another one. */
	private boolean begin(@Nullable Incarnation former, QuarantineCause cause, long since) throws SQLException {
		Long stored = this.tables.longestLeaseMillis();
		long longest = (stored != null) ? stored : NEVER_USED;
		if (stored == null) {
			this.tables.keepLongestLease(NEVER_USED);
		}
		boolean unused = (longest == NEVER_USED) ? !this.tables.wereUsed()
				: former == null && this.tables.hasOutlivedInstances();
		Incarnation next = unused ? new Incarnation(since, 0, Math.max(0, longest), QuarantineCause.NEW)
				: this.rules.next(cause, longest, since);
		StoredStatus status = this.tables.status().read();
		NodeMetadata metadata = this.rules.statusRules()
			.firstMetadata(status.metadata(), former != null, this.tables.status().usesRollCall(),
					status.state().nowMicros() / 1000);
		boolean hasBegun = this.tables.begin(former, (former != null) ? next.above(former) : next, longest, metadata);
		if (hasBegun) {
			this.tables.publish(List.of(new NodeDecision.Message(Incarnation.CHANNEL, Incarnation.BORN)));
		}
		return hasBegun;
	}

	/** Removes the sessions that have expired, so that no renewal brings them back. */
	boolean removeExpiredSessions(RowSnapshot node) throws SQLException {
		for (Map.Entry<SessionId, @Nullable SessionRecord> each : node.sessions().entrySet()) {
			if (each.getValue() != null && this.rules.living(each.getKey(), node) == null
					&& !node.lookups().removeExpired(each.getKey(), node.incarnation())) {
				return false;
			}
		}
		return true;
	}

	/** Stores a session, and returns whether it was still as it had been read. */
	final boolean store(SessionId id, SessionRecord next, RowSnapshot node) throws SQLException {
		if (!removeExpiredSessions(node)) {
			return false;
		}
		SessionRecord former = this.rules.living(id, node);
		if (next.expiresAt() <= node.nowMillis()) {
			this.tables.remove(id);
			return true;
		}
		return (former != null) ? this.tables.change(id, former, next) : this.tables.add(id, next);
	}

}
