package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.quorumlock.node.Attendance;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RollRules;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import io.quorumlock.node.set.Member;

/**
 * The {@link StatusTables} of a connection to PostgreSQL that takes part in the roll
 * call. {@link RollRows} describes the rows.
 */
final class PostgresRollTables extends SqlStatusTables {

	/**
	 * The id of a row that says that a connection which takes part has opened a session
	 * off the roll. An instance without a restart guard does that.
	 */
	private static final String UNGUARDED = "'@unguarded'";

	/**
	 * Prolongs what an ordinary beat would prolong, so that the rules find nothing to
	 * write: the longest lease time in the notes, a good roll that the instance has
	 * taken, and its entry. Like every write, it locks the roll before the entry.
	 */
	private static final String PROLONG = """
			with c as (select n.started_at, CLOCK / 1000 as now from lock_node n where n.id = 1 and IS_PRESENT),
				held as (update lock_session t set holder = ?, connection_number = c.now + ? from c
					where t.id = NOTES and t.incarnation = c.started_at and starts_with(t.holder, ?)
						and t.connection_number < c.now + ?),
				good as (update lock_session r set connection_number = c.now + ? from c, lock_session e
					where r.id = ROLL and r.incarnation = c.started_at and IS_CURRENT and RECOUNT_AT > c.now
						and r.connection_number between c.now and c.now + ? - 1 and NAME <> ?
						and e.id = ? and e.connection_number = NAME and e.expires_at > c.now returning 1)
			update lock_session e set expires_at = c.now + ? from c
			where e.id = ? and e.incarnation = c.started_at and e.expires_at > CLOCK / 1000
				and e.expires_at < c.now + ? and (select count(*) from good) >= 0
			""".replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
		.replace("NOTES", NOTES)
		.replace("ROLL", RollRows.ROLL)
		.replace("IS_CURRENT", RollRows.IS_CURRENT)
		.replace("RECOUNT_AT", RollRows.RECOUNT_AT)
		.replace("NAME", RollRows.NAME);

	/**
	 * Looks for sessions off the roll, and for the entries of version 0.4.
	 * <p>
	 * A beat skips the first search once the current roll has been good. An earlier beat
	 * has then found the seal and no such session. The seal stays for the whole
	 * incarnation, so only a connection that takes part can have opened one since, and it
	 * has written the row {@link #UNGUARDED} before. Under the present seal, the rules
	 * never ask for the second search.
	 */
	private static final String OTHERS = """
			, case when r.incarnation = n.started_at and IS_CURRENT and r.connection_number > 0
					and not exists (select 1 from lock_session u where u.id = UNGUARDED) then false
				else exists (select 1 from lock_session s where IS_SESSION and s.id not like 'ON_ROLL%' and IS_ALIVE)
				end as has_strangers,
			case when HAS_PRESENT_SEAL then false
				else exists (select 1 from lock_session s where s.id like '@entry:%'
					and split_part(s.holder, ' ', 6) <> 'left' and IS_ALIVE)
				end as has_former_entries
			""".replace("IS_CURRENT", RollRows.IS_CURRENT)
		.replace("UNGUARDED", UNGUARDED)
		.replace("IS_SESSION", IS_SESSION)
		.replace("ON_ROLL", SessionId.ON_ROLL)
		.replace("HAS_PRESENT_SEAL", SealColumn.IS_PRESENT)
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
			""".replace("IS_ENTRY", RollRows.IS_ENTRY)
		.replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
		.replace("ENTERED_AT", RollRows.ENTERED_AT);

	private static final String NOTE_UNGUARDED = "insert into lock_session (id, holder, reply_channel, incarnation, "
			+ "connection_number, expires_at) values (" + UNGUARDED + ", '" + RollRows.FORMAT + "', '', 0, 0, "
			+ Long.MAX_VALUE + ") on conflict do nothing";

	private static final String CHANGE_INCARNATION = "update lock_node n set votes_from = ?, longest_lease = ?, "
			+ "written_by = " + SealColumn.writtenBy("?") + " where started_at = ? and votes_from = ? and "
			+ "longest_lease = ? and server = pg_postmaster_start_time() and " + SealColumn.BITS + " = ?";

	private final Participant participant;

	private final PostgresRollWriter writer;

	/** The query of a beat. */
	private final String read;

	/**
	 * The two statements of an ordinary beat, which take one round trip. The server
	 * commits the first before it takes the snapshot for the second.
	 */
	private final String prolongAndRead;

	PostgresRollTables(SqlLeaseTables tables, Statements sql, Participant participant) {
		super(tables, Dialect.POSTGRESQL, sql);
		this.participant = participant;
		this.writer = new PostgresRollWriter(tables.runner, sql, participant);
		this.read = sql.readWith(NOTES_COLUMNS + RollRows.COLUMNS + OTHERS, NOTES_JOIN + RollRows.JOINS);
		this.prolongAndRead = "begin; " + PROLONG.replace("IS_PRESENT", sql.isPresent) + "; commit; " + this.read;
	}

	@Override
	public boolean callsRoll() {
		return true;
	}

	@Override
	public StoredStatus beat(Operation.Beat beat) throws SQLException {
		this.tables.showUseOnce();
		String id = RollRows.ENTRY + beat.id();
		try (ResultSet row = (beat.intent() == Operation.Intent.STAYS) ? prolongAndRead(beat, id)
				: this.runner.prepare(this.read, null, null, id).executeQuery()) {
			row.next();
			StoredStatus status = new StoredStatus(this.tables.state(row), readNotes(row), RollRows.readRoll(row),
					RollRows.readEntry(row), row.getBoolean("has_strangers"), row.getBoolean("has_former_entries"));
			noteSeal(status);
			return status;
		}
	}

	private ResultSet prolongAndRead(Operation.Beat beat, String id) throws SQLException {
		long guard = beat.status().guardMillis();
		long roll = RollRules.rollMillis(guard);
		String guards = StoredNotes.guardsOf(guard);
		return execute(this.runner.prepare(this.prolongAndRead, guards + 0, StatusRules.heldMillis(guard), guards,
				guard, RollRules.heldMillis(roll), roll, beat.givenUp(), id, RollRules.heldMillis(guard), id, guard,
				null, null, id));
	}

	@Override
	public Attendance attendance(Incarnation incarnation) throws SQLException {
		try (ResultSet row = execute(this.runner.prepare(COUNT, incarnation.startedAt()))) {
			row.next();
			return new Attendance(row.getInt(1), row.getLong(2), row.getLong(3));
		}
	}

	@Override
	public boolean change(RollWrite write) throws SQLException {
		return this.writer.store(write);
	}

	@Override
	void beforeOpening(SessionId id) throws SQLException {
		if (!id.isOnRoll()) {
			this.runner.change(NOTE_UNGUARDED);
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
			try (Statement statement = this.runner.connection.createStatement()) {
				statement.execute("rollback");
			}
			catch (SQLException again) {
				ex.addSuppressed(again);
			}
			throw ex;
		}
	}

	private void noteSeal(StoredStatus status) {
		Incarnation incarnation = status.state().incarnation();
		NodeNotes notes = status.notes();
		if (incarnation != null && incarnation.seal().isPresent()) {
			this.participant.setComesFromSeal(true);
		}
		else if (notes != null && notes.sealableFrom() > status.state().nowMicros() / 1000) {
			this.participant.setComesFromSeal(false);
		}
	}

	/**
	 * Looks for a registered instance without an entry. If the database was sealed before
	 * it lost its entries, such an instance of this version takes part too, but may have
	 * been killed. Its registration lasts for minutes, and must not hold up the roll call
	 * for that long.
	 */
	@Override
	public boolean hasMembersOffTheRoll() throws SQLException {
		return hasMembers(this.participant.comesFromSeal()
				? "(" + isOfVersion(Member.SUFFIX_OF_0_3) + " or " + isOfVersion(Member.SUFFIX_OF_0_4) + ")"
				: "not exists (select 1 from lock_session e where " + RollRows.IS_ENTRY
						+ " and e.reply_channel = i.instance)");
	}

	@Override
	boolean changeIncarnation(Incarnation former, Incarnation next) throws SQLException {
		return this.runner.change(CHANGE_INCARNATION, next.votesFrom() + SealColumn.offset(next.seal()),
				next.longestLeaseMillis(), SealColumn.bits(next.seal()), former.startedAt(),
				former.votesFrom() + SealColumn.offset(former.seal()), former.longestLeaseMillis(),
				SealColumn.bits(former.seal()));
	}

}
