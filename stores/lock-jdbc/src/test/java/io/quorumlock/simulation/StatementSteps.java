package io.quorumlock.simulation;

import java.io.Serial;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

import io.quorumlock.jdbc.store.LeaseTables;
import io.quorumlock.jdbc.store.NameChange;
import io.quorumlock.jdbc.store.NodeStatusTables;
import io.quorumlock.jdbc.store.StoredState;
import io.quorumlock.jdbc.store.ValueSaves;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * Lets a batch run one statement at a time: each further one interrupts it, and it is
 * then run again from its beginning with the results that are known.
 */
final class StatementSteps implements LeaseTables {

	private final SimulatedDatabase database;

	private final List<@Nullable Object> results = new ArrayList<>();

	private final Participation caller;

	private int known;

	private boolean used;

	StatementSteps(SimulatedDatabase database) {
		this.database = database;
		this.caller = database.caller;
	}

	/** Returns what the connection of the batch knows about the roll call. */
	Participation caller() {
		return this.caller;
	}

	/** Allows one more statement. */
	void begin() {
		this.known = 0;
		this.used = false;
	}

	@SuppressWarnings("unchecked")
	<T> T step(Statement<T> statement) throws SQLException {
		if (this.known < this.results.size()) {
			Object result = this.results.get(this.known++);
			if (result instanceof SQLException failure) {
				throw failure;
			}
			return (T) result;
		}
		if (this.used) {
			throw new Pause();
		}
		this.used = true;
		try {
			this.results.add(statement.run());
		}
		catch (SQLException ex) {
			this.results.add(ex);
		}
		return step(statement);
	}

	@Override
	public NodeStatusTables status() {
		return this.database.status(this);
	}

	@Override
	public StoredState read(@Nullable String name, @Nullable SessionId session) throws SQLException {
		return step(() -> this.database.read(name, session));
	}

	@Override
	public List<StoredState> readAll(List<String> names, @Nullable SessionId session) throws SQLException {
		return step(() -> this.database.readAll(names, session));
	}

	@Override
	public List<StoredState> readWithValues(List<String> names, @Nullable SessionId session) throws SQLException {
		return step(() -> this.database.readWithValues(names, session));
	}

	@Override
	public @Nullable SessionRecord session(SessionId id) throws SQLException {
		return step(() -> this.database.session(id));
	}

	@Override
	public Map<SessionId, SessionRecord> readSessions(List<SessionId> ids) throws SQLException {
		return step(() -> this.database.readSessions(ids));
	}

	@Override
	public NodeState.Page names(String cursor) throws SQLException {
		return step(() -> this.database.names(cursor));
	}

	@Override
	public boolean listens(String replyChannel) throws SQLException {
		return step(() -> this.database.listens(replyChannel));
	}

	@Override
	public @Nullable Long longestLeaseMillis() throws SQLException {
		return step(this.database::longestLeaseMillis);
	}

	@Override
	public void keepLongestLease(long millis) throws SQLException {
		step(() -> {
			this.database.keepLongestLease(millis);
			return null;
		});
	}

	@Override
	public boolean begin(@Nullable Incarnation former, Incarnation next, long longestLeaseMillis,
			@Nullable NodeMetadata metadata) throws SQLException {
		return step(() -> this.database.begin(former, next, longestLeaseMillis, metadata));
	}

	@Override
	public long restartedAt(long nowMicros) throws SQLException {
		return step(() -> this.database.restartedAt(nowMicros));
	}

	@Override
	public OptionalLong restartedInPlaceOf(Incarnation incarnation) throws SQLException {
		return step(() -> this.database.restartedInPlaceOf(incarnation));
	}

	@Override
	public boolean add(SessionId id, SessionRecord session) throws SQLException {
		return step(() -> this.database.add(id, session));
	}

	/**
	 * The statement reads the clock, and may then wait for the row. It cannot go on in
	 * other data, because a crash or a failover ends it, and a restore waits for it.
	 */
	@Override
	public boolean change(SessionId id, SessionRecord former, SessionRecord next) throws SQLException {
		long wipes = step(() -> this.database.mayChange(id, former) ? this.database.wipes : -1L);
		return wipes >= 0 && step(() -> wipes == this.database.wipes && this.database.change(id, former, next));
	}

	@Override
	public void remove(SessionId id) throws SQLException {
		step(() -> {
			this.database.remove(id);
			return null;
		});
	}

	@Override
	public boolean removeIfExpired(SessionId id, Incarnation incarnation) throws SQLException {
		return step(() -> this.database.removeIfExpired(id, incarnation));
	}

	@Override
	public void add(String name) throws SQLException {
		step(() -> {
			this.database.add(name);
			return null;
		});
	}

	@Override
	public void addAll(List<String> names) throws SQLException {
		step(() -> {
			this.database.addAll(names);
			return null;
		});
	}

	@Override
	public boolean change(NameChange change, @Nullable Asker asker, List<NodeDecision.Message> messages)
			throws SQLException {
		return step(() -> this.database.change(change, asker, messages));
	}

	@Override
	public List<NameChange> changeAll(List<NameChange> changes, @Nullable Asker asker) throws SQLException {
		return step(() -> this.database.changeAll(changes, asker));
	}

	@Override
	public List<Operation> acquireOrRelease(List<Operation> requests, long connection) throws SQLException {
		return step(() -> this.database.acquireOrRelease(requests, connection));
	}

	@Override
	public Set<String> save(List<ValueSaves> saves, Asker asker) throws SQLException {
		return step(() -> this.database.save(saves, asker));
	}

	@Override
	public void publish(List<NodeDecision.Message> messages) throws SQLException {
		step(() -> {
			this.database.publish(messages);
			return null;
		});
	}

	interface Statement<T> {

		@Nullable T run() throws SQLException;

	}

	/** The next statement has to wait for its turn. */
	static final class Pause extends RuntimeException {

		@Serial
		private static final long serialVersionUID = 1L;

		Pause() {
			super(null, null, false, false);
		}

	}

}
