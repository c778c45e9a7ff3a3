package io.quorumlock.jdbc.store;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.Seal;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;

/**
 * The {@link StatusTables} of a connection to PostgreSQL that takes part in the roll
 * call.
 * <p>
 * An entry is a row of {@code lock_session} whose id no session has. Every version
 * removes such a row once it has expired. The column {@code holder} is the text of the
 * entry, and {@code connection_number} is the number of its beat. The column
 * {@code reply_channel} has the number of the format, the stamp, and the instance's key
 * in {@code lock_instance}.
 */
final class PostgresRollTables extends SqlStatusTables {

	private static final String ENTRY = "@entry:";

	private static final String FORMAT = "1";

	/**
	 * Writes an entry as {@link StatusRules#entry} does. If the beat tells the longest
	 * lease time, {@code held} prolongs that time in the notes as the rules would, which
	 * saves them a statement. The entry gets the clock of the statement's beginning, but
	 * whether it had expired is decided after its row has been locked.
	 */
	private static final String WRITE = """
			with c as (select n.started_at, CLOCK as micros from lock_node n where n.id = 1 and IS_PRESENT),
				held as (update lock_session t set holder = ?, connection_number = c.micros / 1000 + ? from c
					where t.id = NOTES and t.incarnation = c.started_at and starts_with(t.holder, ?)
						and t.connection_number < c.micros / 1000 + ?)
			insert into lock_session as e (id, holder, reply_channel, incarnation, connection_number, expires_at)
			select ?, ?, concat_ws(' ', FORMAT, c.micros, ?::text), c.started_at, ?, c.micros / 1000 + ? from c
			on conflict (id) do update set holder = excluded.holder, incarnation = excluded.incarnation,
				connection_number = excluded.connection_number, expires_at = excluded.expires_at,
				reply_channel = case when COUNTS then e.reply_channel else excluded.reply_channel end
			where e.connection_number < excluded.connection_number or not (COUNTS)
			""".replace("COUNTS", "e.incarnation = excluded.incarnation and e.expires_at > CLOCK / 1000")
		.replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
		.replace("NOTES", NOTES)
		.replace("FORMAT", FORMAT);

	private static final String ENTRY_COLUMNS = ", e.id as entry_id, e.holder as entry_text, e.reply_channel as "
			+ "entry_stamp, e.incarnation as entry_incarnation, e.connection_number as entry_number, "
			+ "e.expires_at as entry_expires_at";

	private static final String IS_ENTRY = "e.id like '" + ENTRY + "%'";

	private static final String CHANGE_INCARNATION = "update lock_node n set votes_from = ?, longest_lease = ?, "
			+ "written_by = " + SealColumn.writtenBy("?") + " where started_at = ? and votes_from = ? and "
			+ "longest_lease = ? and server = pg_postmaster_start_time() and " + SealColumn.BITS + " = ?";

	private final Participant participant;

	/**
	 * The two statements of a beat, which take one round trip. The server commits the
	 * first before it takes the snapshot for the second.
	 */
	private final String beat;

	PostgresRollTables(SqlLeaseTables tables, Statements sql, Participant participant) {
		super(tables, Dialect.POSTGRESQL, sql);
		this.participant = participant;
		String strangers = ", exists (select 1 from lock_session s where " + IS_SESSION + " and s.id not like '"
				+ SessionId.ON_ROLL + "%' and s.incarnation = n.started_at and s.expires_at > " + this.nowMillis
				+ ") as has_strangers";
		this.beat = "begin; " + WRITE.replace("IS_PRESENT", sql.isPresent) + "; commit; "
				+ sql.readWith(NOTES_COLUMNS + ENTRY_COLUMNS + strangers,
						NOTES_JOIN + " left join lock_session e on " + IS_ENTRY + " and e.incarnation = n.started_at");
	}

	@Override
	public boolean callsRoll() {
		return true;
	}

	@Override
	public StoredStatus beat(Operation.Beat beat) throws SQLException {
		this.tables.showUseOnce();
		long guard = beat.status().guardMillis();
		String guards = StoredNotes.guardsOf(guard);
		PreparedStatement statements = this.tables.prepare(this.beat, guards + 0, StatusRules.heldMillis(guard), guards,
				guard, ENTRY + beat.id(), beat.text(), this.participant.member(), beat.number(), beat.lifeMillis(),
				null, null);
		try (ResultSet rows = execute(statements)) {
			rows.next();
			StoredStatus status = new StoredStatus(this.tables.state(rows), readNotes(rows), new ArrayList<>(),
					rows.getBoolean("has_strangers"));
			do {
				readEntry(rows, status.entries());
			}
			while (rows.next());
			noteSeal(status);
			return status;
		}
	}

	/** Runs the statements, and returns the rows of the last one. */
	private ResultSet execute(PreparedStatement statements) throws SQLException {
		try {
			boolean hasRows = statements.execute();
			while (!hasRows && statements.getUpdateCount() >= 0) {
				hasRows = statements.getMoreResults();
			}
			return statements.getResultSet();
		}
		catch (SQLException ex) {
			// The server has skipped the commit, and left the transaction open
			try (Statement statement = this.tables.connection.createStatement()) {
				statement.execute("rollback");
			}
			catch (SQLException again) {
				ex.addSuppressed(again);
			}
			throw ex;
		}
	}

	private static void readEntry(ResultSet row, List<RollEntry> entries) throws SQLException {
		String id = row.getString("entry_id");
		if (id != null) {
			long stamp = Long.parseLong(row.getString("entry_stamp").split(" ", 3)[1]);
			entries.add(new RollEntry(id.substring(ENTRY.length()), row.getLong("entry_incarnation"), stamp,
					row.getLong("entry_number"), row.getLong("entry_expires_at"), row.getString("entry_text")));
		}
	}

	private void noteSeal(StoredStatus status) {
		Incarnation incarnation = status.state().incarnation();
		NodeNotes notes = status.notes();
		if (incarnation != null && incarnation.seal() != Seal.NONE) {
			this.participant.setComesFromSeal(true);
		}
		else if (notes != null && notes.sealableFrom() > status.state().nowMicros() / 1000) {
			this.participant.setComesFromSeal(false);
		}
	}

	@Override
	public void removeEntryIfExpired(String id, Incarnation incarnation) throws SQLException {
		this.tables.removeIfExpired(new SessionId(ENTRY + id), incarnation);
	}

	/**
	 * Looks for a registered instance without an entry. If the database was sealed before
	 * it lost its entries, such an instance takes part too, but may have been killed. Its
	 * registration lasts for minutes, and must not hold up the roll call for that long.
	 */
	@Override
	public boolean hasMembersOffTheRoll() throws SQLException {
		return this.participant.comesFromSeal() ? hasOlderMembers() : hasMembers("not exists (select 1 from "
				+ "lock_session e where " + IS_ENTRY + " and right(e.reply_channel, length(i.instance)) = i.instance)");
	}

	@Override
	boolean changeIncarnation(Incarnation former, Incarnation next) throws SQLException {
		return this.tables.change(CHANGE_INCARNATION, next.votesFrom() + SealColumn.offset(next.seal()),
				next.longestLeaseMillis(), SealColumn.bits(next.seal()), former.startedAt(),
				former.votesFrom() + SealColumn.offset(former.seal()), former.longestLeaseMillis(),
				SealColumn.bits(former.seal()));
	}

}
