package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceTables;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The application has a table of its own with the name of a table for locks. */
class ForeignTablesTests {

	/** Enough of our columns for each statement that deletes to find its row. */
	private static final String COLUMNS = " (id int, name varchar(20), namespace varchar(20), started_at bigint, "
			+ "expires_at bigint, kept_until bigint, raised_at timestamp)";

	private static final String ROW = " values (2, 'theirs', 'theirs', 1, 1, 1, '2001-01-01 00:00:00')";

	static List<String> tables() {
		return List.of("lock_name", "lock_session", "lock_node", "lock_usage", "lock_fence", "lock_instance");
	}

	@ParameterizedTest
	@MethodSource("tables")
	void onH2(String table) throws Exception {
		requireUntouched("jdbc:h2:mem:foreign_" + table + ";DB_CLOSE_DELAY=-1", table);
	}

	@Tag("slow")
	@ParameterizedTest
	@MethodSource("tables")
	void onPostgres(String table) throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			requireUntouched(database.url(), table);
		}
	}

	@Installed("mariadbd")
	@ParameterizedTest
	@MethodSource("tables")
	void onMariaDb(String table) throws Exception {
		requireUntouched(SharedDatabases.mariaDb(), table);
	}

	@Installed("mysqld")
	@ParameterizedTest
	@MethodSource("tables")
	void onMySql(String table) throws Exception {
		requireUntouched(SharedDatabases.mySql(), table);
	}

	@Test
	void tableLaterInTheSearchPathIsNotHidden() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			database.execute("create schema first; create table lock_text" + COLUMNS + "; insert into lock_text" + ROW);
			String url = database.url() + "&currentSchema=first,public";
			requireLocksWork(url);
			assertThat(Databases.query(url, "select name from lock_text")).containsExactly("theirs");
		}
	}

	@Test
	@Tag("slow")
	void userWhoMayNotReadTheCatalogGetsLocksAndTheSameCheck() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			requireLocksWork(database.url());
			database.execute("create role without_catalog; revoke select on pg_attribute from public; "
					+ "grant select, insert, update, delete on all tables in schema public to without_catalog");
			String url = database.url() + "&options=-c%20role=without_catalog";
			requireLocksWork(url);
			database.execute("alter table lock_usage rename column longest_lease to theirs");
			assertThat(Databases.problem(url).reason()).contains("lock_usage", "lock.jdbc.table-prefix");
		}
	}

	@Test
	void addedColumnAndNameInAnotherCaseDoNoHarm() throws Exception {
		String url = "jdbc:h2:mem:foreign_case;DB_CLOSE_DELAY=-1";
		Databases.execute(url, "create table \"lock_node\"" + COLUMNS);
		requireLocksWork(url);
		Databases.execute(url, "alter table lock_name add column audited int");
		requireLocksWork(url);
	}

	private static void requireUntouched(String url, String table) throws Exception {
		Databases.execute(url, "create table " + table + COLUMNS, "insert into " + table + ROW);
		if (table.equals("lock_fence") || table.equals("lock_instance")) {
			try (RecordedLog log = new RecordedLog(TableSetup.class.getName())) {
				requireLocksWork(url);
				assertThat(log.lines()).filteredOn((line) -> line.startsWith("WARN"))
					.singleElement()
					.asString()
					.contains(table, "lock.jdbc.table-prefix");
			}
			requireLocksWork(url);
		}
		else {
			assertThat(Databases.problem(url).reason()).contains(table, "lock.jdbc.table-prefix");
		}
		try (Connection connection = Databases.dataSource(url).getConnection()) {
			if (table.equals("lock_fence")) {
				requireFenceIsRefused(connection);
			}
			else if (!table.equals("lock_instance")) {
				assertThat(Schema.missingTables(connection, Dialect.of(connection), "lock_")).contains("lock_fence");
			}
		}
		assertThat(Databases.query(url, "select name from " + table)).containsExactly("theirs");
	}

	private static void requireFenceIsRefused(Connection connection) {
		Fence fence = new Fence("lock_");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> new FenceSweep(fence, null).step(connection));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> fence.createTable(connection))
			.withMessageContainingAll("lock_fence", "lock.jdbc.table-prefix");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> new FenceTables(fence, () -> null).open(connection, true, () -> 0)
				.enter(Fence.State.RUNNING, "theirs", 1, List.of()))
			.withMessageContainingAll("lock_fence", "lock.jdbc.table-prefix");
	}

	private static void requireLocksWork(String url) throws Exception {
		try (QuorumLockManager locks = Managers.connect(Databases.dataSource(url))) {
			locks.acquire(LeaseRequest.of("report")).close();
		}
	}

}
