package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;

/**
 * Finds out whether a connection can use the table of {@link DurableValueCopies}. Locks
 * and saved values also work without it.
 */
public final class ValueTableCheck {

	/**
	 * Asks the catalog, because a query of a missing table would leave an error in the
	 * server's log.
	 */
	private static final String CHECK = """
			select n.relnamespace::regnamespace::text, case
				when t.oid is null and exists (select 1 from pg_publication_tables p, pg_class u
					where u.oid = to_regclass('lock_usage') and p.tablename = u.relname
						and quote_ident(p.schemaname) = u.relnamespace::regnamespace::text) then 'MISSING_AND_PUBLISHED'
				when t.oid is null and pg_get_userbyid(n.relowner) <> current_user then 'MISSING_AND_MANAGED'
				when t.oid is null then 'MISSING'
				when t.relnamespace <> n.relnamespace then 'FOREIGN'
				when has_table_privilege(t.oid, 'select') and has_table_privilege(t.oid, 'insert')
					and has_table_privilege(t.oid, 'update') and has_table_privilege(t.oid, 'delete') then 'USABLE'
				else 'FORBIDDEN' end
			from pg_class n left join pg_class t on t.oid = to_regclass('lock_text')
			where n.oid = 'lock_name'::regclass
			""";

	private final SqlRunner runner;

	private final TableLockDetector lock;

	private String schema = "";

	private volatile State state = State.MISSING;

	ValueTableCheck(SqlRunner runner) {
		this.runner = runner;
		this.lock = new TableLockDetector(runner, "lock_text");
	}

	public TableLockDetector lock() {
		return this.lock;
	}

	/** Asks the database for the state of the table. */
	public State check() throws SQLException {
		State found;
		try (ResultSet row = this.runner.prepare(CHECK).executeQuery()) {
			row.next();
			this.schema = row.getString(1);
			found = State.valueOf(row.getString(2));
		}
		boolean isForeign = (found == State.USABLE || found == State.FORBIDDEN)
				&& !this.runner.foreignTables(List.of("text")).isEmpty();
		this.state = isForeign ? State.FOREIGN : found;
		return this.state;
	}

	/** Returns the result of the last check. Any thread may call this method. */
	public State state() {
		return this.state;
	}

	public boolean isUsable() {
		return this.state == State.USABLE;
	}

	/**
	 * Creates the table beside the others, which need not be in the first schema of the
	 * search path.
	 */
	public void create() throws SQLException {
		String qualified = this.schema + "." + this.runner.prefix.substring(this.runner.prefix.indexOf('.') + 1);
		Schema.run(this.runner.connection, Schema.valuesScript(Matcher.quoteReplacement(qualified)));
	}

	/** What a connection has found. */
	public enum State {

		/** The connection may read and write the table. */
		USABLE,

		/** There is no such table. */
		MISSING,

		/**
		 * There is no such table, and the others are published. A subscriber that lacks a
		 * published table stops replicating.
		 */
		MISSING_AND_PUBLISHED,

		/**
		 * There is no such table, and another role owns the others. That role's backups
		 * and migrations would fail on a table that belongs to this user.
		 */
		MISSING_AND_MANAGED,

		/** The user lacks a privilege. */
		FORBIDDEN,

		/** The table of that name has other columns, or is in another schema. */
		FOREIGN

	}

}
