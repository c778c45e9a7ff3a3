package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.NodeDecision;
import org.jspecify.annotations.Nullable;

/**
 * Stores a {@link MembershipWrite} on PostgreSQL. That takes one statement, so an
 * instance that pauses blocks nobody. {@link MembershipRows} describes the rows.
 */
final class PostgresMembershipWriter {

	/**
	 * {@code c} locks the row of the membership view if it meets the condition. The
	 * server tests that again if it had to wait for the row. The entry is written only
	 * then, and the view only if the entry was written.
	 */
	private static final String WRITE = """
			with c as (select n.started_at from lock_node n, lock_session r
					where n.id = 1 and n.started_at = ? and IS_PRESENT
						and r.id = VIEW_ID and r.incarnation = ? and r.holder = ? CONDITION for update of r),
				written as (ENTRY returning 1),
				changed as (update lock_session r set CHANGE from written where r.id = VIEW_ID returning 1)
			select (select count(pg_notify(m.channel, m.text)) from changed,
				unnest(?::text[], ?::text[]) as m(channel, text)) from changed
			""".replace("VIEW_ID", MembershipRows.VIEW);

	private static final String IS_UNCHANGED = "and r.connection_number = ? and r.reply_channel = ?";

	private static final String REPLACE = "incarnation = ?, holder = ?, connection_number = ?, reply_channel = ?";

	private static final String ADD = "holder = ?, connection_number = greatest(r.connection_number, ?), "
			+ "reply_channel = concat_ws(' ', " + MembershipRows.TAKERS + " + ?, greatest(" + MembershipRows.RECOUNT_AT
			+ ", ?), " + MembershipRows.TURNOVER + " + ?)";

	private static final String IS_AS_READ = "e.incarnation = ? and " + MembershipRows.ENTERED_AT
			+ " = ? and e.connection_number = ? and e.expires_at = ?";

	/**
	 * The entry gets the time of this statement, and not that of the read. Version 0.4
	 * sees it only from now on, so the wait for that version's lists counts from now.
	 */
	private static final String CREATE = """
			insert into lock_session as e (id, reply_channel, expires_at, holder, incarnation, connection_number)
			select ?, ?, ?, concat_ws(' ', %s, %s), c.started_at, 0 from c
			on conflict (id) do update set reply_channel = excluded.reply_channel, expires_at = excluded.expires_at,
				holder = excluded.holder, incarnation = excluded.incarnation, connection_number = 0
			where %s""".formatted(MembershipRows.FORMAT, Dialect.POSTGRESQL.clockMicros(), IS_AS_READ);

	private static final String IS_ALIVE = " c where e.id = ? and e.expires_at > " + Dialect.POSTGRESQL.clockMicros()
			+ " / 1000 and " + IS_AS_READ;

	private static final String UPDATE = "update lock_session e set connection_number = ?, expires_at = ? from"
			+ IS_ALIVE;

	private static final String REMOVE = "delete from lock_session e using" + IS_ALIVE;

	private static final String ADD_BLANK = "insert into lock_session (id, holder, reply_channel, incarnation, "
			+ "connection_number, expires_at) values (" + MembershipRows.VIEW + ", ?, ?, 0, 0, " + Long.MAX_VALUE
			+ ") on conflict do nothing";

	/** Matches no row. */
	private static final MembershipEntry MISSING = new MembershipEntry(0, 0, 0, 0);

	private final SqlRunner runner;

	private final String write;

	private final String member;

	PostgresMembershipWriter(SqlRunner runner, LeaseStatements sql, RollCallParticipant participant) {
		this.runner = runner;
		this.write = WRITE.replace("IS_PRESENT", sql.isPresent);
		this.member = participant.member();
	}

	/** Returns whether the conditions of the write were met. */
	boolean store(MembershipWrite write) throws SQLException {
		StoredMembershipView former = (write.former() != null) ? write.former() : addBlank();
		MembershipViewRecord read = former.record();
		MembershipViewRecord next = write.next();
		List<@Nullable Object> values = new ArrayList<>();
		Collections.addAll(values, next.incarnation(), read.incarnation(), MembershipRows.head(read));
		String statement;
		if (write.isRelative()) {
			statement = this.write.replace("CONDITION", "")
				.replace("CHANGE", ADD)
				.replace("ENTRY", entry(write, values));
			Collections.addAll(values, MembershipRows.head(next), next.goodUntil(), write.addedTakers(),
					next.recountAt(), write.turnover());
		}
		else {
			Collections.addAll(values, read.goodUntil(), MembershipRows.counts(read, former.turnover()));
			statement = this.write.replace("CHANGE", REPLACE)
				.replace("CONDITION", IS_UNCHANGED)
				.replace("ENTRY", entry(write, values));
			Collections.addAll(values, next.incarnation(), MembershipRows.head(next), next.goodUntil(),
					MembershipRows.counts(next, former.turnover() + write.turnover()));
		}
		values.add(write.messages()
			.stream()
			.map((each) -> NameColumnCodec.channel(each.channel()))
			.toArray(String[]::new));
		values.add(write.messages().stream().map(NodeDecision.Message::text).toArray(String[]::new));
		try (ResultSet changed = this.runner.prepare(statement, values.toArray()).executeQuery()) {
			return changed.next();
		}
	}

	private StoredMembershipView addBlank() throws SQLException {
		MembershipViewRecord blank = MembershipRows.BLANK.record();
		this.runner.change(ADD_BLANK, MembershipRows.head(blank),
				MembershipRows.counts(blank, MembershipRows.BLANK.turnover()));
		return MembershipRows.BLANK;
	}

	/** Returns the part of the statement that writes the entry, and adds its values. */
	private String entry(MembershipWrite write, List<@Nullable Object> values) {
		String id = MembershipRows.ENTRY + write.id();
		MembershipEntry next = write.nextEntry();
		String statement;
		if (next == null) {
			statement = REMOVE;
			values.add(id);
		}
		else if (write.enters()) {
			statement = CREATE;
			Collections.addAll(values, id, this.member, next.expiresAt());
		}
		else {
			statement = UPDATE;
			Collections.addAll(values, next.view(), next.expiresAt(), id);
		}
		MembershipEntry read = (write.formerEntry() != null) ? write.formerEntry() : MISSING;
		Collections.addAll(values, read.incarnation(), read.enteredAt(), read.view(), read.expiresAt());
		return statement;
	}

}
