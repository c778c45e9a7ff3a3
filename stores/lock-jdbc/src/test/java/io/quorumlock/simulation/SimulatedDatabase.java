package io.quorumlock.simulation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.LeaseTables;
import io.quorumlock.jdbc.store.NameChange;
import io.quorumlock.jdbc.store.NameRow;
import io.quorumlock.jdbc.store.NodeStatusTables;
import io.quorumlock.jdbc.store.StoredState;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import io.quorumlock.node.worker.PendingOperation;
import org.jspecify.annotations.Nullable;

/**
 * A node that is a database: the production class sends one statement after the other,
 * and those of other instances run in between.
 */
public class SimulatedDatabase extends SimulatedNode implements LeaseTables {

	private final Function<LeaseTables, LeaseStore> store;

	private final Map<String, Long> versions = new HashMap<>();

	/** Sessions from which a name was taken, as they had expired. */
	private final Set<SessionId> dead = new HashSet<>();

	private @Nullable Long longestLease;

	private long addedRows;

	/** How often the data was lost or replaced. */
	long wipes;

	/** The part of the row of the view that the rules do not know. */
	long turnover;

	/** The runs of all servers that have been in the place of the present one. */
	private final Set<String> runsInThisPlace = new HashSet<>();

	private long serverStartedAt;

	private boolean replicaTakesOver;

	/**
	 * An empty database.
	 * @param clock its clocks, of which it uses the wall clock only
	 * @param store the class that runs operations on tables
	 */
	public SimulatedDatabase(SimulatedClock clock, Function<LeaseTables, LeaseStore> store) {
		super(clock, new NodeRules());
		this.store = store;
		this.serverStartedAt = clock.wallMicros();
	}

	@Override
	void run(List<Operation> operations, long connection, Consumer<Runnable> next, Consumer<List<Answer>> answered) {
		StatementSteps steps = new StatementSteps(this);
		step(operations, connection, steps, next, answered);
	}

	/**
	 * Runs the status query of a {@link LegacyRollCallInstance}, which takes a single
	 * step.
	 */
	@Override
	public List<Answer> run(List<Operation> operations, long connection) {
		List<Answer> answers = super.run(operations, connection);
		if (this.incarnation != null) {
			this.longestLease = Math.max(this.incarnation.longestLeaseMillis(),
					Objects.requireNonNullElse(this.longestLease, 0L));
		}
		return answers;
	}

	@Override
	public NodeStatusTables status() {
		throw new UnsupportedOperationException("These statements run in steps");
	}

	/** Returns the statements about the node as a whole, which run in a batch's steps. */
	NodeStatusTables status(StatementSteps steps) {
		return new StatusSteps(this, steps);
	}

	private void step(List<Operation> operations, long connection, StatementSteps steps, Consumer<Runnable> next,
			Consumer<List<Answer>> answered) {
		List<PendingOperation> requests = PendingOperation.of(operations);
		calledBy(steps.caller());
		try {
			steps.begin();
			answer(this.store.apply(steps), requests, connection);
		}
		catch (StatementSteps.Pause pause) {
			settle();
			next.accept(() -> step(operations, connection, steps, next, answered));
			return;
		}
		settle();
		answered.accept(PendingOperation.answers(requests));
	}

	/** As in production, a statement that is refused fails only its own operation. */
	private static void answer(LeaseStore client, List<PendingOperation> requests, long connection) {
		try {
			client.answer(requests, connection);
		}
		catch (SQLException ex) {
			List<PendingOperation> open = requests.stream().filter(PendingOperation::isOpen).toList();
			if (open.size() == 1) {
				open.get(0).answer(new Answer.Failed("refused"));
			}
			else {
				open.forEach((request) -> answer(client, List.of(request), connection));
			}
		}
	}

	/**
	 * Its data is an exact copy, as on a standby server of PostgreSQL or another node of
	 * Galera. Only the place of the server tells the switch from a restart.
	 */
	@Override
	Runnable replica() {
		Runnable data = snapshot();
		return () -> {
			data.run();
			this.replicaTakesOver = true;
		};
	}

	@Override
	public void restart() {
		this.runsInThisPlace.add(genuineMarker(0).run());
		super.restart();
		this.serverStartedAt = nowMicros();
		if (this.replicaTakesOver) {
			this.replicaTakesOver = false;
			this.runsInThisPlace.clear();
			// It has been running for as long as a restarted server can have been
			this.serverStartedAt = (this.incarnation != null) ? this.incarnation.startedAt() + 1 : 0;
		}
	}

	@Override
	public long restartedAt(long nowMicros) {
		return this.serverStartedAt;
	}

	@Override
	public OptionalLong restartedInPlaceOf(Incarnation incarnation) {
		boolean isInPlace = this.marker != null && this.marker.startedAt() == incarnation.startedAt()
				&& this.runsInThisPlace.contains(this.marker.run());
		return isInPlace ? OptionalLong.of(this.serverStartedAt) : OptionalLong.empty();
	}

	/** Everything is lost but what is written to the disk at once. */
	@Override
	public void wipe() {
		super.wipe();
		this.wipes++;
		this.versions.clear();
	}

	@Override
	public void emptyTable(boolean names) {
		super.emptyTable(names);
		if (names) {
			this.versions.clear();
		}
	}

	/**
	 * Whether the row of the node is genuine, whose marker statements compare: a table
	 * that is emptied between two of them lacks the rows that they change.
	 */
	final boolean isPresent() {
		return this.incarnation != null && this.rules.forgotten(this.marker, genuineMarker(nowMicros())) == null
				&& (this.incarnation.protocolFlag() == ProtocolFlag.NONE || this.caller == Participation.TAKES_PART);
	}

	@Override
	public StoredState read(@Nullable String name, @Nullable SessionId session) {
		NameRecord record = (name != null) ? name(name) : NameRecord.UNKNOWN;
		SessionId owner = (record.grant() != null) ? record.grant().session() : null;
		SessionId next = record.queue().isEmpty() ? null : record.queue().get(0).session();
		Map<SessionId, SessionRecord> found = new HashMap<>();
		for (SessionId each : new SessionId[] { session, owner, next }) {
			if (each != null && session(each) != null) {
				found.put(each, session(each));
			}
		}
		SessionRecord waiter = (next != null) ? found.get(next) : null;
		return new StoredState(nowMicros(), "server", this.incarnation, marker(), genuineMarker(nowMicros()),
				new NameRow(record, this.versions.getOrDefault(name, 0L)), found,
				waiter == null || listens(waiter.replyChannel()));
	}

	@Override
	public List<StoredState> readAll(List<String> names, @Nullable SessionId session) {
		return names.stream().map((name) -> read(name, session)).toList();
	}

	@Override
	public @Nullable Long longestLeaseMillis() {
		return this.longestLease;
	}

	@Override
	public void keepLongestLease(long millis) throws SQLException {
		requireWritable();
		this.longestLease = (this.longestLease != null) ? Math.max(this.longestLease, millis) : millis;
	}

	/** Lowers the time that survives crashes, unless a longer one has been stored. */
	final void lowerLongestLease(long former, long next) {
		if (this.longestLease != null && this.longestLease == former) {
			this.longestLease = next;
		}
	}

	final void requireWritable() throws SQLException {
		if (!this.takesWrites) {
			throw new SQLException("The database is read-only");
		}
	}

	@Override
	public boolean begin(@Nullable Incarnation former, Incarnation next, long longest, @Nullable NodeMetadata metadata)
			throws SQLException {
		requireWritable();
		if (!Objects.equals(former, this.incarnation) || this.longestLease == null || longest != this.longestLease) {
			return false;
		}
		begin(next);
		this.view.metadata = (this.caller != Participation.OLDER_VERSION) ? metadata : null;
		return true;
	}

	@Override
	public boolean add(SessionId id, SessionRecord session) throws SQLException {
		requireWritable();
		if (!isPresent() || session(id) != null || session.incarnation() != this.incarnation.startedAt()) {
			return false;
		}
		// Two copies of one message may begin it twice. Its instance trusts its own
		// deadline
		this.dead.remove(id);
		store(id, session);
		return true;
	}

	final void renew(SessionId id, SessionRecord session) {
		if (this.dead.contains(id)) {
			throw new Violation("N1", "A session was renewed after a name was taken from it");
		}
		store(id, session);
	}

	/**
	 * Whether a session may be changed, by a clock that is read before the row is free.
	 */
	public boolean mayChange(SessionId id, SessionRecord former) {
		return former.equals(session(id)) && this.rules.living(id, this) != null;
	}

	@Override
	public boolean change(SessionId id, SessionRecord former, SessionRecord next) throws SQLException {
		requireWritable();
		if (!former.equals(session(id))) {
			return false;
		}
		renew(id, next);
		return true;
	}

	@Override
	public void remove(SessionId id) throws SQLException {
		requireWritable();
		SessionRecord former = session(id);
		if (former != null) {
			store(id, new SessionRecord(former.holder(), former.replyChannel(), former.incarnation(),
					former.connection(), 0));
		}
	}

	@Override
	public boolean removeIfExpired(SessionId id, Incarnation incarnation) throws SQLException {
		requireWritable();
		if (session(id) == null || this.rules.living(id, this) != null) {
			return false;
		}
		remove(id);
		return true;
	}

	@Override
	public Map<SessionId, SessionRecord> readSessions(List<SessionId> ids) {
		Map<SessionId, SessionRecord> found = new HashMap<>();
		ids.forEach((id) -> found.computeIfAbsent(id, this::session));
		return found;
	}

	@Override
	public void add(String name) throws SQLException {
		requireWritable();
		if (!this.versions.containsKey(name)) {
			raiseVersion(name);
		}
	}

	/** As in the tables, a version rises by one, and a new row begins far above all. */
	final void raiseVersion(String name) {
		Long former = this.versions.get(name);
		this.versions.put(name, (former != null) ? former + 1 : ++this.addedRows << 32);
	}

	@Override
	public void addAll(List<String> names) throws SQLException {
		for (String name : names) {
			add(name);
		}
	}

	/** As in MySQL, only a count comes back. */
	@Override
	public List<NameChange> changeAll(List<NameChange> changes, @Nullable Asker asker) throws SQLException {
		int count = 0;
		for (NameChange change : changes) {
			count += change(change, change.needsAsker() ? asker : null, List.of()) ? 1 : 0;
		}
		return (count == changes.size()) ? changes : List.of();
	}

	@Override
	public boolean change(NameChange change, @Nullable Asker asker, List<NodeDecision.Message> messages)
			throws SQLException {
		requireWritable();
		String name = change.name();
		NameRow former = change.former();
		NameRecord next = change.next();
		if (this.versions.getOrDefault(name, 0L) != former.version()) {
			return false;
		}
		if (asker != null) {
			SessionRecord session = this.rules.living(asker.session(), this);
			if (!isPresent() || session == null || session.connection() > asker.connection()) {
				return false;
			}
			NameRecord.Grant lost = former.record().grant();
			// The asker may release its own grant in the same change
			if (lost != null && next.grant() != null && lost.successor() == null
					&& !lost.session().equals(asker.session()) && !lost.session().equals(next.grant().session())
					&& lost.token() != next.grant().token()) {
				this.dead.add(lost.session());
				if (this.rules.living(lost.session(), this) != null) {
					throw new Violation("N1", name + " was taken from a session that is alive");
				}
			}
		}
		raiseVersion(name);
		store(name, next);
		publish(messages);
		return true;
	}

	@Override
	public List<Operation> acquireOrRelease(List<Operation> requests, long connection) throws SQLException {
		requireWritable();
		List<Operation> left = new ArrayList<>(requests);
		for (Operation request : requests) {
			NameRecord record = name(request.name());
			SessionRecord session = this.rules.living(request.session(), this);
			boolean isFree = record.grant() == null;
			if (isPresent() && marker() != null && session != null && session.connection() == connection
					&& record.queue().isEmpty() && isFree == request instanceof Operation.Acquire) {
				NodeDecision decision = this.rules.decide(request, connection, this);
				if (decision.name() != null) {
					raiseVersion(request.name());
					store(request.name(), decision.name());
					left.remove(request);
				}
			}
		}
		// Only a count comes back, and rows may change before they are looked at
		return left.isEmpty() ? left : requests;
	}

	@Override
	public void publish(List<NodeDecision.Message> messages) {
		messages.forEach((message) -> publish(message.channel(), message.text()));
	}

}
