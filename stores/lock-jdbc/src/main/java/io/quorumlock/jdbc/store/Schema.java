package io.quorumlock.jdbc.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The scripts that create the tables. They are in the jar, for Flyway and Liquibase too.
 */
public final class Schema {

	/**
	 * The names of all tables, without their prefix. Only PostgreSQL has the last one.
	 */
	public static final List<String> TABLES = List.of("name", "session", "node", "usage", "fence", "instance", "text");

	/**
	 * The name of the file in the jar that creates the table of
	 * {@link DurableValueCopies}.
	 */
	public static final String VALUES_FILE = "schema-0.5-postgresql.sql";

	/** The warning after a dropped fence table, with a placeholder for its name. */
	public static final String FENCE_CREATED_AGAIN = "The fence table {} has been dropped, and the library has created "
			+ "it again. Its tokens are lost, so a former holder of a lock can commit until the present holder begins "
			+ "its next transaction. Find out what has dropped the table, and exclude the table from that migration "
			+ "or cleanup";

	/** The SQL states for a table that does not exist. */
	private static final Set<String> MISSING = Set.of("42P01", "42S02", "42S03", "42S04");

	/**
	 * The SQL states for an object that another connection has created at the same
	 * moment.
	 */
	private static final Set<String> CREATED_BY_OTHERS = Set.of("23505", "42P07", "42710", "XX000", "42S01");

	/** What version 0.3 has added to the tables. */
	private static final String LATEST = "schema-0.3";

	private static final Pattern TABLE = Pattern.compile("\\block_");

	private static final Pattern TABLE_NAME = Pattern.compile("\\block_(\\w+)");

	private static final int MAX_TRIES = 10;

	private Schema() {
	}

	public static String script(Dialect dialect, String prefix) {
		return scriptWithout(List.of(), dialect, prefix);
	}

	/** Returns the part of the script that is in {@link #VALUES_FILE}. */
	public static String valuesScript(String prefix) {
		return read("schema-0.5", Dialect.POSTGRESQL, prefix);
	}

	/** Returns the names of the tables of a database, without their prefix. */
	public static List<String> tables(Dialect dialect) {
		return (dialect == Dialect.POSTGRESQL) ? TABLES : TABLES.subList(0, TABLES.size() - 1);
	}

	/**
	 * The part of the script that tables of an earlier version lack. Locks work without
	 * it.
	 */
	public static String upgradeScript(Dialect dialect, String prefix) {
		return read(LATEST, dialect, prefix);
	}

	/** The name of the file with that part, in the jar. */
	public static String upgradeFile(Dialect dialect) {
		return LATEST + "-" + dialect.suffix() + ".sql";
	}

	/**
	 * The part of the script that creates the fence table, which any database may have.
	 */
	public static String fenceScript(Dialect dialect, String prefix) {
		return read("fence", dialect, prefix);
	}

	/** Returns the script for the fence table of a product that has no dialect. */
	public static String fenceScript(String vendor, String prefix) {
		return read("fence-" + vendor, prefix);
	}

	/** Returns the path in the jar of the script that creates all missing tables. */
	public static String completeFile(Dialect dialect) {
		return "io/quorumlock/jdbc/tables-" + dialect.suffix() + ".sql";
	}

	/**
	 * Returns the statements of the {@linkplain #completeFile complete script} for some
	 * tables, without its comments. They leave a table alone that exists already.
	 * @param tables the names of the tables, without their prefix
	 */
	public static String statements(Dialect dialect, String prefix, List<String> tables) {
		StringBuilder statements = new StringBuilder();
		for (String each : read("tables", dialect, "lock_").replaceAll("(?m)^--.*", "").split(";", -1)) {
			Matcher table = TABLE_NAME.matcher(each);
			if (table.find() && tables.contains(table.group(1))) {
				statements.append(withPrefix(prefix, each.strip())).append(";\n\n");
			}
		}
		return statements.toString();
	}

	/**
	 * Returns the statements that let a user work with some tables.
	 * @param tables the names of the tables, without their prefix
	 * @param user the name of the user. On MySQL and MariaDB, it is the account in the
	 * form {@code user@host}
	 */
	public static String grants(Dialect dialect, String prefix, List<String> tables, String user) {
		// The name of a user may contain an at sign, but a host cannot
		int at = dialect.isMySqlOrMariaDb() ? user.lastIndexOf('@') : -1;
		String grantee = (at < 0) ? quote(dialect, user)
				: quote(dialect, user.substring(0, at)) + "@" + quote(dialect, user.substring(at + 1));
		return tables.stream()
			.map((table) -> "grant select, insert, update, delete on " + prefix + table + " to " + grantee + ";\n")
			.collect(Collectors.joining());
	}

	private static String quote(Dialect dialect, String name) {
		String mark = dialect.isMySqlOrMariaDb() ? "`" : "\"";
		return mark + name.replace(mark, mark + mark) + mark;
	}

	private static String read(String name, Dialect dialect, String prefix) {
		return read(name + "-" + dialect.suffix(), prefix);
	}

	private static String read(String file, String prefix) {
		try (InputStream script = Objects
			.requireNonNull(Schema.class.getResourceAsStream("/io/quorumlock/jdbc/" + file + ".sql"))) {
			// Replicas cannot follow tables in memory, and some servers have none
			return withPrefix(prefix, new String(script.readAllBytes(), StandardCharsets.UTF_8)
				.replace("engine = MEMORY", "engine = InnoDB"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Puts the prefix of a user's tables in place of {@code lock_}. */
	public static String withPrefix(String prefix, String sql) {
		return TABLE.matcher(sql).replaceAll(prefix);
	}

	/** Returns the names of the tables that do not exist, with their prefix. */
	public static List<String> missingTables(Connection connection, Dialect dialect, String prefix)
			throws SQLException {
		return missingTables(connection, dialect, prefix, tables(dialect));
	}

	/**
	 * Returns those of some tables that do not exist. Simply querying a missing table
	 * would leave an error in the server's log.
	 * @param suffixes the names of the tables, without their prefix
	 */
	public static List<String> missingTables(Connection connection, Dialect dialect, String prefix,
			List<String> suffixes) throws SQLException {
		String query = suffixes.stream()
			.map((suffix) -> exists(dialect, prefix + suffix))
			.collect(Collectors.joining(", ", "select ", ""));
		List<String> missing = new ArrayList<>();
		try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
			row.next();
			for (int i = 0; i < suffixes.size(); i++) {
				if (!row.getBoolean(i + 1)) {
					missing.add(prefix + suffixes.get(i));
				}
			}
		}
		return missing;
	}

	private static String exists(Dialect dialect, String table) {
		if (dialect == Dialect.POSTGRESQL) {
			return "to_regclass('" + table + "') is not null";
		}
		int dot = table.indexOf('.');
		String schema = (dot < 0) ? "schema()" : "'" + table.substring(0, dot) + "'";
		// MySQL and MariaDB compare the name of a schema as their settings require. With
		// DATABASE_TO_UPPER=FALSE, H2 finds its catalog only by names in upper case
		return "exists (select 1 from INFORMATION_SCHEMA.TABLES where lower(TABLE_NAME) = lower('"
				+ table.substring(dot + 1) + "') and " + ((dialect == Dialect.H2)
						? "lower(TABLE_SCHEMA) = lower(" + schema + "))" : "table_schema = " + schema + ")");
	}

	/**
	 * Returns the script without the parts for some tables.
	 * @param foreign any of {@code fence}, {@code instance} and {@code text}
	 */
	public static String scriptWithout(List<String> foreign, Dialect dialect, String prefix) {
		return read("schema", dialect, prefix) + (foreign.contains("fence") ? "" : "\n" + fenceScript(dialect, prefix))
				+ (foreign.contains("instance") ? "" : "\n" + upgradeScript(dialect, prefix))
				+ ((dialect != Dialect.POSTGRESQL || foreign.contains("text")) ? "" : "\n" + valuesScript(prefix));
	}

	public static void run(Connection connection, String script) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			for (String each : script.replaceAll("(?m)^--.*", "").split(";", -1)) {
				if (!each.isBlank()) {
					create(statement, each);
				}
			}
		}
	}

	/** Whether a statement failed because there is no table. */
	public static boolean isMissing(SQLException failure) {
		return MISSING.contains(String.valueOf(failure.getSQLState()));
	}

	/**
	 * Runs one statement of a script, and repeats it after a race. If two instances
	 * create a table at the same moment, one of them may fail despite
	 * {@code if not exists}.
	 */
	private static void create(Statement statement, String sql) throws SQLException {
		for (int tries = 1;; tries++) {
			try {
				statement.execute(sql);
				return;
			}
			catch (SQLException ex) {
				if (tries == MAX_TRIES || !CREATED_BY_OTHERS.contains(String.valueOf(ex.getSQLState()))) {
					throw ex;
				}
			}
		}
	}

}
