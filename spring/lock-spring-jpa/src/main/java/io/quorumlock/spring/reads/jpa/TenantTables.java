package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the tables of PostgreSQL whose rows can depend on the settings of a transaction.
 * It asks the catalog once for each table, and again only on request. A table that has
 * depended on them once stays suspect, because the answer can depend on the role.
 * Thread-safe.
 */
final class TenantTables {

	private static final Logger logger = Loggers.get(TenantTables.class);

	/** The last column has the text of a view, or of the policies and their functions. */
	private static final String CATALOG = """
			select (select count(*) from (select 1 from pg_class
			        where relname = ? and relkind in ('r', 'p', 'v', 'm', 'f') and relpersistence <> 't'
			        and relnamespace::regnamespace::text not in ('pg_catalog', 'information_schema')
			        limit 2) namesakes) > case when t.oid is null then 0 else 1 end,
			    case when relkind = 'v' then pg_get_viewdef(t.oid) ~* 'current_(setting|user)'
			        else relrowsecurity and row_security_active(t.oid) end,
			    case when relkind = 'v' then pg_get_viewdef(t.oid) else (
			        select string_agg(concat(pg_get_expr(polqual, polrelid), prosrc), ' ') from pg_policy p
			        left join pg_depend d on d.classid = p.tableoid and d.objid = p.oid
			        left join pg_proc f on f.tableoid = d.refclassid and f.oid = d.refobjid
			        where polrelid = t.oid) end
			from (select to_regclass(?::text) as found) name left join pg_class t on t.oid = found""";

	private static final String FIRST_SCHEMA = """
			select nspname from unnest(?::text[]) with ordinality path (name, rank)
			join pg_namespace n on nspname = name join pg_class on relnamespace = n.oid and relname = ?
			order by rank limit 1""";

	/** Each statement that writes to a table or a view keeps this lock on it. */
	private static final String WRITTEN = """
			select 1 from pg_locks join pg_class t on t.oid = relation
			where pid = pg_backend_pid() and mode = 'RowExclusiveLock' and relname = any(?::text[])""";

	private static final Pattern SETTING = Pattern.compile("(?i)current_setting\\s*\\(\\s*'([^']+)'");

	/** A name with an optional schema before it, as opposed to a subselect. */
	private static final Pattern NAME = Pattern.compile("(.+\\.)?(?:\"([^\"]+)\"|([^\\s\".()]+))");

	private final Map<String, Table> answers = new ConcurrentHashMap<>();

	/**
	 * Returns whether the search path decides which table a name stands for, if any.
	 */
	boolean dependOnSchema(SessionImplementor session, String[] tables) {
		for (String table : tables) {
			if (describe(session, table).dependsOnSchema()) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Returns whether row-level security, or a view that reads a setting, can hide rows.
	 */
	boolean hideRows(SessionImplementor session, String[] tables) {
		return Stream.of(tables).anyMatch((table) -> describe(session, table).hidesRows());
	}

	/** Returns whether the running transaction may have written to any of the tables. */
	boolean wereWritten(SessionImplementor session, List<String> tables) {
		Object[] names = tables.stream()
			.filter((each) -> describe(session, each).known())
			.map(TenantTables::plainName)
			.toArray();
		return names.length > 0 && session.doReturningWork((connection) -> {
			try (PreparedStatement statement = connection.prepareStatement(WRITTEN)) {
				statement.setArray(1, connection.createArrayOf("text", names));
				try (ResultSet row = statement.executeQuery()) {
					return row.next();
				}
			}
			catch (SQLException ex) {
				logger.debug("Could not ask for the locks of a transaction, which has probably failed", ex);
				return true;
			}
		});
	}

	/** Asks again, because a migration may have added a policy or a schema. */
	void askAgain(SessionImplementor session, String[] tables) {
		for (String table : tables) {
			this.answers.merge(table, ask(session, table), Table::or);
		}
	}

	Table describe(SessionImplementor session, String table) {
		Table known = this.answers.get(table);
		return (known != null) ? known : this.answers.merge(table, ask(session, table), Table::or);
	}

	static boolean isUnqualified(String table) {
		Matcher name = NAME.matcher(table);
		return name.matches() && name.group(1) == null;
	}

	/** Returns the name as the catalog has it, or {@code null} for a subselect. */
	private static @Nullable String plainName(String table) {
		Matcher name = NAME.matcher(table);
		if (!name.matches()) {
			return null;
		}
		return (name.group(2) != null) ? name.group(2) : name.group(3).toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns the schema in which a search path finds a table, or an empty string.
	 * @param path the text of {@code current_schemas}
	 */
	static String schemaOf(Connection connection, String path, String table) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(FIRST_SCHEMA)) {
			statement.setString(1, path);
			statement.setString(2, plainName(table));
			try (ResultSet row = statement.executeQuery()) {
				return row.next() ? row.getString(1) : "";
			}
		}
	}

	private static Table ask(SessionImplementor session, String table) {
		if (!(session.getJdbcServices().getDialect() instanceof PostgreSQLDialect) || plainName(table) == null) {
			return Table.UNKNOWN;
		}
		// With Hibernate's own multi-tenancy, a session never leaves its schema
		boolean mayMove = isUnqualified(table)
				&& !session.getFactory().getSessionFactoryOptions().isMultiTenancyEnabled();
		return session.doReturningWork((connection) -> {
			Attempt attempt = Attempt.begin(connection);
			try (PreparedStatement statement = connection.prepareStatement(CATALOG)) {
				statement.setString(1, plainName(table));
				statement.setString(2, table);
				try (ResultSet row = statement.executeQuery()) {
					row.next();
					Set<String> settings = SETTING.matcher(Objects.toString(row.getString(3), ""))
						.results()
						.map((each) -> each.group(1))
						.collect(Collectors.toSet());
					return new Table(true, mayMove && row.getBoolean(1), row.getBoolean(2), settings);
				}
			}
			catch (SQLException ex) {
				logger.debug("Could not ask the catalog for the table {}", table, ex);
				attempt.undo();
				return Table.UNKNOWN;
			}
			finally {
				attempt.end();
			}
		});
	}

	/**
	 * What the catalog says about a table.
	 *
	 * @param known {@code false} if the catalog is not that of a recent PostgreSQL
	 * @param settings the names of the settings that decide which rows it shows
	 */
	record Table(boolean known, boolean dependsOnSchema, boolean hidesRows, Set<String> settings) {

		static final Table UNKNOWN = new Table(false, false, false, Set.of());

		Table or(Table later) {
			return later.known ? new Table(true, this.dependsOnSchema || later.dependsOnSchema,
					this.hidesRows || later.hidesRows, later.settings.isEmpty() ? this.settings : later.settings)
					: this;
		}

	}

}
