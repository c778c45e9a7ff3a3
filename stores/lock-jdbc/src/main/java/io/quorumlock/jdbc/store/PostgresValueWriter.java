package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.node.Operation;

/**
 * Writes the saved values of many names in one statement of PostgreSQL, which edits the
 * lines that {@link ListColumnCodec#savedValues} describes. If there is a table of
 * {@link DurableValueCopies}, the same statement writes that copy, and its commit waits
 * for whatever the connection's {@code synchronous_commit} asks for.
 */
final class PostgresValueWriter {

	/**
	 * Selects the newest line of each key from {@code k.texts}, or the first of two that
	 * are equally new.
	 */
	static final String NEWEST = """
			select array_agg(line) as lines, max(token) as token, max(split_part(line, ' ', 4)::int8) as kept_until
			from (select distinct on (1) split_part(line, ' ', 1) collate "C",
					split_part(line, ' ', 2)::int8 as token, line
				from unnest(string_to_array(k.texts, chr(10))) with ordinality x(line, place)
				order by 1, 2 desc, split_part(line, ' ', 3)::int8 desc, x.place) newest
			""";

	/** The unlogged and the logged lines of the row {@code l}. */
	static final String BOTH = "l.texts, (select d.texts from lock_text d where d.name = l.name)";

	/**
	 * Writes the logged copy of the rows {@code changed}, and makes sure that a warning
	 * about the commit reaches the driver.
	 */
	static final String COPY = """
			insert into lock_text (name, texts, token, kept_until) select name, texts, token, kept_until from changed
			where (select set_config('client_min_messages', 'warning', true)) <> ''
			on conflict (name) do update
			set texts = excluded.texts, token = excluded.token, kept_until = excluded.kept_until
			""";

	/**
	 * Keeps the newest line of each key. {@code q} contains the new lines of each name,
	 * and {@code k} adds them to the stored lines, once the row is locked. The row is
	 * changed only if all new lines are among those that are kept. The arrays are wrapped
	 * in subqueries, so that the server plans the statement only once.
	 */
	private static final String SAVE = """
			with q as materialized (
				select place, name, lease,
					array_agg(concat_ws(' ', head, (select CLOCK / 1000) + retention, body)) as lines
				from unnest((select ?::int4[]), (select ?::text[]), (select ?::int8[]), (select ?::text[]),
					(select ?::int8[]), (select ?::text[])) u(place, name, lease, head, retention, body)
				group by place, name, lease order by place),
			merged as materialized (
				select q.place, q.name, m.* from q,
					lateral (select concat_ws(chr(10), STORED, array_to_string(q.lines, chr(10))) as texts
						from lock_name l where l.name = q.name and l.lease = q.lease and IS_OWNED for update of l) k,
					lateral (NEWEST) m
				where q.lines <@ m.lines),
			changed as (
				update lock_name l set texts = array_to_string(m.lines, chr(10)), version = l.version + 1,
					kept_until = greatest(l.fence_kept_until, l.queue_kept_until, m.kept_until)
				from merged m where l.name = m.name returning m.place, l.name, l.texts, m.token, m.kept_until)
			""";

	private final SqlRunner runner;

	private final String save;

	private final String saveBoth;

	private final ValueTableCheck table;

	private int commitSeconds;

	PostgresValueWriter(SqlRunner runner, LeaseStatements sql, ValueTableCheck table) {
		this.runner = runner;
		this.table = table;
		String statement = SAVE.replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
			.replace("IS_OWNED", sql.isOwnedByAsker)
			.replace("NEWEST", NEWEST);
		this.save = statement.replace("STORED", "l.texts") + " select place from changed";
		this.saveBoth = statement.replace("STORED", BOTH) + ", copied as (" + COPY + ") select place from changed";
	}

	void limitCommits(Duration limit) {
		this.commitSeconds = (int) Math.max(1, limit.toSeconds());
	}

	/** See {@link LeaseTables#save}. */
	Set<String> save(List<ValueSaves> saves, LeaseTables.Asker asker) throws SQLException {
		ResultSet rows = commit(this.table.isUsable() ? this.saveBoth : this.save, values(saves, asker));
		return new HashSet<>(PlainSql.readAll(rows, (row) -> saves.get(row.getInt(1)).name()));
	}

	/**
	 * Runs an update of one name together with its logged copy, and returns whether it
	 * has changed the row.
	 */
	boolean changeBoth(String update, Object[] values) throws SQLException {
		try (ResultSet row = commit("with k as (" + update + " returning name, texts), "
				+ "changed as (select * from k, lateral (" + NEWEST + ") m) " + COPY + " returning 1", values)) {
			return row.next();
		}
	}

	/**
	 * The limit is a timeout of the driver, because no timeout of the server ends the
	 * wait for a standby. If a proxy loses the driver's request to cancel, the wait ends
	 * when the connection is given up.
	 */
	private ResultSet commit(String sql, Object[] values) throws SQLException {
		SqlCall call = this.runner.prepare(sql, values);
		Statement statement = call.statement();
		if (this.table.isUsable() && statement.getQueryTimeout() == 0) {
			statement.setQueryTimeout(this.commitSeconds);
		}
		ResultSet rows = call.executeQuery();
		UnconfirmedCommitException.throwIfWarned(statement);
		return rows;
	}

	private Object[] values(List<ValueSaves> saves, LeaseTables.Asker asker) throws SQLException {
		int count = saves.stream().mapToInt((each) -> each.savedValues().size()).sum();
		int[] places = new int[count];
		String[] names = new String[count];
		long[] leases = new long[count];
		String[] heads = new String[count];
		long[] retentions = new long[count];
		String[] bodies = new String[count];
		int i = 0;
		for (int place = 0; place < saves.size(); place++) {
			for (Operation.SaveValue each : saves.get(place).savedValues()) {
				places[i] = place;
				names[i] = this.runner.column(each.name());
				leases[i] = each.lease();
				heads[i] = ListColumnCodec.field(each.key(), this.runner.connection) + " " + each.value().token() + " "
						+ each.value().revision();
				retentions[i] = each.retentionMillis();
				bodies[i++] = ListColumnCodec.field(each.value().value(), this.runner.connection);
			}
		}
		return new Object[] { places, names, leases, heads, retentions, bodies, asker.session().reveal(),
				asker.connection() };
	}

}
