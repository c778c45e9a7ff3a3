package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Decision;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.Mark;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a database. Used by one thread at a time, on a connection that commits
 * each statement.
 */
public class SqlLeaseTables implements LeaseTables {

	/** The first characters of the SQL states for a row that breaks a constraint. */
	static final String CONSTRAINT = "23";

	final Connection connection;

	private final Dialect dialect;

	private final String prefix;

	private final Statements sql;

	private final Map<String, PreparedStatement> prepared = new HashMap<>();

	private boolean used;

	private boolean shown;

	int timeoutSeconds;

	public SqlLeaseTables(Connection connection, Dialect dialect, String prefix) {
		this.connection = connection;
		this.dialect = dialect;
		this.prefix = prefix;
		this.sql = new Statements(dialect, prefix);
	}

	public static SqlLeaseTables on(Connection connection, Dialect dialect, String prefix, NodeRules rules)
			throws SQLException {
		return switch (dialect) {
			case POSTGRESQL -> new PostgresLeaseTables(connection, prefix, rules);
			case MYSQL, MARIADB -> new MySqlLeaseTables(connection, dialect, prefix, rules);
			case H2 -> new H2LeaseTables(connection, prefix);
		};
	}

	public void join(boolean again) throws SQLException {
		this.used = again;
	}

	/** Sets the wait for {@link LockedRows}, or sets it back. */
	public void limitWaits(boolean limited) throws SQLException {
		// H2 has a short one
	}

	/** Whether messages reach a connection like this one. */
	public boolean canListen() {
		return false;
	}

	@Override
	public final boolean wereUsed() throws SQLException {
		return this.used || hasOthers();
	}

	/** Whether another connection has shown its use. */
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
		if (this.used && !this.shown) {
			this.shown = true;
			showUse();
		}
		return read(this.sql.read, name, session);
	}

	/**
	 * Reads the same without a look at the marks, which is what costs most in some
	 * databases.
	 */
	final StoredState readUnmarked(String name, SessionId session) throws SQLException {
		return read(this.sql.readUnmarked, name, session);
	}

	private StoredState read(String sql, @Nullable String name, @Nullable SessionId session) throws SQLException {
		PreparedStatement statement = prepare(sql, (name != null) ? column(name) : null,
				(session != null) ? session.reveal() : null);
		try (ResultSet row = statement.executeQuery()) {
			row.next();
			Map<SessionId, SessionRecord> sessions = new HashMap<>();
			readSession(row, "asking", sessions);
			readSession(row, "owning", sessions);
			readSession(row, "waiting", sessions);
			long startedAt = row.getLong("started_at");
			Incarnation incarnation = row.wasNull() ? null : new Incarnation(startedAt, row.getLong("votes_from"),
					row.getLong("longest_lease"), QuarantineCause.of(String.valueOf(row.getString("cause"))));
			long now = row.getLong("now_micros");
			this.used |= incarnation != null;
			return new StoredState(now, incarnation, readMark(row, startedAt), genuineMark(row, now), readName(row),
					sessions, row.getBoolean("waiter_listens"));
		}
	}

	/**
	 * Reads the marks as one. Each table has one, as each can be emptied alone. A mark
	 * may be older than the incarnation, as version 0.2 writes none.
	 */
	private static @Nullable Mark readMark(ResultSet row, long startedAt) throws SQLException {
		boolean complete = row.getString("names_origin") != null && row.getString("sessions_origin") != null
				&& row.getLong("names_marked") <= startedAt && row.getLong("sessions_marked") <= startedAt;
		return complete ? new Mark(startedAt, row.getString("run"), String.join(" ", row.getString("names_origin"),
				row.getString("sessions_origin"), row.getString("node_origin"))) : null;
	}

	private static Mark genuineMark(ResultSet row, long now) throws SQLException {
		return new Mark(now, row.getString("genuine_run"), String.join(" ", row.getString("genuine_names_origin"),
				row.getString("genuine_sessions_origin"), row.getString("genuine_node_origin")));
	}

	private static StoredName readName(ResultSet row) throws SQLException {
		long version = row.getLong("version");
		if (row.wasNull()) {
			return StoredName.UNKNOWN;
		}
		String owner = row.getString("session_id");
		NameRecord.Grant grant = (owner != null) ? new NameRecord.Grant(new SessionId(owner), row.getLong("lease"),
				row.getLong("token"), row.getString("successor")) : null;
		return new StoredName(new NameRecord(row.getLong("fence"), grant, row.getLong("fence_kept_until"),
				ListColumns.readQueue(row.getString("queue")), row.getLong("queue_kept_until"),
				ListColumns.readTexts(row.getString("texts"))), version);
	}

	private static void readSession(ResultSet row, String role, Map<SessionId, SessionRecord> sessions)
			throws SQLException {
		String id = row.getString(role + "_id");
		if (id != null) {
			sessions.put(new SessionId(id),
					new SessionRecord(row.getString(role + "_holder"), row.getString(role + "_reply_channel"),
							row.getLong(role + "_incarnation"), row.getLong(role + "_connection_number"),
							row.getLong(role + "_expires_at")));
		}
	}

	@Override
	public NodeState.Page names(String cursor) throws SQLException {
		boolean isFirst = cursor.equals(Operation.ListHeld.BEGINNING);
		Map<String, NameRecord> names = new HashMap<>();
		String last = "";
		try (ResultSet rows = prepare(this.sql.listHeld, isFirst ? "" : cursor).executeQuery()) {
			while (rows.next()) {
				last = rows.getString("name");
				names.put(last, readName(rows).record());
			}
		}
		return new NodeState.Page(names, (names.size() < Statements.PAGE) ? Operation.ListHeld.BEGINNING : last);
	}

	@Override
	public @Nullable SessionRecord session(SessionId id) throws SQLException {
		try (ResultSet row = prepare(this.sql.session, id.reveal()).executeQuery()) {
			Map<SessionId, SessionRecord> found = new HashMap<>();
			if (row.next()) {
				readSession(row, "one", found);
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
		// MariaDB's driver would log each duplicate
		if (longestLeaseMillis() != null || !change(this.sql.addLongestLease, millis)) {
			change(this.sql.raiseLongestLease, millis, millis);
		}
	}

	@Override
	public boolean begin(@Nullable Incarnation former, Incarnation next, long longestLeaseMillis) throws SQLException {
		return markIf(next, () -> {
			if (former != null) {
				change(this.sql.endIncarnation, former.startedAt());
			}
			return change(this.sql.beginIncarnation, next.startedAt(), next.votesFrom(), next.longestLeaseMillis(),
					longestLeaseMillis);
		});
	}

	@Override
	public boolean adopt(Incarnation incarnation) throws SQLException {
		return markIf(incarnation, () -> true);
	}

	/**
	 * Writes the marks of an incarnation in one transaction with its beginning, unless it
	 * has had some.
	 */
	private boolean markIf(Incarnation incarnation, Beginning beginning) throws SQLException {
		this.connection.setAutoCommit(false);
		boolean marked = false;
		try {
			if (beginning.succeeds()) {
				change(this.sql.forgetMarks, -incarnation.startedAt());
				if (change(this.sql.noteMarks, incarnation.startedAt())) {
					mark(incarnation);
					marked = true;
				}
			}
		}
		finally {
			if (marked) {
				this.connection.commit();
			}
			else {
				this.connection.rollback();
			}
			this.connection.setAutoCommit(true);
		}
		return marked;
	}

	/**
	 * Marks tables of version 0.2, which have no marks. Nobody has to wait for that,
	 * unless these tables say by themselves that they have forgotten grants.
	 */
	public final void adopt() throws SQLException {
		StoredState state = read(null, null);
		Incarnation known = state.incarnation();
		Long longestLease = longestLeaseMillis();
		if (known != null && state.mark() == null && longestLease != null
				&& change(this.sql.raiseFloor, known.votesFrom() + 1, known.votesFrom() + 1)) {
			begin(known, known, longestLease);
		}
	}

	void mark(Incarnation incarnation) throws SQLException {
		for (String each : this.sql.removeMarks) {
			prepare(each).executeUpdate();
		}
		// As values: a replica may run the same statements, and must not find itself
		// there
		try (ResultSet origins = prepare(this.sql.origins).executeQuery()) {
			origins.next();
			for (int i = 0; i < this.sql.addMarks.size(); i++) {
				prepare(this.sql.addMarks.get(i), incarnation.startedAt(), incarnation.cause().code(),
						origins.getString(i + 1))
					.executeUpdate();
			}
		}
	}

	@Override
	public boolean change(Incarnation former, Incarnation next) throws SQLException {
		return change(this.sql.changeIncarnation, next.votesFrom(), next.longestLeaseMillis(), former.startedAt(),
				former.votesFrom(), former.longestLeaseMillis());
	}

	@Override
	public boolean add(SessionId id, SessionRecord session) throws SQLException {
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
	public boolean change(String name, StoredName former, NameRecord next, @Nullable String holder,
			@Nullable Asker asker, List<Decision.Message> messages) throws SQLException {
		NameRecord.Grant grant = next.grant();
		String statement = Objects.equals(grant, former.record().grant()) ? this.sql.changeName : this.sql.changeOwner;
		long keptUntil = LongStream
			.concat(LongStream.of(next.keptUntil(), next.queueKeptUntil()),
					next.texts().values().stream().mapToLong(NameRecord.Text::keptUntil))
			.max()
			.orElse(0);
		String texts = ListColumns.texts(next.texts());
		if (asker != null) {
			statement += this.sql.ifAlive;
		}
		PreparedStatement prepared = prepare(messages.isEmpty() ? statement : withMessages(statement), holder,
				(grant != null) ? grant.token() : null, (grant != null) ? grant.session().reveal() : null,
				(grant != null) ? grant.lease() : null, (grant != null) ? grant.successor() : null, next.fence(),
				next.keptUntil(), ListColumns.queue(next.queue()), next.queueKeptUntil(),
				next.queue().isEmpty() ? null : next.queue().get(0).session().reveal(),
				(texts != null) ? NameColumn.escapeForeign(texts, this.connection) : null, keptUntil, column(name),
				former.version());
		if (asker != null) {
			prepared.setString(15, asker.session().reveal());
			prepared.setLong(16, asker.connection());
		}
		return messages.isEmpty() ? prepared.executeUpdate() > 0
				: changeAndPublish(prepared, (asker != null) ? 17 : 15, messages);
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

	/**
	 * Removes sessions that have expired, each by its key, as a database may lock all
	 * rows that it looks at.
	 */
	public final void purgeSessions() throws SQLException {
		List<String> expired = new ArrayList<>();
		try (ResultSet rows = prepare(this.sql.expiredSessions).executeQuery()) {
			while (rows.next()) {
				expired.add(rows.getString(1));
			}
		}
		for (String id : expired) {
			change(this.sql.removeExpiredSession, id);
		}
	}

	/**
	 * Removes the names that nobody needs from one page. Their fences are left to all
	 * names: the node grants no lower token any more.
	 * @param after where the page begins, empty for the first one
	 */
	public final Purged purgeNames(String after) throws SQLException {
		long seen;
		long unused;
		long fence;
		String last;
		try (ResultSet row = prepare(this.sql.unusedNames, after).executeQuery()) {
			row.next();
			seen = row.getLong("seen");
			unused = row.getLong("unused");
			fence = row.getLong("fence");
			last = row.getString("last_name");
		}
		if (unused > 0) {
			change(this.sql.raiseFloor, fence, fence);
			change(this.sql.removeUnusedNames, after, last, fence);
		}
		return new Purged((seen < Statements.PAGE) ? "" : last, unused > Statements.PAGE / 4);
	}

	final String column(String name) throws SQLException {
		return NameColumn.of(name, this.connection);
	}

	final boolean isTrue(String condition, Object... values) throws SQLException {
		try (ResultSet row = prepare("select " + condition, values).executeQuery()) {
			return row.next() && row.getBoolean(1);
		}
	}

	private boolean change(String statement, @Nullable Object... values) throws SQLException {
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

	/** Where the next page begins, if there is one, and whether it is worth a look. */
	public record Purged(String next, boolean hadMany) {
	}

	/** A statement as it is sent to this database. */
	final String sql(String statement) {
		return Schema.withPrefix(this.prefix, this.dialect.adapt(statement));
	}

	/** Prepares a statement, or takes the one that was prepared before. */
	final PreparedStatement prepare(String statement, @Nullable Object... values) throws SQLException {
		PreparedStatement known = this.prepared.get(statement);
		if (known == null) {
			known = this.connection.prepareStatement(sql(statement));
			if (this.timeoutSeconds > 0) {
				known.setQueryTimeout(this.timeoutSeconds);
			}
			this.prepared.put(statement, known);
		}
		for (int i = 0; i < values.length; i++) {
			known.setObject(i + 1, values[i]);
		}
		return known;
	}

	/** Statements that begin an incarnation. */
	private interface Beginning {

		boolean succeeds() throws SQLException;

	}

}
