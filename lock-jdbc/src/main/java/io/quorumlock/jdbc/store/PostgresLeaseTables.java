package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.quorumlock.node.Decision;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import org.postgresql.PGConnection;

/**
 * The tables in PostgreSQL, where the usual cases take one round trip: what is free is
 * granted, and what nobody waits for is released, without a look at the row first. Many
 * names take one round trip too. They are locked in alphabetical order, so that two
 * instances never wait for each other.
 */
public class PostgresLeaseTables extends SqlLeaseTables {

	private static final String NOW = Dialect.POSTGRESQL.clockMicros();

	private static final String ACQUIRE = """
			insert into lock_name as l (name, holder, token, since, session_id, lease, fence, fence_kept_until,
				queue_kept_until, kept_until, version)
			select ?, s.holder, r.token, current_timestamp, s.id, ?, ?, %1$s / 1000 + ?, 0, %1$s / 1000 + ?, %1$s
			from (select ?::bigint as token) r, lock_session s, lock_node n, lock_name m
			where s.id = ? and s.connection_number = ? and s.expires_at > %1$s / 1000 and s.incarnation = n.started_at
				and n.server = %2$s and n.written_by = %3$s
				and m.name = '' and m.next_session_id = m.xmin::text and m.fence <= n.started_at
				and greatest(n.started_at, n.votes_from) <= %1$s and r.token > n.votes_from and r.token <= %1$s + ?
			for share of s
			on conflict (name) do update set holder = excluded.holder, token = excluded.token, since = excluded.since,
				session_id = excluded.session_id, lease = excluded.lease, fence = excluded.fence,
				fence_kept_until = excluded.fence_kept_until,
				kept_until = greatest(l.kept_until, excluded.kept_until), version = l.version + 1
			where l.session_id is null and l.fence < excluded.token and l.queue is null
			""".formatted(NOW, Dialect.POSTGRESQL.server(), Dialect.POSTGRESQL.writtenBy());

	private static final String RELEASE = """
			update lock_name set holder = null, token = null, since = current_timestamp, session_id = null,
				lease = null, successor = null, fence_kept_until = %1$s / 1000 + ?,
				kept_until = case when texts is null then %1$s / 1000 + ? else kept_until end, version = version + 1
			where name = ? and session_id = ? and lease = ? and queue is null
				and exists (select 1 from lock_session s where s.id = session_id and s.connection_number = ?)
			""".formatted(NOW);

	/**
	 * How long the server was down is known until its first checkpoint after the start.
	 */
	private static final String RESUME = """
			update lock_node set server = pg_postmaster_start_time(), written_by = pg_current_xact_id()::xid
			where started_at = ? and extract(epoch from pg_postmaster_start_time()
				- (select checkpoint_time from pg_control_checkpoint())) between 0 and least(longest_lease / 1000, 10)
			""";

	private static final String RESTARTED_AT = """
			select cast(extract(epoch from pg_postmaster_start_time()) * 1000000 as bigint)
			""";

	private static final String CONNECTIONS = """
			select exists (select 1 from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()
				and backend_type = 'client backend')
			""";

	private final NodeRules rules;

	private final boolean pooled;

	/** The name of the advisory lock that all instances share. */
	private final String members;

	public PostgresLeaseTables(Connection connection, String prefix, NodeRules rules) throws SQLException {
		super(connection, Dialect.POSTGRESQL, prefix);
		this.rules = rules;
		this.members = prefix + "members";
		PGConnection server = connection.unwrap(PGConnection.class);
		this.pooled = isPooled(connection, server);
		if (this.pooled) {
			server.setPrepareThreshold(0);
		}
	}

	/**
	 * Whether a pooler is between, which tells another process number than the server
	 * has. It may run each transaction on another connection, where the name of a
	 * prepared statement can stand for one of somebody else.
	 */
	private static boolean isPooled(Connection connection, PGConnection server) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
			return !row.next() || row.getInt(1) != server.getBackendPID();
		}
	}

	/**
	 * The statements that begin to listen on a channel. They also mark it by an advisory
	 * lock, which ends with the connection, so that others can tell whether an instance
	 * is gone.
	 */
	public static String listen(String channel) {
		return "listen " + NameColumn.channel(channel) + "; " + lock("'" + channel.replace("'", "''") + "'");
	}

	private static String lock(String name) {
		return "select pg_advisory_lock_shared(hashtextextended(" + name + ", 0))";
	}

	static String isMarked(String channel) {
		return "exists (select 1 from pg_locks k where k.locktype = 'advisory' and k.objsubid = 1 and "
				+ "(cast(k.classid as bigint) << 32 | cast(k.objid as bigint)) = hashtextextended(" + channel + ", 0))";
	}

	/**
	 * After a clean stop, the tables are complete. They may also be a copy that was made
	 * of a stopped server, and is put back later than any restart takes.
	 */
	@Override
	public boolean resume(Incarnation incarnation) throws SQLException {
		return prepare(RESUME, incarnation.startedAt()).executeUpdate() > 0;
	}

	@Override
	public long restartedAt(long nowMicros) throws SQLException {
		try (ResultSet row = prepare(RESTARTED_AT).executeQuery()) {
			return row.next() ? row.getLong(1) : nowMicros;
		}
	}

	/**
	 * Behind a pooler, a subscription would stay on a connection that others use next.
	 */
	@Override
	public boolean canListen() {
		return !this.pooled;
	}

	@Override
	void showUse() throws SQLException {
		if (!this.pooled) {
			prepare(lock("?"), this.members).execute();
		}
	}

	/** A pooler keeps no lock for an instance, so any other connection may be one. */
	@Override
	boolean hasOthers() throws SQLException {
		if (!this.pooled) {
			return listens(this.members);
		}
		try (ResultSet row = prepare(CONNECTIONS).executeQuery()) {
			return row.next() && row.getBoolean(1);
		}
	}

	@Override
	public boolean listens(String replyChannel) throws SQLException {
		try (ResultSet row = prepare("select " + isMarked("cast(? as text)"), replyChannel).executeQuery()) {
			return row.next() && row.getBoolean(1);
		}
	}

	@Override
	String withMessages(String statement) {
		return "with changed as (" + statement + " returning 1) select pg_notify(m.channel, m.text) "
				+ "from changed, unnest(?::text[], ?::text[]) as m(channel, text)";
	}

	@Override
	boolean changeAndPublish(PreparedStatement statement, int parameter, List<Decision.Message> messages)
			throws SQLException {
		statement.setObject(parameter,
				messages.stream().map((each) -> NameColumn.channel(each.channel())).toArray(String[]::new));
		String[] texts = new String[messages.size()];
		for (int i = 0; i < texts.length; i++) {
			texts[i] = NameColumn.message(messages.get(i).text(), this.connection);
		}
		statement.setObject(parameter + 1, texts);
		try (ResultSet published = statement.executeQuery()) {
			return published.next();
		}
	}

	@Override
	public void publish(List<Decision.Message> messages) throws SQLException {
		for (Decision.Message message : messages) {
			prepare("select pg_notify(?, ?)", NameColumn.channel(message.channel()),
					NameColumn.message(message.text(), this.connection))
				.execute();
		}
	}

	@Override
	public Set<String> acquireIfFree(List<Operation.Acquire> requests, long connection) throws SQLException {
		return run(requests,
				(each) -> prepare(ACQUIRE, column(each.name()), each.lease(), each.token() + each.block() - 1,
						NodeRules.HELD_RETENTION_MILLIS, NodeRules.HELD_RETENTION_MILLIS, each.token(),
						each.session().reveal(), connection, this.rules.maxSkewMicros()));
	}

	@Override
	public Set<String> releaseIfUnwanted(List<Operation.Release> requests, long connection) throws SQLException {
		return run(requests,
				(each) -> prepare(RELEASE, this.rules.fenceRetentionMillis(), this.rules.fenceRetentionMillis(),
						column(each.name()), each.session().reveal(), each.lease(), connection));
	}

	private <T extends Operation> Set<String> run(List<T> requests, Request<T> statement) throws SQLException {
		if (requests.size() == 1) {
			T only = requests.get(0);
			return (statement.prepare(only).executeUpdate() > 0) ? Set.of(name(only)) : Set.of();
		}
		if (this.pooled) {
			// The driver prepares what it runs as a batch, and others run one by one
			return Set.of();
		}
		List<T> sorted = requests.stream().sorted(Comparator.comparing(PostgresLeaseTables::name)).toList();
		PreparedStatement batch = null;
		for (T each : sorted) {
			batch = statement.prepare(each);
			batch.addBatch();
		}
		int[] counts = Objects.requireNonNull(batch).executeBatch();
		Set<String> done = new HashSet<>();
		for (int i = 0; i < counts.length; i++) {
			if (counts[i] > 0) {
				done.add(name(sorted.get(i)));
			}
		}
		return done;
	}

	private static String name(Operation operation) {
		return Objects.requireNonNull(operation.name());
	}

	private interface Request<T> {

		PreparedStatement prepare(T request) throws SQLException;

	}

}
