package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.node.set.RegistryRules;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code lock_instance}, in which running instances register. Every version
 * from 0.3 on understands it.
 * <p>
 * The column {@code format} of each row begins with the number of a format. In the one
 * row that describes the tables themselves, the identity of the database follows. In the
 * row of an instance, its node set follows, unless this database is its only node.
 */
public final class InstanceRows {

	/** What the database is called in a node set. */
	public static final String NODE = "datasource";

	/** The identity of a database that has stored none. */
	public static final String NO_IDENTITY = "db";

	/** The format of the tables, and of what instances write into them. */
	static final String FORMAT = "1";

	private static final String TABLES = "tables";

	/** Begins the entry of an instance that has its locks in another store. */
	static final String ELSEWHERE = FORMAT + " elsewhere";

	private final SqlRunner runner;

	private final String now;

	private final TableLockDetector lock;

	public InstanceRows(Connection connection, Dialect dialect, String prefix) {
		this(new SqlRunner(connection, dialect, prefix));
	}

	InstanceRows(SqlRunner runner) {
		this.runner = runner;
		this.lock = new TableLockDetector(runner, "lock_instance");
		this.now = runner.dialect.clockMillis();
	}

	public TableLockDetector lock() {
		return this.lock;
	}

	/**
	 * Lets the server end the waits for locks on a connection that is not a node's.
	 * @return restores the connection, which may go back to a pool
	 */
	public Restorer limitWaits(int seconds) throws SQLException {
		if (this.runner.dialect.isMySqlOrMariaDb()) {
			MySqlLockTimeouts usual = MySqlLockTimeouts.limit(this.runner.connection, seconds);
			return () -> usual.applyTo(this.runner.connection);
		}
		// The readers of H2 do not wait, and its writers wait for seconds only
		if (this.runner.dialect == Dialect.POSTGRESQL) {
			this.runner.limitEachStatement(seconds * 1000);
		}
		return () -> {
		};
	}

	/**
	 * Fails with an {@link UnknownFormatException} if any locks are kept in a format that
	 * this version does not know.
	 */
	public void requireKnownFormats() throws SQLException {
		try (ResultSet row = rows(
				"select namespace, instance, format from lock_instance "
						+ "where format <> ? and format not like ? and expires_at > " + this.now,
				FORMAT, FORMAT + " %")) {
			if (row.next()) {
				throw new UnknownFormatException(row.getString("namespace"), row.getString("instance"),
						row.getString("format").split(" ", 2)[0]);
			}
		}
	}

	/** Changes nothing, but fails if the user may only read. */
	public void requireWritable() throws SQLException {
		update("update lock_instance set expires_at = 0 where 1 = 0");
	}

	/**
	 * Returns the identity of the database. If it has none, stores the proposal first.
	 */
	public String identify(String proposal) throws SQLException {
		String identity = identity();
		if (identity != null) {
			return identity;
		}
		String text = FORMAT + " " + proposal;
		if (update("update lock_instance set format = ? where namespace = '' and format = ?", text, FORMAT) == 0) {
			insert(text, "", TABLES, Long.toString(Long.MAX_VALUE));
		}
		return Objects.requireNonNullElse(identity(), proposal);
	}

	/** The identity of the database, without giving it one. */
	public String storedIdentity() throws SQLException {
		return Objects.requireNonNullElse(identity(), NO_IDENTITY);
	}

	private @Nullable String identity() throws SQLException {
		String text = entries("").getOrDefault(TABLES, FORMAT);
		return text.matches(FORMAT + " [0-9a-f]{1,40}") ? text.substring(FORMAT.length() + 1) : null;
	}

	/** Writes or prolongs the entry of an instance for which this database votes. */
	public void register(RegisteredLockManager self, PeerNodeSet nodes) throws SQLException {
		write(self, (nodes.quorum() == 1) ? FORMAT : FORMAT + votes(nodes));
	}

	/**
	 * Writes or renews the entry of an instance that keeps its locks in another store, so
	 * that an instance that knows only this database notices the conflict.
	 */
	public void registerElsewhere(RegisteredLockManager self, PeerNodeSet nodes) throws SQLException {
		if (RegistryRules.registersAsVisitor(nodes, storedIdentity())) {
			write(self, ELSEWHERE + votes(nodes));
		}
	}

	/**
	 * Returns the node set as a string, without its format, which concerns only Redis.
	 */
	private static String votes(PeerNodeSet nodes) {
		return nodes.inFormat("").text();
	}

	private void write(RegisteredLockManager self, String text) throws SQLException {
		String expiry = this.now + " + " + self.lifetime().toMillis();
		if (update(
				"update lock_instance set format = ?, expires_at = " + expiry + " where namespace = ? and instance = ?",
				text, self.namespace(), key(self)) == 0) {
			insert(text, self.namespace(), key(self), expiry);
			removeExpired();
			// An instance of a later version may have registered at the same moment
			requireKnownFormats();
		}
	}

	private void removeExpired() throws SQLException {
		try {
			update("delete from lock_instance where expires_at < " + this.now);
		}
		catch (SQLException ex) {
			// A locked row must not keep this instance out. The next one tries again
			if (!LockedRowTracker.isTimeout(ex)) {
				throw ex;
			}
		}
	}

	/**
	 * Returns the last 200 characters of an instance's id. The column has no more room,
	 * and the end of an id is what makes it unique.
	 */
	static String key(RegisteredLockManager member) {
		return member.id().substring(Math.max(0, member.id().length() - 200));
	}

	private void insert(String text, String namespace, String instance, String expiry) throws SQLException {
		new PrimaryKeyCheck(this.runner).require();
		try {
			update("insert into lock_instance (format, namespace, instance, expires_at) values (?, coalesce(?, ' "
					+ "'), ?, " + expiry + ")" + this.runner.dialect.unlessPresent(), text, namespace, instance);
		}
		catch (SQLException ex) {
			if (!PlainSql.breaksConstraint(ex)) {
				throw ex;
			}
		}
	}

	public void remove(RegisteredLockManager self) throws SQLException {
		update("delete from lock_instance where namespace = ? and instance = ?", self.namespace(), key(self));
	}

	/**
	 * Returns the node sets that are registered in a namespace, by the ids of their
	 * entries.
	 */
	public Map<String, PeerNodeSet> registered(RegisteredLockManager self, String identity) throws SQLException {
		return nodeSets(self, identity, entries(self.namespace()));
	}

	/**
	 * Returns the entry of each instance that keeps its locks here, by the ids of the
	 * entries.
	 */
	public Map<String, RegistryEntry> residents(String namespace) throws SQLException {
		Map<String, RegistryEntry> residents = new HashMap<>();
		String identity = storedIdentity();
		try (ResultSet row = rows(
				"select instance, format, expires_at - " + this.now
						+ " from lock_instance where namespace = ? and format not like ? and expires_at > " + this.now,
				namespace, ELSEWHERE + "%")) {
			while (row.next()) {
				String id = row.getString(1);
				residents.put(id,
						new RegistryEntry(nodeSet(id, row.getString(2), identity), Duration.ofMillis(row.getLong(3))));
			}
		}
		return residents;
	}

	/** Returns the node sets that count for an instance that keeps its locks here. */
	public List<PeerNodeSet> others(RegisteredLockManager self, String identity) throws SQLException {
		return RegistryRules.RESIDENT.peers(self, registered(self, identity));
	}

	/**
	 * Returns one of the other instances for each node set, so that the result does not
	 * grow with the number of instances. If an instance keeps its locks elsewhere, all
	 * instances are returned, because its id then decides whether there is a conflict.
	 */
	public List<PeerNodeSet> representatives(RegisteredLockManager self, String identity) throws SQLException {
		Map<String, String> entries = query(
				"select min(instance), format from lock_instance where namespace = ? "
						+ "and instance <> ? and expires_at > " + this.now + " group by format",
				self.namespace(), key(self));
		boolean needsAll = entries.values().stream().anyMatch((text) -> text.startsWith(ELSEWHERE));
		return RegistryRules.RESIDENT.peers(self,
				needsAll ? registered(self, identity) : nodeSets(self, identity, entries));
	}

	private static Map<String, PeerNodeSet> nodeSets(RegisteredLockManager self, String identity,
			Map<String, String> entries) {
		Map<String, PeerNodeSet> nodeSets = new TreeMap<>();
		// The reader must recognize its own entry even if the column has shortened its id
		entries.forEach((id, text) -> nodeSets.put(id.equals(key(self)) ? self.id() : id, nodeSet(id, text, identity)));
		return nodeSets;
	}

	private static PeerNodeSet nodeSet(String id, String text, String identity) {
		if (text.startsWith(ELSEWHERE)) {
			return PeerNodeSet.read(id, FORMAT + text.substring(ELSEWHERE.length())).foundElsewhere();
		}
		return text.equals(FORMAT) ? alone(id, identity) : PeerNodeSet.read(id, text);
	}

	private static PeerNodeSet alone(String id, String identity) {
		return PeerNodeSet.read(id, FORMAT + " 1 " + identity + "@" + NODE);
	}

	/**
	 * Returns the instances that hold a lock or a role. Instances of version 0.2 do not
	 * register, so they cannot be found in any other way.
	 */
	public List<PeerNodeSet> holders(String namespace) throws SQLException {
		SqlCall call = this.runner.prepareOnce(
				"select distinct s.holder from lock_session s, lock_name l where "
						+ "l.session_id = s.id and l.name like ? escape '!' and s.expires_at > " + this.now,
				namespace.replace("_", "!_") + "/%");
		return call.rows((row) -> alone(row.getString(1), NO_IDENTITY));
	}

	/**
	 * Returns whether instances of any namespace may keep their locks here. It does not
	 * read the table of instances. Behind a pooler, no instance can show itself.
	 */
	public boolean mayHaveResidents() throws SQLException {
		return (this.runner.dialect == Dialect.POSTGRESQL && PostgresLeaseTables.isPooled(this.runner.connection))
				|| new PresenceLock(this.runner).isShown();
	}

	/**
	 * Returns whether the table with a suffix such as {@code instance} exists, and is
	 * ours.
	 */
	public boolean hasTable(String suffix) throws SQLException {
		List<String> table = List.of(suffix);
		return Schema.missingTables(this.runner.connection, this.runner.dialect, this.runner.prefix, table).isEmpty()
				&& this.runner.foreignTables(table).isEmpty();
	}

	private Map<String, String> entries(String namespace) throws SQLException {
		return query("select instance, format from lock_instance where namespace = ? and expires_at > " + this.now,
				namespace);
	}

	/** Runs a query for the ids and the texts of entries. */
	private Map<String, String> query(String sql, String... values) throws SQLException {
		Map<String, String> entries = new HashMap<>();
		try (ResultSet row = rows(sql, values)) {
			while (row.next()) {
				entries.put(row.getString(1), row.getString(2));
			}
		}
		return entries;
	}

	private int update(String sql, String... values) throws SQLException {
		return this.runner.prepareOnce(sql, (Object[]) values).executeUpdate();
	}

	private ResultSet rows(String sql, String... values) throws SQLException {
		return this.runner.prepareOnce(sql, (Object[]) values).executeQuery();
	}

	/** Restores the settings of a connection. */
	public interface Restorer extends AutoCloseable {

		@Override
		void close() throws SQLException;

	}

}
