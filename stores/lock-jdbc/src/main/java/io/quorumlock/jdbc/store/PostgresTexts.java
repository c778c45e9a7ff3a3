package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.node.Operation;

/**
 * Saves the texts of many names in one statement of PostgreSQL, which edits the lines
 * that {@link ListColumns#texts} describes.
 */
final class PostgresTexts {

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
					lateral (select concat_ws(chr(10), l.texts, array_to_string(q.lines, chr(10))) as texts
						from lock_name l where l.name = q.name and l.lease = q.lease and IS_OWNED for update of l) k,
					lateral (NEWEST) m
				where q.lines <@ m.lines)
			update lock_name l set texts = array_to_string(m.lines, chr(10)), version = l.version + 1,
				kept_until = greatest(l.fence_kept_until, l.queue_kept_until, m.kept_until)
			from merged m where l.name = m.name returning m.place
			""";

	private final SqlRunner runner;

	private final String save;

	PostgresTexts(SqlRunner runner, Statements sql) {
		this.runner = runner;
		this.save = SAVE.replace("CLOCK", Dialect.POSTGRESQL.clockMicros())
			.replace("IS_OWNED", sql.isOwnedByAsker)
			.replace("NEWEST", NEWEST);
	}

	/** See {@link LeaseTables#save}. */
	Set<String> save(List<Saves> saves, LeaseTables.Asker asker) throws SQLException {
		Set<String> saved = new HashSet<>();
		try (ResultSet rows = this.runner.prepare(this.save, values(saves, asker)).executeQuery()) {
			while (rows.next()) {
				saved.add(saves.get(rows.getInt(1)).name());
			}
		}
		return saved;
	}

	private Object[] values(List<Saves> saves, LeaseTables.Asker asker) throws SQLException {
		int count = saves.stream().mapToInt((each) -> each.texts().size()).sum();
		int[] places = new int[count];
		String[] names = new String[count];
		long[] leases = new long[count];
		String[] heads = new String[count];
		long[] retentions = new long[count];
		String[] bodies = new String[count];
		int i = 0;
		for (int place = 0; place < saves.size(); place++) {
			for (Operation.SaveText each : saves.get(place).texts()) {
				places[i] = place;
				names[i] = this.runner.column(each.name());
				leases[i] = each.lease();
				heads[i] = ListColumns.field(each.key(), this.runner.connection) + " " + each.text().token() + " "
						+ each.text().revision();
				retentions[i] = each.retentionMillis();
				bodies[i++] = ListColumns.field(each.text().text(), this.runner.connection);
			}
		}
		return new Object[] { places, names, leases, heads, retentions, bodies, asker.session().reveal(),
				asker.connection() };
	}

}
