package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import org.jspecify.annotations.Nullable;

/**
 * The tables in MySQL or MariaDB. A restart loses nothing if each commit waits for the
 * disk, and otherwise counts as a crash. A restart ends all connections, so each new
 * connection compares the server's start time and place with those stored in the
 * incarnation markers. The place is needed because the members of a Galera cluster may
 * differ in nothing else.
 */
final class MySqlLeaseTables extends SqlLeaseTables {

	/**
	 * The condition that commits survive a crash. A binary log must be synced too,
	 * because InnoDB drops the commits that this log has lost.
	 */
	private static final String DURABLE = "(@@innodb_flush_log_at_trx_commit = 3 or "
			+ "@@innodb_flush_log_at_trx_commit = 1 and (@@log_bin = 0 or @@sync_binlog = 1))";

	/**
	 * The merged statement. The column {@code fence} is the name's highest token.
	 * Depending on the SQL mode, an assignment may or may not see the assignments before
	 * it. The condition {@link #APPLIES} therefore stays true until the last assignment,
	 * and a release leaves the number of its lease in the row.
	 */
	private static final String ACQUIRE_OR_RELEASE = """
			insert into lock_name (name, holder, token, since, session_id, lease, fence, fence_kept_until,
				queue_kept_until, kept_until, version)
			select q.name, if(q.token > 0, s.holder, null), nullif(q.token, 0), current_timestamp,
				if(q.token > 0, s.id, null), q.lease, q.fence, %2$s, 0, %2$s, %1$s
			from (ROWS) q, lock_session s, lock_node n, lock_name m
			where s.id = ? and s.connection_number = ? and s.expires_at > %1$s / 1000
				and n.id = 1 and s.incarnation = n.started_at and n.server = @@hostname
				and m.name = '' and m.next_session_id = %3$s and m.fence <= n.started_at
				and greatest(n.started_at, n.votes_from) <= %1$s
				and (q.token = 0 or q.token > n.votes_from and q.token <= %1$s + %4$s)
			order by q.position %5$s
			on duplicate key update %6$s
			""";

	private static final String APPLIES = "lock_name.queue is null and if(values(token) is null, "
			+ "lock_name.session_id = ? and lock_name.lease = values(lease), lock_name.session_id is null and "
			+ "(lock_name.fence < values(token) or lock_name.token = values(token)))";

	private static final List<String> CHANGES = List.of("version=lock_name.version + 1", "holder=values(holder)",
			"since=values(since)", "successor=null", "fence_kept_until=values(fence_kept_until)",
			"kept_until=greatest(if(lock_name.texts is null, 0, lock_name.kept_until), values(kept_until))",
			"lease=values(lease)", "token=values(token)", "fence=greatest(lock_name.fence, values(fence))",
			"session_id=values(session_id)");

	/**
	 * The most names for which a statement is prepared on the server. Two cover a single
	 * caller, and a server limits the prepared statements of all its clients together.
	 */
	private static final int MAX_NAMED = 2;

	/**
	 * The most names for which a statement is cached. Larger ones are prepared each time.
	 */
	private static final int MAX_KEPT = 100;

	/**
	 * The URLs with which a driver replaces a lost connection without an exception. That
	 * would hide a restart or another server. MySQL's driver does so if the previous
	 * statement has failed, for whatever reason.
	 */
	private static final Pattern RECONNECTING = Pattern
		.compile("jdbc:mariadb:[\\w-]+://|jdbc:mysql://.*[?&]autoReconnect=(?i:true|yes)");

	private final boolean cachesCreateTime;

	private final String started;

	private final String identity;

	private final String acquireOrRelease;

	private final Map<Integer, String> bySize = new HashMap<>();

	private final MariaDbPreparedStatements named;

	private final MySqlValueWriter valueWriter;

	private @Nullable MySqlLockTimeouts usualWaits;

	MySqlLeaseTables(Connection connection, Dialect dialect, String prefix, NodeRules rules) throws SQLException {
		super(connection, dialect, prefix);
		if (RECONNECTING.matcher(String.valueOf(connection.getMetaData().getURL())).lookingAt()
				|| hasAutoReconnect(connection)) {
			this.runner.bindToSession();
		}
		this.valueWriter = new MySqlValueWriter(this.runner, this.sql);
		// Only on MariaDB: MySQL takes the parameters from variables, which costs a round
		// trip
		this.named = new MariaDbPreparedStatements(this.runner, dialect == Dialect.MARIADB);
		this.cachesCreateTime = dialect == Dialect.MYSQL;
		this.started = dialect.startedSecond();
		this.identity = dialect.process() + " as process, " + dialect.place() + " as place";
		String now = dialect.clockMicros();
		this.acquireOrRelease = ACQUIRE_OR_RELEASE.formatted(now,
				now + " div 1000 + " + MergedStatementParameters.retention(rules), dialect.origin("m", "name", prefix),
				rules.maxSkewMicros(), dialect.shared(),
				CHANGES.stream()
					.map((change) -> change.replaceFirst("(\\w+)=(.*)",
							"lock_name.$1 = if(" + APPLIES + ", $2, lock_name.$1)"))
					.collect(Collectors.joining(", ")));
	}

	/**
	 * Asks MySQL's driver, because a pool may pass the option outside the URL. The URL is
	 * checked as well, because a wrapper may hide the driver.
	 */
	private static boolean hasAutoReconnect(Connection connection) {
		try {
			Connection driver = connection.unwrap(Connection.class);
			return driver.getClass().getMethod("getProperties").invoke(driver) instanceof Properties options
					&& options.getProperty("autoReconnect", "").matches("(?i)true|yes");
		}
		catch (SQLException | ReflectiveOperationException | RuntimeException ex) {
			// Another driver, or a wrapper that hides it
			return false;
		}
	}

	@Override
	public List<Operation> acquireOrRelease(List<Operation> requests, long connection) throws SQLException {
		MergedStatementParameters rows = new MergedStatementParameters(requests, this.runner);
		int size = requests.size();
		int count = merge(rows, connection);
		if (count == 2 * size) {
			return List.of();
		}
		return (count > 0) ? rows
			.notDone(prepareFor(size, MergedStatementParameters.READ + "in " + PlainSql.placeholders(size), rows.names))
				: requests;
	}

	@Override
	public List<StoredState> acquireOrRead(List<Operation> acquires, long connection) throws SQLException {
		return (merge(new MergedStatementParameters(acquires, this.runner), connection) == 2 * acquires.size())
				? List.of() : readAll(acquires.stream().map(Operation::name).toList(), acquires.get(0).session());
	}

	@Override
	public Set<String> save(List<ValueSaves> saves, Asker asker) throws SQLException {
		Set<String> saved = new HashSet<>();
		for (ValueSaves each : saves) {
			if (this.valueWriter.save(each, asker)) {
				saved.add(each.name());
			}
		}
		return saved;
	}

	/**
	 * Runs the merged statement, and returns its count. A row that was changed counts
	 * twice, and a row that was added or refused counts once at most.
	 */
	private int merge(MergedStatementParameters rows, long connection) throws SQLException {
		int size = rows.names.length;
		List<Object> values = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			Collections.addAll(values, i, rows.names[i], rows.leases[i], rows.tokens[i], rows.highestTokens[i]);
		}
		Collections.addAll(values, rows.session, connection);
		values.addAll(Collections.nCopies(CHANGES.size(), rows.session));
		String statement = (size <= MAX_KEPT) ? this.bySize.computeIfAbsent(size, this::acquireOrRelease)
				: acquireOrRelease(size);
		return (size <= MAX_NAMED) ? this.named.update(statement, values.toArray())
				: prepareFor(size, statement, values.toArray()).executeUpdate();
	}

	private String acquireOrRelease(int size) {
		return this.acquireOrRelease.replace("ROWS",
				"select ? as position, ? as name, ? as lease, ? as token, ? as fence"
						+ " union all select ?, ?, ?, ?, ?".repeat(size - 1));
	}

	private SqlCall prepareFor(int size, String statement, Object[] values) throws SQLException {
		return (size <= MAX_KEPT) ? this.runner.prepare(statement, values) : this.runner.prepareOnce(statement, values);
	}

	@Override
	void writeMarkers(Incarnation incarnation, long place) throws SQLException {
		super.writeMarkers(incarnation, place);
		this.runner
			.prepare("update lock_name set lease = " + this.started + ", token = " + DURABLE + " where name = ''")
			.executeUpdate();
	}

	@Override
	public void limitWaits(boolean limited) throws SQLException {
		if (limited) {
			this.usualWaits = MySqlLockTimeouts.limit(this.runner.connection, LockedRowTracker.WAIT_SECONDS);
		}
		else if (this.usualWaits != null) {
			this.usualWaits.applyTo(this.runner.connection);
		}
	}

	@Override
	public void join(boolean again) throws SQLException {
		super.join(again);
		if (this.cachesCreateTime) {
			// MySQL would cache the creation time for a day, and so hide a restored table
			this.runner.prepare("set session information_schema_stats_expiry = 0").execute();
		}
		// Wait out the second of the server's start: another restart within it would go
		// unnoticed
		this.runner
			.prepare("select sleep(1 - microsecond(now(6)) / 1000000) from dual where not " + DURABLE + " and "
					+ this.started + " = unix_timestamp()")
			.execute();
		noticeOtherServer();
	}

	/** Ends the incarnation if this server may lack what the former one has stored. */
	private void noticeOtherServer() throws SQLException {
		ServerOfMarkers server = readServerOfMarkers();
		if (server == null) {
			return;
		}
		long place = server.presentPlace();
		boolean hasMoved = place != server.place() && place != ServerIdentity.NO_PLACE
				&& server.place() != ServerIdentity.NO_PLACE;
		boolean wasRestarted = server.startedAt() != server.presentStart();
		if (hasMoved || wasRestarted) {
			requireWriter(server.reader());
		}
		if (hasMoved || (wasRestarted && !server.isDurable())) {
			// The next operation finds that the server is another one
			this.runner.prepare(
					"update lock_node set server = '' where exists (select 1 from lock_name m, lock_session g where "
							+ "m.name = '' and m.lease = ? and g.id = '' and g.connection_number = ?)",
					server.startedAt(), server.place())
				.executeUpdate();
		}
		this.runner
			.prepare("update lock_name set lease = ?, token = ? where name = '' and lease = ?", server.presentStart(),
					server.isDurable(), server.startedAt())
			.executeUpdate();
	}

	private @Nullable ServerOfMarkers readServerOfMarkers() throws SQLException {
		try (ResultSet row = this.runner
			.prepare("select m.lease, m.token, g.connection_number, " + this.started + " as started, " + DURABLE
					+ " as durable, " + this.identity + " from lock_name m, lock_session g "
					+ "where m.name = '' and g.id = ''")
			.executeQuery()) {
			return row.next() ? new ServerOfMarkers(row.getLong("lease"), row.getLong("connection_number"),
					row.getBoolean("token") && row.getBoolean("durable"), row.getLong("started"),
					ServerIdentity.digest(row.getString("place")), row.getString("process")) : null;
		}
	}

	/**
	 * Skips the markers if nobody waits, because asking for the creation time of a table
	 * takes as long as the rest of the query.
	 */
	@Override
	public StoredState readForRelease(String name, SessionId session) throws SQLException {
		StoredState state = readWithoutMarker(name, session);
		return state.name().record().queue().isEmpty() ? state : read(name, session);
	}

	/**
	 * What the markers say about their server, beside the one that has answered.
	 *
	 * @param startedAt the second in which the server of the markers was started
	 * @param place the place of the server of the markers
	 * @param isDurable whether the commits of both servers wait for the disk
	 * @param presentStart the second in which the answering server was started
	 * @param presentPlace the place of the answering server
	 * @param reader the answering server
	 */
	private record ServerOfMarkers(long startedAt, long place, boolean isDurable, long presentStart, long presentPlace,
			String reader) {
	}

}
