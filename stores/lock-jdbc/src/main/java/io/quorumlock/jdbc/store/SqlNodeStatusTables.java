package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.set.RegisteredLockManager;
import org.jspecify.annotations.Nullable;

/**
 * The {@link NodeStatusTables} in SQL, for a connection that does not take part in the
 * roll call.
 * <p>
 * The metadata is a row of {@code lock_session} whose id no session has. In that id,
 * "notes" stands for the node metadata. It never expires, so no version removes it, and
 * each incarnation of this version replaces it. Every change of the longest lease time
 * also changes that row. An instance that tells a long time therefore either finds that
 * time held, or conflicts with a concurrent fall.
 */
class SqlNodeStatusTables implements NodeStatusTables {

	static final String METADATA = "'@notes'";

	/**
	 * The condition that the row {@code s} is a session, and no incarnation marker,
	 * metadata or entry.
	 */
	static final String IS_SESSION = "s.id <> '' and s.id not like '@%' and s.id not like '" + MembershipRows.ENTRY
			+ "%'";

	/** The condition that the row {@code i} is an instance that has its locks here. */
	static final String IS_MEMBER = "i.namespace <> '' and i.format not like '" + InstanceRows.ELSEWHERE + "%'";

	static final String METADATA_COLUMNS = ", t.incarnation as metadata_incarnation, t.holder as metadata_guards, "
			+ "t.connection_number as metadata_held_until, t.reply_channel as metadata_flaggable_from";

	static final String METADATA_JOIN = " left join lock_session t on t.id = " + METADATA;

	private static final String ADD_METADATA = "insert into lock_session (incarnation, holder, connection_number, "
			+ "reply_channel, id, expires_at) values (?, ?, ?, ?, " + METADATA + ", " + Long.MAX_VALUE + ")";

	private static final String WRITE_METADATA = "update lock_session set incarnation = ?, holder = ?, "
			+ "connection_number = ?, reply_channel = ? where id = " + METADATA;

	private static final String CHANGE_METADATA = WRITE_METADATA
			+ " and incarnation = ? and holder = ? and connection_number = ? and reply_channel = ?";

	/**
	 * Leaves a longer time alone, which an instance is about to store in the node's row.
	 */
	private static final String LOWER_LONGEST_LEASE = "update lock_usage set longest_lease = ? "
			+ "where id = 1 and longest_lease = ?";

	private static final String SESSIONS_BEYOND = "select count(*) from lock_session s where " + IS_SESSION
			+ " and s.incarnation = ? and s.expires_at > ?";

	final SqlLeaseTables tables;

	final SqlRunner runner;

	private final String read;

	private final String changeIncarnation;

	/** Whether the connection can use the table of instances. */
	boolean hasInstances;

	SqlNodeStatusTables(SqlLeaseTables tables, LeaseStatements sql) {
		this.tables = tables;
		this.runner = tables.runner;
		this.read = sql.readWith(METADATA_COLUMNS, METADATA_JOIN);
		this.changeIncarnation = sql.changeIncarnation;
	}

	@Override
	public final StoredStatus read() throws SQLException {
		this.tables.showUseOnce();
		return this.runner.prepare(this.read, null, null)
			.row((row) -> new StoredStatus(this.tables.state(row), readMetadata(row)));
	}

	static @Nullable StoredNodeMetadata readMetadata(ResultSet row) throws SQLException {
		String guards = row.getString("metadata_guards");
		return (guards != null) ? new StoredNodeMetadata(row.getLong("metadata_incarnation"), guards,
				row.getLong("metadata_held_until"), row.getString("metadata_flaggable_from")) : null;
	}

	/**
	 * Writes the first metadata, within the transaction that begins its incarnation.
	 */
	final void replaceMetadata(StoredNodeMetadata metadata) throws SQLException {
		if (!write(WRITE_METADATA, metadata)) {
			write(ADD_METADATA + this.runner.dialect.unlessPresent(), metadata);
		}
	}

	private boolean write(String statement, StoredNodeMetadata metadata) throws SQLException {
		return this.runner.change(statement, metadata.incarnation(), metadata.guards(), metadata.guardHeldUntil(),
				metadata.flaggableFrom());
	}

	/**
	 * Uses a transaction only if both rows change, which is rare. The row of the node
	 * comes last, because a rollback does not undo a change of a MEMORY table on MySQL.
	 * If the commit is lost there, the metadata no longer counts, and the time that
	 * survives crashes is merely too long.
	 */
	@Override
	public final boolean change(StatusChange change) throws SQLException {
		StoredNodeMetadata metadata = change.nextMetadata();
		if (metadata == null) {
			return changeIncarnation(change.former(), change.next());
		}
		if (change.next().equals(change.former())) {
			return changeMetadata(change.formerMetadata(), metadata);
		}
		return this.runner.inTransaction(() -> changeMetadata(change.formerMetadata(), metadata)
				&& (!change.isFall() || lowerLongestLease(change))
				&& changeIncarnation(change.former(), change.next()));
	}

	private boolean changeMetadata(@Nullable StoredNodeMetadata former, StoredNodeMetadata next) throws SQLException {
		if (former == null) {
			return write(ADD_METADATA + this.runner.dialect.unlessPresent(), next);
		}
		return this.runner.change(CHANGE_METADATA, next.incarnation(), next.guards(), next.guardHeldUntil(),
				next.flaggableFrom(), former.incarnation(), former.guards(), former.guardHeldUntil(),
				former.flaggableFrom());
	}

	/**
	 * Looks at the sessions again, because older versions do not wait for the metadata.
	 */
	private boolean lowerLongestLease(StatusChange change) throws SQLException {
		this.runner.change(LOWER_LONGEST_LEASE, change.next().longestLeaseMillis(),
				change.former().longestLeaseMillis());
		return !hasSessionBeyond(change.former(), change.lastExpiry());
	}

	boolean changeIncarnation(Incarnation former, Incarnation next) throws SQLException {
		return this.runner.change(this.changeIncarnation, next.votesFrom(), next.longestLeaseMillis(),
				former.startedAt(), former.votesFrom(), former.longestLeaseMillis());
	}

	/**
	 * Counts a registered instance of version 0.3 as such a session. If it tells the time
	 * that the node already has, it writes nothing, and opens its session only
	 * afterwards.
	 */
	@Override
	public final boolean hasSessionBeyond(Incarnation incarnation, long millis) throws SQLException {
		return exist(SESSIONS_BEYOND, incarnation.startedAt(), millis)
				|| hasMembers(isOfVersion(RegisteredLockManager.SUFFIX_OF_0_3));
	}

	/** Returns the condition that the id of the instance {@code i} has a suffix. */
	static String isOfVersion(String suffix) {
		return "i.instance like '%" + suffix + "'";
	}

	/** Runs before a session is added. */
	void beforeOpening(SessionId id) throws SQLException {
		// Only the roll call needs to know
	}

	/**
	 * Returns whether a running instance {@code i} may meet a condition. While the table
	 * is locked, the answer is yes, which only keeps a later quarantine from being
	 * shortened.
	 */
	final boolean hasMembers(String condition, Object... values) throws SQLException {
		TableLockDetector lock = this.tables.instances().lock();
		try {
			return this.hasInstances && (lock.blocksReads()
					|| exist("select count(*) from lock_instance i where " + IS_MEMBER + " and i.expires_at > "
							+ this.runner.dialect.clockMillis() + " and " + condition, values));
		}
		catch (SQLException ex) {
			lock.requireTimeout(ex);
			return true;
		}
	}

	private boolean exist(String count, Object... values) throws SQLException {
		return this.runner.prepare(count, values).row((row) -> row.getLong(1) > 0);
	}

}
