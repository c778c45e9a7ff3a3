package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.IncarnationMarker;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LeaseTables} in SQL, with a subclass for each database. One thread at a time
 * uses the tables, on a connection in auto-commit mode.
 */
public class SqlLeaseTables implements LeaseTables {

	final SqlRunner runner;

	final NameBatches batches;

	final ServerIdentity server;

	private final SqlNodeStatusTables status;

	final LeaseStatements sql;

	private final PrimaryKeyCheck keys;

	private final InstanceRows instances;

	private final PresenceLock presence;

	private @Nullable Incarnation lastIncarnation;

	/** Supplies the mark for the sessions, if this instance polls. */
	private @Nullable Supplier<String> mark;

	private boolean used;

	private boolean shown;

	public SqlLeaseTables(Connection connection, Dialect dialect, String prefix) {
		this(connection, dialect, prefix, null);
	}

	SqlLeaseTables(Connection connection, Dialect dialect, String prefix, @Nullable RollCallParticipant participant) {
		this.runner = new SqlRunner(connection, dialect, prefix);
		this.keys = new PrimaryKeyCheck(this.runner);
		this.instances = new InstanceRows(this.runner);
		this.presence = new PresenceLock(this.runner);
		this.sql = new LeaseStatements(dialect, prefix, participant != null);
		this.status = (participant != null) ? new PostgresMembershipTables(this, this.sql, participant)
				: new SqlNodeStatusTables(this, this.sql);
		this.batches = NameBatches.of(this.runner, this.sql);
		this.server = new ServerIdentity(this.runner);
	}

	/**
	 * Returns the tables, and excludes the participant if the connection cannot take
	 * part.
	 */
	public static SqlLeaseTables on(Connection connection, Dialect dialect, String prefix, NodeRules rules,
			@Nullable RollCallParticipant participant) throws SQLException {
		boolean pooled = dialect == Dialect.POSTGRESQL && PostgresLeaseTables.isPooled(connection);
		if (participant != null && (pooled || dialect != Dialect.POSTGRESQL)) {
			participant.exclude();
		}
		return switch (dialect) {
			case POSTGRESQL -> new PostgresLeaseTables(connection, prefix, rules, pooled,
					(participant != null && participant.usesRollCall()) ? participant : null);
			case MYSQL, MARIADB -> new MySqlLeaseTables(connection, dialect, prefix, rules);
			case H2 -> new H2LeaseTables(connection, prefix);
		};
	}

	@Override
	public final NodeStatusTables status() {
		return this.status;
	}

	public final InstanceRows instances() {
		return this.instances;
	}

	public final PrimaryKeyCheck keys() {
		return this.keys;
	}

	@Override
	public final void requireKeys() throws SQLException {
		this.keys.require();
	}

	/** Fails unless the fence table exists and may be read. */
	public final void requireFence() throws SQLException {
		this.runner.isTrue("1 from lock_fence where name = ''");
	}

	/** Returns the incarnation that was last read, if there was one. */
	public final @Nullable Incarnation lastIncarnation() {
		return this.lastIncarnation;
	}

	/** Notes that this connection can use the table of instances. */
	public final void useInstances() {
		this.status.hasInstances = true;
	}

	public void join(boolean again) throws SQLException {
		this.used = again;
	}

	/** Turns the short lock timeout of {@link LockedRowTracker} on or off. */
	public void limitWaits(boolean limited) throws SQLException {
		// Each database has its own setting
	}

	/** Whether messages reach a connection like this one. */
	public boolean canListen() {
		return false;
	}

	/** Stores a {@link PollingMark} with each session that is opened or renewed. */
	public final void markSessions(Supplier<String> current) {
		this.mark = current;
	}

	private String channelOf(SessionRecord session) {
		return (this.mark != null) ? PollingMark.addTo(session.replyChannel(), this.mark.get())
				: session.replyChannel();
	}

	@Override
	public final boolean wereUsed() throws SQLException {
		return this.used || hasOthers();
	}

	/** Whether another connection has called {@link #showUse()}. */
	boolean hasOthers() throws SQLException {
		return this.presence.isShown();
	}

	/**
	 * Lets other instances know that this connection uses the tables, even if somebody
	 * empties or drops them.
	 */
	void showUse() throws SQLException {
		this.presence.show();
	}

	@Override
	public StoredState read(@Nullable String name, @Nullable SessionId session) throws SQLException {
		showUseOnce();
		return read(this.sql.read, name, session);
	}

	final void showUseOnce() throws SQLException {
		if (this.used && !this.shown) {
			showUse();
			this.shown = true;
		}
	}

	/**
	 * Reads the state without checking the incarnation markers, which is slow in some
	 * databases.
	 */
	final StoredState readWithoutMarker(String name, SessionId session) throws SQLException {
		return read(this.sql.readWithoutMarker, name, session);
	}

	private StoredState read(String sql, @Nullable String name, @Nullable SessionId session) throws SQLException {
		SqlCall statement = this.runner.prepare(sql, (name != null) ? this.runner.column(name) : null,
				(session != null) ? session.reveal() : null);
		return statement.row(this::state);
	}

	final StoredState state(ResultSet row) throws SQLException {
		StoredState state = NodeRowMapper.state(row);
		this.lastIncarnation = state.incarnation();
		this.used |= state.incarnation() != null;
		return state;
	}

	@Override
	public List<StoredState> readAll(List<String> names, @Nullable SessionId session) throws SQLException {
		if (names.size() == 1) {
			return List.of(read(names.get(0), session));
		}
		showUseOnce();
		List<StoredState> states = this.batches.read(columns(names), session);
		this.used |= states.get(0).incarnation() != null;
		return states;
	}

	@Override
	public NodeState.Page names(String cursor) throws SQLException {
		String after = cursor.equals(Operation.ListHeld.BEGINNING) ? "" : cursor;
		String until = this.runner.prepare(this.sql.lastListed, after).firstString();
		Map<String, NameRecord> names = new HashMap<>();
		String last = "";
		try (ResultSet rows = (until != null) ? this.runner.prepare(this.sql.listHeldUntil, after, until).executeQuery()
				: this.runner.prepare(this.sql.listHeld, after).executeQuery()) {
			while (rows.next()) {
				last = rows.getString("name");
				names.put(last, NodeRowMapper.readName(rows).record());
			}
		}
		if (names.size() == LeaseStatements.PAGE) {
			return new NodeState.Page(names, last);
		}
		return new NodeState.Page(names, (until != null) ? until : Operation.ListHeld.BEGINNING);
	}

	@Override
	public @Nullable SessionRecord session(SessionId id) throws SQLException {
		return sessionsOf(this.runner.prepare(this.sql.session, id.reveal())).get(id);
	}

	@Override
	public Map<SessionId, SessionRecord> readSessions(List<SessionId> ids) throws SQLException {
		Object[] values = ids.stream().map(SessionId::reveal).toArray();
		return sessionsOf(this.runner.prepareOnce(LeaseStatements.sessions(ids.size()), values));
	}

	private static Map<SessionId, SessionRecord> sessionsOf(SqlCall query) throws SQLException {
		try (ResultSet row = query.executeQuery()) {
			Map<SessionId, SessionRecord> found = new HashMap<>();
			while (row.next()) {
				NodeRowMapper.readSession(row, "one", found);
			}
			return found;
		}
	}

	@Override
	public boolean listens(String replyChannel) throws SQLException {
		return true;
	}

	@Override
	public @Nullable Long longestLeaseMillis() throws SQLException {
		try (ResultSet row = this.runner.prepare(this.sql.longestLease).executeQuery()) {
			return row.next() ? row.getLong(1) : null;
		}
	}

	@Override
	public void keepLongestLease(long millis) throws SQLException {
		// Look before inserting, because MariaDB's driver logs each duplicate key
		if (longestLeaseMillis() != null || !this.runner.change(this.sql.addLongestLease, millis)) {
			this.runner.change(this.sql.raiseLongestLease, millis, millis);
		}
	}

	@Override
	public final void requireWriter(String reader) throws SQLException {
		this.server.requireWriter(reader);
	}

	@Override
	public final long restartedAt(long nowMicros) throws SQLException {
		return this.server.startedAt();
	}

	@Override
	public final OptionalLong restartedInPlaceOf(Incarnation incarnation) throws SQLException {
		return this.server.startedInPlaceOf(incarnation);
	}

	@Override
	public boolean begin(@Nullable Incarnation former, Incarnation next, long longestLeaseMillis,
			@Nullable NodeMetadata metadata) throws SQLException {
		return writeMarkersIf(next, metadata, () -> {
			if (former != null) {
				this.runner.change(this.sql.endIncarnation, former.startedAt());
			}
			boolean hasBegun = this.runner.change(this.sql.beginIncarnation, next.startedAt(), next.votesFrom(),
					next.longestLeaseMillis(), longestLeaseMillis);
			if (hasBegun
					&& !this.runner.isTrue("count(*) > 0 from lock_node n where n.id = 1 and " + this.sql.isPresent)) {
				throw new UnstableMarkerException();
			}
			return hasBegun;
		});
	}

	@Override
	public boolean adopt(Incarnation incarnation) throws SQLException {
		return writeMarkersIf(incarnation, null, () -> true);
	}

	/**
	 * Begins an incarnation and writes its markers in one transaction. Does nothing if
	 * the incarnation has had markers before.
	 */
	private boolean writeMarkersIf(Incarnation incarnation, @Nullable NodeMetadata metadata, SqlRunner.Steps beginning)
			throws SQLException {
		long place = this.server.place();
		return this.runner.inTransaction(() -> {
			if (!beginning.succeed()) {
				return false;
			}
			this.runner.change(this.sql.forgetMarkers, -incarnation.startedAt());
			if (!this.runner.change(this.sql.recordMarkers, incarnation.startedAt())) {
				return false;
			}
			writeMarkers(incarnation, place);
			requireGenuineMarkers();
			if (metadata != null) {
				this.status.replaceMetadata(StoredNodeMetadata.of(incarnation, metadata));
			}
			return true;
		});
	}

	/**
	 * Reads the markers before their commit, so that other instances never see bad ones.
	 */
	private void requireGenuineMarkers() throws SQLException {
		StoredState state = this.runner.prepare(this.sql.read, null, null).row(NodeRowMapper::state);
		IncarnationMarker marker = state.marker();
		if (marker == null || !marker.data().equals(state.genuineMarker().data())
				|| !marker.run().equals(state.genuineMarker().run())) {
			throw new UnstableMarkerException();
		}
	}

	/**
	 * Adds markers to the tables of version 0.2. This starts no quarantine, unless the
	 * tables themselves show that they have forgotten grants.
	 */
	public final void adopt() throws SQLException {
		StoredState state = read(null, null);
		Incarnation known = state.incarnation();
		Long longestLease = longestLeaseMillis();
		if (known != null && state.marker() == null && longestLease != null
				&& this.runner.change(this.sql.raiseFloor, known.votesFrom() + 1, known.votesFrom() + 1)) {
			begin(known, known, longestLease, null);
		}
	}

	void writeMarkers(Incarnation incarnation, long place) throws SQLException {
		for (String each : this.sql.removeMarkers) {
			this.runner.prepare(each).executeUpdate();
		}
		// Write the origins as values: a replica that replays SQL must not compute its
		// own
		try (ResultSet origins = this.runner.prepare(this.sql.origins).executeQuery()) {
			origins.next();
			String cause = incarnation.cause().code();
			this.runner.prepare(this.sql.writeNameMarker, incarnation.startedAt(), cause, origins.getString(1))
				.executeUpdate();
			this.runner
				.prepare(this.sql.writeSessionMarker, incarnation.startedAt(), cause, origins.getString(2), place)
				.executeUpdate();
		}
	}

	@Override
	public boolean add(SessionId id, SessionRecord session) throws SQLException {
		this.status.beforeOpening(id);
		return this.runner.change(this.sql.openSession, id.reveal(), session.holder(), channelOf(session),
				session.connection(), session.expiresAt(), session.incarnation());
	}

	@Override
	public boolean change(SessionId id, SessionRecord former, SessionRecord next) throws SQLException {
		return this.runner.change(this.sql.renewSession, next.holder(), channelOf(next), next.connection(),
				next.expiresAt(), id.reveal(), former.connection(), former.expiresAt());
	}

	@Override
	public void remove(SessionId id) throws SQLException {
		this.runner.change(this.sql.closeSession, id.reveal());
	}

	@Override
	public boolean removeIfExpired(SessionId id, Incarnation incarnation) throws SQLException {
		return this.runner.change(this.sql.removeSessionIfExpired, id.reveal(), incarnation.startedAt());
	}

	@Override
	public void add(String name) throws SQLException {
		this.runner.change(this.sql.addName, this.runner.column(name));
	}

	@Override
	public void addAll(List<String> names) throws SQLException {
		this.batches.add(columns(names));
	}

	@Override
	public boolean change(NameChange change, @Nullable Asker asker, List<NodeDecision.Message> messages)
			throws SQLException {
		Object[] values = this.batches.values(change, asker).toArray();
		return this.runner.prepare(this.sql.change(change, asker != null), values).executeUpdate() > 0;
	}

	@Override
	public List<NameChange> changeAll(List<NameChange> changes, @Nullable Asker asker) throws SQLException {
		return this.batches.change(changes, asker);
	}

	@Override
	public void publish(List<NodeDecision.Message> messages) throws SQLException {
		// No notifications here: waiting callers poll
	}

	public final UnusedRowCleaner unusedRows() {
		return new UnusedRowCleaner(this.runner, this.sql);
	}

	final List<String> columns(List<String> names) throws SQLException {
		List<String> columns = new ArrayList<>(names.size());
		for (String name : names) {
			columns.add(this.runner.column(name));
		}
		return columns;
	}

}
