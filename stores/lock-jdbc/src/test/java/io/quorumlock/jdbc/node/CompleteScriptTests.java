package io.quorumlock.jdbc.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The complete script of a database gives the same tables and rows as the scripts of the
 * releases, and as the library when it creates its tables.
 */
class CompleteScriptTests {

	private static final List<String> POSTGRES_CATALOG = List.of("""
			select relname, relkind, relpersistence, reloptions, relreplident from pg_class
			where relnamespace = 'public'::regnamespace order by 1""", """
			select table_name, column_name, udt_name, character_maximum_length, collation_name, is_nullable,
				column_default
			from information_schema.columns where table_schema = 'public' order by table_name, ordinal_position""", """
			select conname, pg_get_constraintdef(oid) from pg_constraint
			where connamespace = 'public'::regnamespace order by 1""",
			"select indexdef from pg_indexes where schemaname = 'public' order by 1");

	@Test
	void onH2() throws Exception {
		requireSameTables(Dialect.H2,
				Stream.of("complete", "released", "created")
					.map((name) -> "jdbc:h2:mem:script_" + name + ";DB_CLOSE_DELAY=-1")
					.toList());
	}

	@Test
	void onPostgres() throws Exception {
		try (PostgresDatabase complete = PostgresDatabase.create();
				PostgresDatabase released = PostgresDatabase.create();
				PostgresDatabase created = PostgresDatabase.create()) {
			requireSameTables(Dialect.POSTGRESQL, List.of(complete.url(), released.url(), created.url()));
		}
	}

	@Test
	@Tag("gate")
	@Installed("mariadbd")
	void onMariaDb() throws Exception {
		requireSameTables(Dialect.MARIADB, Stream.generate(SharedDatabases::mariaDb).limit(3).toList());
	}

	@Test
	@Tag("gate")
	@Installed("mysqld")
	void onMySql() throws Exception {
		requireSameTables(Dialect.MYSQL, Stream.generate(SharedDatabases::mySql).limit(3).toList());
	}

	private static void requireSameTables(Dialect dialect, List<String> emptyDatabases) throws Exception {
		String completeScript = scripts(dialect, "tables");
		String releasedScripts = scripts(dialect, "schema", "fence", "schema-0.3")
				+ ((dialect == Dialect.POSTGRESQL) ? scripts(dialect, "schema-0.5") : "");
		List<String> complete = describe(dialect, emptyDatabases.get(0), completeScript);
		assertThat(complete).anyMatch((line) -> line.startsWith(" | tables | 1 | "));
		assertThat(describe(dialect, emptyDatabases.get(1), releasedScripts)).isEqualTo(complete);
		assertThat(describe(dialect, emptyDatabases.get(2), Schema.script(dialect, "lock_"))).isEqualTo(complete);
		// An application can adopt the script although it has the tables already
		assertThat(describe(dialect, emptyDatabases.get(1), completeScript)).isEqualTo(complete);
	}

	private static String scripts(Dialect dialect, String... names) throws IOException {
		String suffix = (dialect == Dialect.MARIADB) ? "mysql" : dialect.name().toLowerCase(Locale.ROOT);
		StringBuilder all = new StringBuilder();
		for (String name : names) {
			try (InputStream script = Schema.class
				.getResourceAsStream("/io/quorumlock/jdbc/" + name + "-" + suffix + ".sql")) {
				all.append(new String(script.readAllBytes(), StandardCharsets.UTF_8));
			}
		}
		return all.toString();
	}

	/** Runs a script, and returns the definitions and the rows of all tables. */
	private static List<String> describe(Dialect dialect, String url, String script) throws SQLException {
		List<String> tables = Schema.tables(dialect).stream().map((table) -> "lock_" + table).toList();
		List<String> queries = new ArrayList<>(switch (dialect) {
			case POSTGRESQL -> POSTGRES_CATALOG;
			case H2 -> List.of("script nodata nopasswords nosettings");
			default ->
				Stream.concat(Stream.of("show tables"), tables.stream().map((table) -> "show create table " + table))
					.toList();
		});
		tables.forEach((table) -> queries.add("select * from " + table));
		List<String> lines = new ArrayList<>();
		try (Connection connection = Databases.dataSource(url).getConnection();
				Statement statement = connection.createStatement()) {
			Schema.run(connection, script);
			for (String query : queries) {
				try (ResultSet rows = statement.executeQuery(query)) {
					while (rows.next()) {
						lines.add(line(rows));
					}
				}
			}
		}
		return lines;
	}

	private static String line(ResultSet row) throws SQLException {
		List<String> values = new ArrayList<>();
		for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
			values.add(row.getString(column));
		}
		return String.join(" | ", values);
	}

}
