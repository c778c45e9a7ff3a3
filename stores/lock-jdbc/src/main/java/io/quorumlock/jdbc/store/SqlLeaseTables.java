package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

import io.quorumlock.node.Decision;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeNotes;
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

	/** The first characters of the SQL states for a row that breaks a constraint. */
	static final String CONSTRAINT = "23";

	final Connection connection;

	final NameBatches batches;

	final ServerIdentity server;

	private final SqlStatusTables status;

	private final Dialect dialect;

	private final String prefix;

	private final Statements sql;

	private final Map<String, PreparedStatement> prepared = new HashMap<>();

	private @Nullable PreparedStatement preparedOnce;

	private boolean used;

	private boolean shown;

	int timeoutSeconds;

	public SqlLeaseTables(Connection connection, Dialect dialect, String prefix) {
		this(connection, dialect, prefix, null);
	}

	SqlLeaseTables(Connection connection, Dialect dialect, String prefix, @Nullable Participant participant) {
		this.connection = connection;
		this.dialect = dialect;
		this.prefix = prefix;
		this.sql = new Statements(dialect, prefix, participant != null);
		this.status = (participant != null) ? new PostgresRollTables(this, this.sql, participant)
				: new SqlStatusTables(this, dialect, this.sql);
		this.batches = NameBatches.of(this, dialect, this.sql);
		this.server = new ServerIdentity(this, dialect);
	}

	/** Returns the tables for a connection that does not take part in the roll call. */
	public static SqlLeaseTables on(Connection connection, Dialect dialect, String prefix, NodeRules rules)
			throws SQLException {
		return on(connection, dialect, prefix, rules, null);
	}

	/**
	 * Returns the tables, and excludes the participant if the connection cannot take
	 * part.
	 */
	public static SqlLeaseTables on(Connection connection, Dialect dialect, String prefix, NodeRules rules,
			@Nullable Participant participant) throws SQLException {
		boolean pooled = dialect == Dialect.POSTGRESQL && PostgresLeaseTables.isPooled(connection);
		if (participant != null && (pooled || dialect != Dialect.POSTGRESQL)) {
			participant.exclude();
		}
		return switch (dialect) {
			case POSTGRESQL -> new PostgresLeaseTables(connection, prefix, rules, pooled,
					(participant != null && participant.callsRoll()) ? participant : null);
			case MYSQL, MARIADB -> new MySqlLeaseTables(connection, dialect, prefix, rules);
			case H2 -> new H2LeaseTables(connection, prefix);
		};
	}

	@Override
	public final StatusTables status() {
		return this.status;
	}

	/** Notes that this connection can use the table of instances. */
	public final void useInstances() {
		this.status.hasInstances = true;
	}

	public void join(boolean again) throws SQLException {
		this.used = again;
	}

	/** Turns the short lock timeout of {@link LockedRows} on or off. */
	public void limitWaits(boolean limited) throws SQLException {
		// Each database has its own setting
	}

	/** Whether messages reach a connection like this one. */
	public boolean canListen() {
		return false;
	}

	@Override
	public final boolean wereUsed() throws SQLException {
		return this.used || hasOthers();
	}

	/** Whether another connection has called {@link #showUse()}. */
	boolean hasOthers() throws SQLException {
		return false;
	}

	/**
	 * Lets other instances know that this connection uses the tables, even if somebody
	 * empties or drops them.
	 */
	void showUse() throws SQLException {
		// Not every database can do that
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
	 * Reads the state without checking the marks, which is slow in some databases.
	 */
	final StoredState readUnmarked(String name, SessionId session) throws SQLException {
		return read(this.sql.readUnmarked, name, session);
	}

	private StoredState read(String sql, @Nullable String name, @Nullable SessionId session) throws SQLException {
		PreparedStatement statement = prepare(sql, (name != null) ? column(name) : null,
				(session != null) ? session.reveal() : null);
		try (ResultSet row = statement.executeQuery()) {
			row.next();
			return state(row);
		}
	}

	final StoredState state(ResultSet row) throws SQLException {
		StoredState state = StoredRows.state(row);
		this.used |= state.incarnation() != null;
		return state;
	}

	@Override
	public List<StoredState> readAll(List<String> names, @Nullable SessionId session) throws SQLException {
		showUseOnce();
		List<StoredState> states = this.batches.read(columns(names), session);
		this.used |= states.get(0).incarnation() != null;
		return states;
	}

	@Override
	public NodeState.Page names(String cursor) throws SQLException {
		boolean isFirst = cursor.equals(Operation.ListHeld.BEGINNING);
		Map<String, NameRecord> names = new HashMap<>();
		String last = "";
		try (ResultSet rows = prepare(this.sql.listHeld, isFirst ? "" : cursor).executeQuery()) {
			while (rows.next()) {
				last = rows.getString("name");
				names.put(last, StoredRows.readName(rows).record());
			}
		}
		return new NodeState.Page(names, (names.size() < Statements.PAGE) ? Operation.ListHeld.BEGINNING : last);
	}

	@Override
	public @Nullable SessionRecord session(SessionId id) throws SQLException {
		try (ResultSet row = prepare(this.sql.session, id.reveal()).executeQuery()) {
			Map<SessionId, SessionRecord> found = new HashMap<>();
			if (row.next()) {
				StoredRows.readSession(row, "one", found);
			}
			return found.get(id);
		}
	}

	@Override
	public boolean listens(String replyChannel) throws SQLException {
		return true;
	}

	@Override
	public @Nullable Long longestLeaseMillis() throws SQLException {
		try (ResultSet row = prepare(this.sql.longestLease).executeQuery()) {
			return row.next() ? row.getLong(1) : null;
		}
	}

	@Override
	public void keepLongestLease(long millis) throws SQLException {
		// Look before inserting, because MariaDB's driver logs each duplicate key
		if (longestLeaseMillis() != null || !change(this.sql.addLongestLease, millis)) {
			change(this.sql.raiseLongestLease, millis, millis);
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
			@Nullable NodeNotes notes) throws SQLException {
		return markIf(next, notes, () -> {
			if (former != null) {
				change(this.sql.endIncarnation, former.startedAt());
			}
			return change(this.sql.beginIncarnation, next.startedAt(), next.votesFrom(), next.longestLeaseMillis(),
					longestLeaseMillis);
		});
	}

	@Override
	public boolean adopt(Incarnation incarnation) throws SQLException {
		return markIf(incarnation, null, () -> true);
	}

	/**
	 * Begins an incarnation and writes its marks in one transaction. Does nothing if the
	 * incarnation has had marks before.
	 */
	private boolean markIf(Incarnation incarnation, @Nullable NodeNotes notes, Steps beginning) throws SQLException {
		long place = this.server.place();
		return inTransaction(() -> {
			if (!beginning.succeed()) {
				return false;
			}
			change(this.sql.forgetMarks, -incarnation.startedAt());
			if (!change(this.sql.noteMarks, incarnation.startedAt())) {
				return false;
			}
			mark(incarnation, place);
			if (notes != null) {
				this.status.replaceNotes(StoredNotes.of(incarnation, notes));
			}
			return true;
		});
	}

	/** Runs statements in one transaction, which is committed only if they succeed. */
	final boolean inTransaction(Steps steps) throws SQLException {
		this.connection.setAutoCommit(false);
		boolean succeeded = false;
		try {
			succeeded = steps.succeed();
		}
		finally {
			if (succeeded) {
				this.connection.commit();
			}
			else {
				this.connection.rollback();
			}
			this.connection.setAutoCommit(true);
		}
		return succeeded;
	}

	/**
	 * Adds marks to the tables of version 0.2. This starts no quarantine, unless the
	 * tables themselves show that they have forgotten grants.
	 */
	public final void adopt() throws SQLException {
		StoredState state = read(null, null);
		Incarnation known = state.incarnation();
		Long longestLease = longestLeaseMillis();
		if (known != null && state.mark() == null && longestLease != null
				&& change(this.sql.raiseFloor, known.votesFrom() + 1, known.votesFrom() + 1)) {
			begin(known, known, longestLease, null);
		}
	}

	void mark(Incarnation incarnation, long place) throws SQLException {
		for (String each : this.sql.removeMarks) {
			prepare(each).executeUpdate();
		}
		// Write the origins as values: a replica that replays SQL must not compute its
		// own
		try (ResultSet origins = prepare(this.sql.origins).executeQuery()) {
			origins.next();
			String cause = incarnation.cause().code();
			prepare(this.sql.markNames, incarnation.startedAt(), cause, origins.getString(1)).executeUpdate();
			prepare(this.sql.markSessions, incarnation.startedAt(), cause, origins.getString(2), place).executeUpdate();
		}
	}

	@Override
	public boolean add(SessionId id, SessionRecord session) throws SQLException {
		this.status.beforeOpening(id);
		return change(this.sql.openSession, id.reveal(), session.holder(), session.replyChannel(), session.connection(),
				session.expiresAt(), session.incarnation());
	}

	@Override
	public boolean change(SessionId id, SessionRecord former, SessionRecord next) throws SQLException {
		return change(this.sql.renewSession, next.holder(), next.replyChannel(), next.connection(), next.expiresAt(),
				id.reveal(), former.connection(), former.expiresAt());
	}

	@Override
	public void remove(SessionId id) throws SQLException {
		change(this.sql.closeSession, id.reveal());
	}

	@Override
	public boolean removeIfExpired(SessionId id, Incarnation incarnation) throws SQLException {
		return change(this.sql.removeSessionIfExpired, id.reveal(), incarnation.startedAt());
	}

	@Override
	public void add(String name) throws SQLException {
		change(this.sql.addName, column(name));
	}

	@Override
	public void addAll(List<String> names) throws SQLException {
		this.batches.add(columns(names));
	}

	@Override
	public boolean change(NameChange change, @Nullable Asker asker, List<Decision.Message> messages)
			throws SQLException {
		String statement = this.sql.change(change, asker != null);
		List<@Nullable Object> values = values(change, asker);
		return messages.isEmpty() ? prepare(statement, values.toArray()).executeUpdate() > 0
				: changeAndPublish(prepare(withMessages(statement), values.toArray()), values.size() + 1, messages);
	}

	/** Returns the values for the statement of {@link Statements#change}. */
	final List<@Nullable Object> values(NameChange change, @Nullable Asker asker) throws SQLException {
		String texts = ListColumns.texts(change.next().texts());
		List<@Nullable Object> values = StoredRows.values(change);
		values.add((texts != null) ? NameColumn.escapeForeign(texts, this.connection) : null);
		values.add(column(change.name()));
		values.add(change.former().version());
		values.addAll(NameBatches.valuesOf(asker));
		return values;
	}

	@Override
	public List<NameChange> changeAll(List<NameChange> changes, @Nullable Asker asker) throws SQLException {
		return this.batches.change(changes, asker);
	}

	/**
	 * Extends a change so that it publishes messages too, if the database can do that.
	 */
	String withMessages(String statement) {
		return statement;
	}

	boolean changeAndPublish(PreparedStatement statement, int parameter, List<Decision.Message> messages)
			throws SQLException {
		boolean changed = statement.executeUpdate() > 0;
		if (changed) {
			publish(messages);
		}
		return changed;
	}

	@Override
	public void publish(List<Decision.Message> messages) throws SQLException {
		// No notifications here: waiting callers poll
	}

	public final UnusedRows unusedRows() {
		return new UnusedRows(this, this.sql);
	}

	final String column(String name) throws SQLException {
		return NameColumn.of(name, this.connection);
	}

	private List<String> columns(List<String> names) throws SQLException {
		List<String> columns = new ArrayList<>(names.size());
		for (String name : names) {
			columns.add(column(name));
		}
		return columns;
	}

	final boolean isTrue(String condition, Object... values) throws SQLException {
		try (ResultSet row = prepare("select " + condition, values).executeQuery()) {
			return row.next() && row.getBoolean(1);
		}
	}

	final boolean change(String statement, @Nullable Object... values) throws SQLException {
		try {
			return prepare(statement, values).executeUpdate() > 0;
		}
		catch (SQLException ex) {
			if (String.valueOf(ex.getSQLState()).startsWith(CONSTRAINT)) {
				return false;
			}
			throw ex;
		}
	}

	/** A statement as it is sent to this database. */
	final String sql(String statement) {
		return Schema.withPrefix(this.prefix, this.dialect.adapt(statement));
	}

	/** Prepares a statement, or takes the one that was prepared before. */
	final PreparedStatement prepare(String statement, @Nullable Object... values) throws SQLException {
		PreparedStatement known = this.prepared.get(statement);
		if (known == null) {
			known = create(statement);
			this.prepared.put(statement, known);
		}
		return bind(known, values);
	}

	/**
	 * Prepares a statement that stays open only until the next call of this method. The
	 * texts that depend on the number of names are too many and too large to cache.
	 */
	final PreparedStatement prepareOnce(String statement, @Nullable Object... values) throws SQLException {
		if (this.preparedOnce != null) {
			this.preparedOnce.close();
		}
		this.preparedOnce = create(statement);
		return bind(this.preparedOnce, values);
	}

	private PreparedStatement create(String statement) throws SQLException {
		PreparedStatement created = this.connection.prepareStatement(sql(statement));
		if (this.timeoutSeconds > 0) {
			created.setQueryTimeout(this.timeoutSeconds);
		}
		return created;
	}

	private static PreparedStatement bind(PreparedStatement statement, @Nullable Object[] values) throws SQLException {
		for (int i = 0; i < values.length; i++) {
			statement.setObject(i + 1, values[i]);
		}
		return statement;
	}

	/** The statements of a transaction. */
	interface Steps {

		boolean succeed() throws SQLException;

	}

}
