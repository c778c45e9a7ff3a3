package io.quorumlock.jdbc.store;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.node.NodeRules;
import io.quorumlock.node.worker.WorkerConnection.Purged;

/**
 * Keeps {@code lock_text}, the logged copy of the saved values, in step with the unlogged
 * column {@code lock_name.texts}. In these stored names, "text" stands for a saved value.
 * <p>
 * {@link PostgresValueWriter} writes both copies together. They differ only after a crash
 * or a failover has emptied the column, or after a save by version 0.4, which knows only
 * the column. Reads take the newer value of each key, so they do not wait for this class.
 * It makes the values of version 0.4 durable, shows that version what has survived, and
 * raises the highest tokens.
 * <p>
 * A logged row is only written while the unlogged row is locked, and gets the newest
 * values of both. Nothing here waits for a disk or a standby server, because nobody is
 * promised these writes.
 */
public final class DurableValueCopies {

	private static final String WITHOUT_WAITING = "(select set_config('synchronous_commit', 'off', true)) <> ''";

	private static final String NOW = "(select " + Dialect.POSTGRESQL.clockMicros() + " / 1000)";

	/**
	 * An expired copy stays as long as the unlogged values do, or it would be copied
	 * again.
	 */
	private static final String COMPARE = """
			select count(*), max(name), array_agg(name::text) filter (where differs and not expired),
				array_agg(name::text) filter (where expired)
			from (select name, l.texts is distinct from d.texts as differs,
					(l.texts is null and d.kept_until < NOW) is true as expired
				from (select name, texts from lock_name where name > ? order by name limit PAGE) l
				full join (select * from lock_text where name > ? order by name limit PAGE) d using (name)
				order by name limit PAGE) p
			""".replace("NOW", NOW).replace("PAGE", Integer.toString(LeaseStatements.PAGE));

	private static final String MERGE = """
			with merged as materialized (
				select q.name, m.*, greatest(k.fence_kept_until,
					case when m.token > k.fence then greatest(NOW, m.token / 1000) + ? end) as fence_kept_until
				from unnest(?::text[]) q(name),
					lateral (select concat_ws(chr(10), BOTH) as texts, l.fence, l.fence_kept_until
						from lock_name l where l.name = q.name for update of l skip locked) k,
					lateral (NEWEST) m
				where m.lines is not null and WITHOUT_WAITING),
			changed as (
				update lock_name l set texts = array_to_string(m.lines, chr(10)), version = l.version + 1,
					fence = greatest(l.fence, m.token), fence_kept_until = m.fence_kept_until,
					kept_until = greatest(l.kept_until, m.kept_until, m.fence_kept_until)
				from merged m where l.name = m.name returning l.name, l.texts, m.token, m.kept_until)
			""".replace("NOW", NOW)
		.replace("BOTH", PostgresValueWriter.BOTH)
		.replace("NEWEST", PostgresValueWriter.NEWEST)
		.replace("WITHOUT_WAITING", WITHOUT_WAITING) + PostgresValueWriter.COPY;

	private static final String REMOVE = "delete from lock_text where name = any(array(select name from lock_text "
			+ "where name = any(?::text[]) and kept_until < " + NOW + " and " + WITHOUT_WAITING
			+ " for update skip locked))";

	/**
	 * The token of the table's own row is the last incarnation for which the search has
	 * ended.
	 */
	private static final String AHEAD = """
			select array(select d.name::text from lock_text d left join lock_name l on l.name = d.name
				where d.token > ? and d.name <> '' and d.token > coalesce(l.fence, 0)
					and l.texts is distinct from d.texts order by d.token limit PAGE)
			where not exists (select 1 from lock_text where name = '' and token = ?)
			""".replace("PAGE", Integer.toString(LeaseStatements.PAGE));

	private static final String RECORD_SEARCH = "update lock_text set token = ? where name = '' and " + WITHOUT_WAITING;

	private final SqlRunner runner;

	private final NameBatches batches;

	private final ValueTableCheck table;

	private final PrimaryKeyCheck keys;

	private final long fenceRetentionMillis;

	private long searchedIncarnation;

	DurableValueCopies(SqlRunner runner, NameBatches batches, ValueTableCheck table, PrimaryKeyCheck keys,
			NodeRules rules) {
		this.runner = runner;
		this.batches = batches;
		this.table = table;
		this.keys = keys;
		this.fenceRetentionMillis = rules.fenceRetentionMillis();
	}

	public ValueTableCheck table() {
		return this.table;
	}

	/**
	 * Makes both copies of one page of names equal, and removes the logged rows that have
	 * expired. The page has the names of both tables, so it ends no later than a page of
	 * {@link UnusedRowCleaner}.
	 * @param after where the page begins, empty for the first one
	 */
	public Purged reconcile(String after) throws SQLException {
		try (ResultSet row = this.runner.prepare(COMPARE, after, after).executeQuery()) {
			row.next();
			List<String> differing = names(row, 3);
			List<String> expired = names(row, 4);
			merge(MERGE, differing);
			if (!expired.isEmpty()) {
				this.runner.prepare(REMOVE, (Object) expired.toArray(String[]::new)).executeUpdate();
			}
			return new Purged((row.getInt(1) < LeaseStatements.PAGE) ? "" : row.getString(2),
					differing.size() + expired.size() > LeaseStatements.PAGE / 4);
		}
	}

	/**
	 * Restores the names whose values have a token above the start of an incarnation.
	 * That happens if the clock of an instance or of the former server was ahead. The
	 * next holder could otherwise get a lower token, and its saves would be ignored as
	 * outdated.
	 */
	void raiseTokens(long incarnation) throws SQLException {
		List<String> restored = List.of();
		while (this.table.isUsable() && this.searchedIncarnation != incarnation) {
			try (ResultSet row = this.runner.prepare(AHEAD, incarnation, incarnation).executeQuery()) {
				if (row.next()) {
					List<String> ahead = names(row, 1);
					// A row that somebody has damaged would be found for ever
					if (!ahead.isEmpty() && !ahead.equals(restored)) {
						restored = ahead;
						merge(MERGE.replace(" skip locked", ""), ahead);
						continue;
					}
					this.runner.prepare(RECORD_SEARCH, incarnation).executeUpdate();
				}
				this.searchedIncarnation = incarnation;
			}
		}
	}

	private void merge(String statement, List<String> names) throws SQLException {
		if (!names.isEmpty()) {
			this.keys.require();
			this.batches.add(names);
			this.runner.prepare(statement, this.fenceRetentionMillis, names.toArray(String[]::new)).executeUpdate();
		}
	}

	/** Reads an array of names, in the order in which all statements lock rows. */
	private static List<String> names(ResultSet row, int column) throws SQLException {
		Array names = row.getArray(column);
		return (names != null) ? Stream.of((String[]) names.getArray()).sorted().toList() : List.of();
	}

}
