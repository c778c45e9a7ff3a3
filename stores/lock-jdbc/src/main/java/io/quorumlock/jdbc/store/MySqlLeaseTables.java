package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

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
	 * The URLs with which a driver replaces a lost connection without an exception. That
	 * would hide a restart or another server. MySQL's driver does so if the previous
	 * statement has failed, for whatever reason.
	 */
	private static final Pattern RECONNECTING = Pattern
		.compile("jdbc:mariadb:[\\w-]+://|jdbc:mysql://.*[?&]autoReconnect=(?i:true|yes)");

	private final boolean cachesCreateTime;

	private final String started;

	private final String identity;

	private final MySqlMergedStatement merged;

	private final MySqlValueWriter valueWriter;

	private @Nullable MySqlLockTimeouts usualWaits;

	MySqlLeaseTables(Connection connection, Dialect dialect, String prefix, NodeRules rules) throws SQLException {
		super(connection, dialect, prefix);
		if (RECONNECTING.matcher(String.valueOf(connection.getMetaData().getURL())).lookingAt()
				|| hasAutoReconnect(connection)) {
			this.runner.bindToSession();
		}
		this.valueWriter = new MySqlValueWriter(this.runner, this.sql);
		this.merged = new MySqlMergedStatement(this.runner, rules);
		this.cachesCreateTime = dialect == Dialect.MYSQL;
		this.started = dialect.startedSecond();
		this.identity = dialect.process() + " as process, " + dialect.place() + " as place";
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
		return this.merged.acquireOrRelease(requests, connection);
	}

	@Override
	public List<StoredState> acquireOrRead(List<Operation> acquires, long connection) throws SQLException {
		return this.merged.grantsAll(acquires, connection) ? List.of()
				: readAll(acquires.stream().map(Operation::name).toList(), acquires.get(0).session());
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
