package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * The tables in PostgreSQL, where the usual cases take one round trip. A single statement
 * grants free names and releases the names that nobody waits for, without reading their
 * rows first.
 */
public class PostgresLeaseTables extends SqlLeaseTables {

	/**
	 * The merged statement. {@code q} contains the requests, in which a release has the
	 * token 0. {@code c} is the asking session: it has one row if the session is alive
	 * and the node votes, and otherwise none. The column {@code fence} is the name's
	 * highest token. An incarnation marker counts only if it names the transaction that
	 * has really written it ({@code xmin}), which is not true of a copy. A protocol flag
	 * counts only on a connection that takes part in the roll call. Rows are locked in
	 * the order of {@code q}.
	 */
	private static final String ACQUIRE_OR_RELEASE = """
			insert into lock_name as l (name, holder, token, since, session_id, lease, fence, fence_kept_until,
				queue_kept_until, kept_until, version)
			select q.name, case when q.token > 0 then c.holder end, nullif(q.token, 0), current_timestamp,
				case when q.token > 0 then c.id end, q.lease, q.fence, KEPT_UNTIL, 0, KEPT_UNTIL, c.micros
			from (select s.id, s.holder, n.votes_from, t.micros
					from (select CLOCK as micros) t, lock_session s, lock_node n
					where s.id = ? and s.connection_number = ? and s.expires_at > t.micros / 1000
						and s.incarnation = n.started_at and n.server = pg_postmaster_start_time()
						and IS_GENUINE
						and n.started_at >= (select m.fence from lock_name m
							where m.name = '' and m.next_session_id = m.xmin::text limit 1)
						and n.started_at <= t.micros and (n.votes_from <= t.micros or HAS_ENDED_EARLY)
					for share of s) c,
				(ROWS) q(name, lease, token, fence)
			where q.token = 0 or q.token > c.votes_from and q.token <= c.micros + MAX_SKEW
			on conflict (name) do update set holder = excluded.holder, token = excluded.token, since = excluded.since,
				session_id = excluded.session_id, lease = case when excluded.token > 0 then excluded.lease end,
				successor = null, fence = greatest(l.fence, excluded.fence),
				fence_kept_until = excluded.fence_kept_until, version = l.version + 1,
				kept_until = greatest(case when l.texts is not null then l.kept_until end, excluded.kept_until)
			where l.queue is null and case when excluded.token > 0
				then l.session_id is null and l.fence < excluded.token
				else l.session_id = ? and l.lease = excluded.lease end
			""";

	private static final String ROW = "(?::text, ?::int8, ?::int8, ?::int8)";

	private static final String ARRAYS = "select unnest((select ?::text[]))" + ", unnest((select ?::int8[]))".repeat(3);

	/**
	 * The forms of {@code q} for one name, for two, and for more. Arrays take 10% longer
	 * than plain values. They are wrapped in subqueries, because the server would
	 * otherwise plan the statement again for each length.
	 */
	private static final List<String> ROWS = List.of("values " + ROW, "values " + ROW + ", " + ROW, ARRAYS);

	/**
	 * Continues the incarnation after a short, orderly restart. The last checkpoint must
	 * be that of a shutdown, which has nothing to redo. Its time shows how long the
	 * server was down, but only until the first checkpoint after the start. The timeline
	 * is compared because a promoted standby has the checkpoints of its primary, but
	 * another timeline. The flag stays, and so do the entries of the roll call.
	 */
	private static final String RESUME = """
			update lock_node n set server = pg_postmaster_start_time(), written_by = %s
			where started_at = ? and exists (select 1 from pg_control_checkpoint() c
				where extract(epoch from pg_postmaster_start_time() - c.checkpoint_time)
						between 0 and least(longest_lease / 1000, 10)
					and c.redo_lsn = c.checkpoint_lsn and lpad(upper(to_hex(c.timeline_id)), 8, '0') = %s)
			""".formatted(ProtocolFlagColumn.KEPT, Dialect.TIMELINE);

	/**
	 * Shows without the table of logged values that no value has a token above the next
	 * grant: an earlier session has raised the tokens, or the tables are new, or the
	 * clock has passed every token from before the incarnation.
	 */
	private static final String HAS_RAISED_TOKENS = "exists (select 1 from lock_session s where "
			+ SqlNodeStatusTables.IS_SESSION
			+ " and s.incarnation = ?) or exists (select 1 from lock_name where name = '' " + "and successor = '"
			+ QuarantineCause.NEW.code() + "') or " + Dialect.POSTGRESQL.clockMicros() + " > ?";

	private final List<String> acquireOrRelease;

	/** The merged statement with a read, which for one name comes first. */
	private final List<String> acquireAndRead;

	private final PostgresValueWriter valueWriter;

	private final DurableValueCopies logged;

	private final ValueTableLock lockedValues;

	private final long maxSkewMicros;

	private final String readWithCopies;

	private final boolean pooled;

	PostgresLeaseTables(Connection connection, String prefix, NodeRules rules, boolean pooled,
			@Nullable RollCallParticipant participant) throws SQLException {
		super(connection, Dialect.POSTGRESQL, prefix, participant);
		String statement = ACQUIRE_OR_RELEASE.replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
			.replace("IS_GENUINE", (participant != null) ? ProtocolFlagColumn.IS_GENUINE : "n.written_by = n.xmin")
			.replace("HAS_ENDED_EARLY", ProtocolFlagColumn.HAS_ENDED_EARLY)
			.replace("KEPT_UNTIL", "c.micros / 1000 + " + MergedStatementParameters.retention(rules))
			.replace("MAX_SKEW", Long.toString(rules.maxSkewMicros()));
		this.acquireOrRelease = ROWS.stream().map((rows) -> statement.replace("ROWS", rows)).toList();
		// The subquery keeps a plan that was made for a small table from scanning it
		String readAll = this.sql.readAll("unnest((select ?::text[])) with ordinality q(name, place)")
			.replace("lock_name l on l.name = q.name",
					"lateral (select * from lock_name k where k.name = q.name limit 1) l on true")
				+ " order by q.place";
		this.acquireAndRead = IntStream.range(0, ROWS.size())
			.mapToObj((i) -> (i == 0) ? this.sql.read + "; " + this.acquireOrRelease.get(i)
					: this.acquireOrRelease.get(i) + "; " + readAll)
			.toList();
		ValueTableCheck table = new ValueTableCheck(this.runner);
		this.valueWriter = new PostgresValueWriter(this.runner, this.sql, table);
		this.logged = new DurableValueCopies(this.runner, this.batches, table, keys(), rules);
		this.lockedValues = new ValueTableLock(this.runner, table);
		this.maxSkewMicros = rules.maxSkewMicros();
		this.readWithCopies = readAll.replace("l.texts,",
				"l.texts, (select d.texts from lock_text d where d.name = q.name) as logged_texts,");
		this.pooled = pooled;
		if (pooled) {
			PostgresDriver.of(connection).setPrepareThreshold(0);
		}
	}

	/**
	 * Returns whether the connection goes through a pooler, which reports another process
	 * id than the server. A pooler may run each transaction on another connection, where
	 * the name of a prepared statement can belong to another client.
	 */
	static boolean isPooled(Connection connection) throws SQLException {
		PGConnection server = PostgresDriver.of(connection);
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
			return !row.next() || row.getInt(1) != server.getBackendPID();
		}
	}

	/**
	 * The statements that begin to listen on a channel. They also hold an advisory lock
	 * for it, which ends with the connection, so that others can tell whether an instance
	 * is gone.
	 */
	public static String listen(String channel) {
		return "listen " + NameColumnCodec.channel(channel) + "; " + lock("'" + channel.replace("'", "''") + "'");
	}

	static String lock(String name) {
		return "select pg_advisory_lock_shared(hashtextextended(" + name + ", 0))";
	}

	static String hasAdvisoryLock(String channel) {
		return "exists (select 1 from pg_locks k where k.locktype = 'advisory' and k.objsubid = 1 and "
				+ "(cast(k.classid as bigint) << 32 | cast(k.objid as bigint)) = hashtextextended(" + channel + ", 0))";
	}

	/**
	 * Continues the incarnation after an orderly stop, which leaves the tables complete.
	 * The downtime must be short, because the data could otherwise be an old copy of a
	 * stopped server. If the server refuses to show its last checkpoint, nothing is
	 * proven.
	 */
	@Override
	public boolean resume(Incarnation incarnation) throws SQLException {
		try {
			return this.runner.prepare(RESUME, incarnation.startedAt()).executeUpdate() > 0;
		}
		catch (SQLException ex) {
			if (ServerIdentity.isRefusal(ex)) {
				return false;
			}
			throw ex;
		}
	}

	/**
	 * Returns {@code false} behind a pooler, where a subscription would stay on a
	 * connection that other clients use next.
	 */
	@Override
	public boolean canListen() {
		return !this.pooled;
	}

	/**
	 * Limits the waits for locks. Behind a pooler, a setting would stay on a connection
	 * that other clients use next, so each statement brings its own limit.
	 */
	@Override
	public void limitWaits(boolean limited) throws SQLException {
		if (this.pooled) {
			this.runner.limitEachStatement(LockedRowTracker.WAIT_MILLIS);
		}
		else {
			PlainSql.execute(this.runner.connection,
					"set lock_timeout = " + (limited ? LockedRowTracker.WAIT_MILLIS : "default"));
		}
	}

	@Override
	void showUse() throws SQLException {
		if (!this.pooled) {
			super.showUse();
		}
	}

	/** Assumes other instances behind a pooler, where none can keep an advisory lock. */
	@Override
	boolean hasOthers() throws SQLException {
		return this.pooled || super.hasOthers();
	}

	/**
	 * Returns whether an instance listens on a channel. Behind a pooler, no instance
	 * listens, so all count as listening. If their turns were skipped, a busy instance
	 * would get the lock back each time.
	 */
	@Override
	public boolean listens(String replyChannel) throws SQLException {
		return this.pooled || this.runner.isTrue(hasAdvisoryLock("cast(? as text)"), replyChannel);
	}

	@Override
	public void publish(List<NodeDecision.Message> messages) throws SQLException {
		SqlCall statement = this.runner
			.prepare("select pg_notify(m.channel, m.text) from unnest(?::text[], ?::text[]) as m(channel, text)");
		setMessages(statement, 1, messages);
		statement.execute();
	}

	private void setMessages(SqlCall call, int parameter, List<NodeDecision.Message> messages) throws SQLException {
		PreparedStatement statement = call.statement();
		statement.setObject(parameter,
				messages.stream().map((each) -> NameColumnCodec.channel(each.channel())).toArray(String[]::new));
		String[] texts = new String[messages.size()];
		for (int i = 0; i < texts.length; i++) {
			texts[i] = NameColumnCodec.message(messages.get(i).text(), this.runner.connection);
		}
		statement.setObject(parameter + 1, texts);
	}

	@Override
	public List<Operation> acquireOrRelease(List<Operation> requests, long connection) throws SQLException {
		MergedStatementParameters rows = new MergedStatementParameters(requests, this.runner);
		List<Object> values = values(rows, connection);
		String statement = this.acquireOrRelease.get(Math.min(requests.size(), ROWS.size()) - 1);
		// Returning only a count is 10% faster than returning the names, and rows are
		// seldom refused
		int count = this.runner.prepare(statement, values.toArray()).executeUpdate();
		if (count == requests.size()) {
			return List.of();
		}
		return (count > 0)
				? rows.notDone(
						this.runner.prepare(MergedStatementParameters.READ + "= any(?::text[])", (Object) rows.names))
				: requests;
	}

	/** The driver sends both statements before it waits for an answer. */
	@Override
	public List<StoredState> acquireOrRead(List<Operation> acquires, long connection) throws SQLException {
		MergedStatementParameters rows = new MergedStatementParameters(acquires, this.runner);
		if (acquires.size() == 1) {
			return readAndAcquire(rows, connection);
		}
		List<Object> values = values(rows, connection);
		values.add(rows.names);
		values.add(rows.session);
		SqlCall call = this.runner.prepare(this.acquireAndRead.get(Math.min(acquires.size(), ROWS.size()) - 1),
				values.toArray());
		call.execute();
		Statement statement = call.statement();
		if (statement.getUpdateCount() >= acquires.size()) {
			return List.of();
		}
		statement.getMoreResults();
		return PlainSql.readAll(statement.getResultSet(), this::state);
	}

	/**
	 * Reads one name before it is asked for. The merged statement also locks a row that
	 * it refuses, until both statements have ended. In the other order, the instances
	 * that ask for a job's lock would plan and run their reads one after the other, and
	 * the holder would wait behind them. Several names are read afterwards, because the
	 * read has to show which of them were granted.
	 */
	private List<StoredState> readAndAcquire(MergedStatementParameters row, long connection) throws SQLException {
		List<Object> values = new ArrayList<>(List.of(row.names[0], row.session));
		values.addAll(values(row, connection));
		SqlCall call = this.runner.prepare(this.acquireAndRead.get(0), values.toArray());
		call.execute();
		Statement statement = call.statement();
		List<StoredState> before = PlainSql.readAll(statement.getResultSet(), this::state);
		statement.getMoreResults();
		return (statement.getUpdateCount() > 0) ? List.of() : before;
	}

	private static List<Object> values(MergedStatementParameters rows, long connection) {
		List<Object> values = new ArrayList<>(List.of(rows.session, connection));
		if (rows.names.length < ROWS.size()) {
			for (int i = 0; i < rows.names.length; i++) {
				Collections.addAll(values, rows.names[i], rows.leases[i], rows.tokens[i], rows.highestTokens[i]);
			}
		}
		else {
			Collections.addAll(values, rows.names, rows.leases, rows.tokens, rows.highestTokens);
		}
		values.add(rows.session);
		return values;
	}

	@Override
	public Set<String> save(List<ValueSaves> saves, Asker asker) throws SQLException {
		return this.valueWriter.save(saves, asker);
	}

	public DurableValueCopies loggedValues() {
		return this.logged;
	}

	public ValueTableLock lockedValues() {
		return this.lockedValues;
	}

	/**
	 * Limits how long a save waits for a synchronous standby server, because renewals
	 * wait behind it.
	 */
	public void limitCommits(Duration limit) {
		this.valueWriter.limitCommits(limit);
	}

	@Override
	public List<StoredState> readWithValues(List<String> names, @Nullable SessionId session) throws SQLException {
		if (!this.logged.table().isUsable()) {
			return readAll(names, session);
		}
		showUseOnce();
		SqlCall call = this.runner.prepare(this.readWithCopies, columns(names).toArray(String[]::new),
				(session != null) ? session.reveal() : null);
		return call.rows((row) -> state(row).withCopy(ListColumnCodec.readValues(row.getString("logged_texts"))));
	}

	/** A save has no messages. */
	@Override
	public boolean change(NameChange change, @Nullable Asker asker, List<NodeDecision.Message> messages)
			throws SQLException {
		boolean changesCopy = this.logged.table().isUsable() && change.changesValues();
		if (!changesCopy && messages.isEmpty()) {
			return super.change(change, asker, messages);
		}
		String update = this.sql.change(change, asker != null);
		Object[] values = this.batches.values(change, asker).toArray();
		return changesCopy ? this.valueWriter.changeBoth(update, values) : changeAndPublish(update, values, messages);
	}

	private boolean changeAndPublish(String update, Object[] values, List<NodeDecision.Message> messages)
			throws SQLException {
		SqlCall call = this.runner.prepare(
				"with changed as (" + update + " returning 1) select "
						+ "pg_notify(m.channel, m.text) from changed, unnest(?::text[], ?::text[]) as m(channel, text)",
				values);
		setMessages(call, values.length + 1, messages);
		try (ResultSet published = call.executeQuery()) {
			return published.next();
		}
	}

	/** Every grant needs a session of its incarnation, so the tokens are raised here. */
	@Override
	public boolean add(SessionId id, SessionRecord session) throws SQLException {
		long incarnation = session.incarnation();
		TableLockDetector lock = this.logged.table().lock();
		// After a timeout, the caller asks again
		if (!lock.blocksWrites()
				|| !this.runner.isTrue(HAS_RAISED_TOKENS, incarnation, incarnation + this.maxSkewMicros)) {
			try {
				this.logged.raiseTokens(incarnation);
			}
			catch (SQLException ex) {
				lock.requireTimeout(ex);
				throw ex;
			}
		}
		return super.add(id, session);
	}

}
