package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds the tables that lack their primary keys. A dump of PostgreSQL creates the tables,
 * loads their rows, and adds the keys last. If an instance wrote in between, a table
 * would have the same key twice, and would never get its primary key. The dumps of MySQL
 * and MariaDB create each table with its key.
 */
public final class PrimaryKeyCheck {

	/** The table of the application's transactions. Locks work without its key. */
	public static final String FENCE = "fence";

	private static final Key FENCE_KEY = new Key(FENCE, "name", "token");

	private static final List<Key> KEYS = List.of(new Key("name", "name", "fence"),
			new Key("session", "id", "expires_at"), new Key("node", "id", "started_at"),
			new Key("usage", "id", "longest_lease"), FENCE_KEY,
			new Key("instance", "namespace, instance", "expires_at"), new Key("text", "name", "token"));

	/**
	 * A unique index on the same columns is as good as the primary key. Tables that lack
	 * our columns are left to {@link ForeignTableFinder}.
	 */
	private static final String WITHOUT_KEY = """
			select t.suffix from (values TABLES) t(suffix, id, columns), pg_class c
			where c.oid = t.id and c.relkind in ('r', 'p')
				and not exists (select 1 from pg_index i where i.indrelid = c.oid and i.indisunique and i.indisvalid
					and (i.indisprimary or t.columns @> array(select a.attname::text from pg_attribute a
						where a.attrelid = c.oid and a.attnum = any(i.indkey))))
			""".replace("TABLES",
			KEYS.stream()
				.map((key) -> "('%1$s', to_regclass('lock_%1$s'), '{%2$s}'::text[])".formatted(key.table, key.columns))
				.collect(Collectors.joining(", ")));

	private final SqlRunner runner;

	PrimaryKeyCheck(SqlRunner runner) {
		this.runner = runner;
	}

	/** Returns our tables that exist but lack their keys, without their prefix. */
	public List<String> missing() throws SQLException {
		List<String> tables = new ArrayList<>();
		if (this.runner.dialect != Dialect.POSTGRESQL) {
			return tables;
		}
		try {
			tables.addAll(this.runner.prepare(WITHOUT_KEY).strings());
		}
		catch (SQLException ex) {
			// Locks also work for a user who may not read the catalog
			if (!ServerIdentity.isRefusal(ex)) {
				throw ex;
			}
		}
		if (!tables.isEmpty()) {
			tables.removeAll(this.runner.foreignTables(tables));
		}
		return tables;
	}

	/**
	 * Makes sure that the tables for locks may be written. Call this method before adding
	 * rows to tables that may have been replaced.
	 * @throws MissingKeysException if a table other than the fence table lacks its key
	 */
	public void require() throws SQLException {
		requireNoneIn(missing());
	}

	/** Does what {@link #require()} does, with the result of {@link #missing()}. */
	public static void requireNoneIn(List<String> missing) throws MissingKeysException {
		if (!missing.stream().allMatch(FENCE::equals)) {
			throw new MissingKeysException();
		}
	}

	/**
	 * Returns the statements that give tables their keys. Of two rows with the same key,
	 * they keep the one with the higher token or the later time. The removed rows may
	 * have been grants, so they also end the incarnation, which begins a quarantine.
	 */
	public String repair(List<String> tables) {
		String statements = KEYS.stream()
			.filter((key) -> tables.contains(key.table))
			.map((key) -> key.repair("lock_" + key.table))
			.collect(Collectors.joining("\n"));
		boolean losesGrants = tables.contains("name") || tables.contains("session") || tables.contains("node");
		return Schema.withPrefix(this.runner.prefix,
				"begin;\n" + statements + (losesGrants ? "\ndelete from lock_node;" : "") + "\ncommit;");
	}

	/**
	 * Explains a failure of a statement on a fence table, if that table lacks its key.
	 */
	public static SQLException explainForFence(String table, SQLException failure) {
		if (!MissingKeysException.STATE.equals(failure.getSQLState())) {
			return failure;
		}
		return new SQLException("The fence table " + table + " lacks its primary key. If a dump is being restored, "
				+ "repeat the call when the restore has ended. Otherwise, run these statements as the owner of the "
				+ "table:\n" + FENCE_KEY.repair(table), failure.getSQLState(), failure);
	}

	/**
	 * The primary key of a table.
	 *
	 * @param rank the column whose highest value decides which of two equal rows stays
	 */
	private record Key(String table, String columns, String rank) {

		String repair(String name) {
			return """
					delete from %1$s a using %1$s b where (a.%2$s) = (b.%3$s) and (a.%4$s, a.ctid) < (b.%4$s, b.ctid);
					alter table %1$s add primary key (%5$s);""".formatted(name, this.columns.replace(", ", ", a."),
					this.columns.replace(", ", ", b."), this.rank, this.columns);
		}

	}

}
