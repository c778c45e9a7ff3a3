package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MemberCount;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import io.quorumlock.node.set.RegisteredLockManager;

/**
 * The {@link NodeStatusTables} of a connection to PostgreSQL that takes part in the roll
 * call. {@link MembershipRows} describes the rows.
 */
final class PostgresMembershipTables extends SqlNodeStatusTables {

	/**
	 * The id of a row that says that a connection which takes part has opened a session
	 * outside the roll call. An instance without a restart guard does that.
	 */
	private static final String UNGUARDED = "'@unguarded'";

	/**
	 * Prolongs what an ordinary heartbeat would prolong, so that the rules find nothing
	 * to write: the longest lease time in the metadata, a good membership view that the
	 * instance has taken, and its entry. Like every write, it locks the view before the
	 * entry.
	 */
	private static final String PROLONG = """
			with c as (select n.started_at, CLOCK / 1000 as now from lock_node n where n.id = 1 and IS_PRESENT),
				held as (update lock_session t set holder = ?, connection_number = c.now + ? from c
					where t.id = METADATA_ID and t.incarnation = c.started_at and starts_with(t.holder, ?)
						and t.connection_number < c.now + ?),
				good as (update lock_session r set connection_number = c.now + ? from c, lock_session e
					where r.id = VIEW_ID and r.incarnation = c.started_at and IS_CURRENT and RECOUNT_AT > c.now
						and r.connection_number between c.now and c.now + ? - 1 and NAME <> ?
						and e.id = ? and e.connection_number = NAME and e.expires_at > c.now returning 1)
			update lock_session e set expires_at = c.now + ? from c
			where e.id = ? and e.incarnation = c.started_at and e.expires_at > CLOCK / 1000
				and e.expires_at < c.now + ? and (select count(*) from good) >= 0
			""".replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
		.replace("METADATA_ID", METADATA)
		.replace("VIEW_ID", MembershipRows.VIEW)
		.replace("IS_CURRENT", MembershipRows.IS_CURRENT)
		.replace("RECOUNT_AT", MembershipRows.RECOUNT_AT)
		.replace("NAME", MembershipRows.NAME);

	/**
	 * Looks for sessions outside the roll call, and for the entries of version 0.4.
	 * <p>
	 * A heartbeat skips the first search once the current view has been good. An earlier
	 * heartbeat has then found the protocol flag and no such session. The flag stays for
	 * the whole incarnation, so only a connection that takes part can have opened one
	 * since, and it has written the row {@link #UNGUARDED} before. Under the present
	 * flag, the rules never ask for the second search.
	 */
	private static final String OTHERS = """
			, case when r.incarnation = n.started_at and IS_CURRENT and r.connection_number > 0
					and not exists (select 1 from lock_session u where u.id = UNGUARDED) then false
				else exists (select 1 from lock_session s where IS_SESSION and s.id not like 'TAKES_PART%' and IS_ALIVE)
				end as has_strangers,
			case when HAS_PRESENT_FLAG then false
				else exists (select 1 from lock_session s where s.id like '@entry:%'
					and split_part(s.holder, ' ', 6) <> 'left' and IS_ALIVE)
				end as has_legacy_entries
			""".replace("IS_CURRENT", MembershipRows.IS_CURRENT)
		.replace("UNGUARDED", UNGUARDED)
		.replace("IS_SESSION", IS_SESSION)
		.replace("TAKES_PART", SessionId.IN_ROLL_CALL)
		.replace("HAS_PRESENT_FLAG", ProtocolFlagColumn.IS_PRESENT)
		.replace("IS_ALIVE",
				"s.incarnation = n.started_at and s.expires_at > " + Dialect.POSTGRESQL.clockMicros() + " / 1000");

	/**
	 * Removes the expired entries, and counts the others. The removal waits for a renewal
	 * that is being committed. The count therefore needs a statement of its own, and
	 * ignores the clock.
	 */
	private static final String COUNT = """
			begin; delete from lock_session where id = any(array(select e.id from lock_session e
				where IS_ENTRY and e.expires_at <= CLOCK / 1000 order by e.id for update)); commit;
			select count(*), min(e.expires_at), min(case when e.connection_number = 0 then ENTERED_AT else 0 end)
			from lock_session e where IS_ENTRY and e.incarnation = ?
			""".replace("IS_ENTRY", MembershipRows.IS_ENTRY)
		.replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
		.replace("ENTERED_AT", MembershipRows.ENTERED_AT);

	private static final String RECORD_UNGUARDED = "insert into lock_session (id, holder, reply_channel, incarnation, "
			+ "connection_number, expires_at) values (" + UNGUARDED + ", '" + MembershipRows.FORMAT + "', '', 0, 0, "
			+ Long.MAX_VALUE + ") on conflict do nothing";

	private static final String CHANGE_INCARNATION = "update lock_node n set votes_from = ?, longest_lease = ?, "
			+ "written_by = " + ProtocolFlagColumn.writtenBy("?") + " where started_at = ? and votes_from = ? and "
			+ "longest_lease = ? and server = pg_postmaster_start_time() and " + ProtocolFlagColumn.BITS + " = ?";

	private final RollCallParticipant participant;

	private final PostgresMembershipWriter writer;

	/** The query of a heartbeat. */
	private final String read;

	/**
	 * The two statements of an ordinary heartbeat, which take one round trip. The server
	 * commits the first before it takes the snapshot for the second.
	 */
	private final String prolongAndRead;

	PostgresMembershipTables(SqlLeaseTables tables, LeaseStatements sql, RollCallParticipant participant) {
		super(tables, sql);
		this.participant = participant;
		this.writer = new PostgresMembershipWriter(tables.runner, sql, participant);
		this.read = sql.readWith(METADATA_COLUMNS + MembershipRows.COLUMNS + OTHERS,
				METADATA_JOIN + MembershipRows.JOINS);
		this.prolongAndRead = "begin; " + PROLONG.replace("IS_PRESENT", sql.isPresent) + "; commit; " + this.read;
	}

	@Override
	public boolean usesRollCall() {
		return true;
	}

	@Override
	public StoredStatus heartbeat(Operation.Heartbeat heartbeat) throws SQLException {
		this.tables.showUseOnce();
		String id = MembershipRows.ENTRY + heartbeat.id();
		try (ResultSet row = (heartbeat.intent() == Operation.Intent.STAYS) ? prolongAndRead(heartbeat, id)
				: this.runner.prepare(this.read, null, null, id).executeQuery()) {
			row.next();
			StoredStatus status = new StoredStatus(this.tables.state(row), readMetadata(row),
					MembershipRows.readView(row), MembershipRows.readEntry(row), row.getBoolean("has_strangers"),
					row.getBoolean("has_legacy_entries"));
			noteFlag(status);
			return status;
		}
	}

	private ResultSet prolongAndRead(Operation.Heartbeat heartbeat, String id) throws SQLException {
		long guard = heartbeat.status().guardMillis();
		long view = MembershipRules.viewMillis(guard);
		String guards = StoredNodeMetadata.guardsOf(guard);
		return execute(this.runner.prepare(this.prolongAndRead, guards + 0, StatusRules.heldMillis(guard), guards,
				guard, MembershipRules.heldMillis(view), view, heartbeat.givenUp(), id,
				MembershipRules.heldMillis(guard), id, guard, null, null, id));
	}

	@Override
	public MemberCount attendance(Incarnation incarnation) throws SQLException {
		try (ResultSet row = execute(this.runner.prepare(COUNT, incarnation.startedAt()))) {
			row.next();
			return new MemberCount(row.getInt(1), row.getLong(2), row.getLong(3));
		}
	}

	@Override
	public boolean change(MembershipWrite write) throws SQLException {
		return this.writer.store(write);
	}

	@Override
	void beforeOpening(SessionId id) throws SQLException {
		if (!id.isInRollCall()) {
			this.runner.change(RECORD_UNGUARDED);
		}
	}

	/** Runs the statements, and returns the rows of the last one. */
	private ResultSet execute(SqlCall call) throws SQLException {
		try {
			Statement statements = call.statement();
			boolean hasRows = call.execute();
			while (!hasRows && statements.getUpdateCount() >= 0) {
				hasRows = statements.getMoreResults();
			}
			return statements.getResultSet();
		}
		catch (SQLException ex) {
			// The server has skipped the commit, and left the transaction open
			try {
				PlainSql.execute(this.runner.connection, "rollback");
			}
			catch (SQLException again) {
				ex.addSuppressed(again);
			}
			throw ex;
		}
	}

	private void noteFlag(StoredStatus status) {
		Incarnation incarnation = status.state().incarnation();
		NodeMetadata metadata = status.metadata();
		if (incarnation != null && incarnation.protocolFlag().isPresent()) {
			this.participant.setComesFromFlag(true);
		}
		else if (metadata != null && metadata.flaggableFrom() > status.state().nowMicros() / 1000) {
			this.participant.setComesFromFlag(false);
		}
	}

	/**
	 * Looks for a registered instance without an entry. If the database was flagged
	 * before it lost its entries, such an instance of this version takes part too, but
	 * may have been killed. Its registration lasts for minutes, and must not hold up the
	 * roll call for that long.
	 */
	@Override
	public boolean hasMembersOutsideRollCall() throws SQLException {
		return hasMembers(this.participant.comesFromFlag()
				? "(" + isOfVersion(RegisteredLockManager.SUFFIX_OF_0_3) + " or "
						+ isOfVersion(RegisteredLockManager.SUFFIX_OF_0_4) + ")"
				: "not exists (select 1 from lock_session e where " + MembershipRows.IS_ENTRY
						+ " and e.reply_channel = i.instance)");
	}

	@Override
	boolean changeIncarnation(Incarnation former, Incarnation next) throws SQLException {
		return this.runner.change(CHANGE_INCARNATION, next.votesFrom() + ProtocolFlagColumn.offset(next.protocolFlag()),
				next.longestLeaseMillis(), ProtocolFlagColumn.bits(next.protocolFlag()), former.startedAt(),
				former.votesFrom() + ProtocolFlagColumn.offset(former.protocolFlag()), former.longestLeaseMillis(),
				ProtocolFlagColumn.bits(former.protocolFlag()));
	}

}
