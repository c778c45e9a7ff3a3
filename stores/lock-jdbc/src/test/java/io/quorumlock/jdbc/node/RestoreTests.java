package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.MissingKeysException;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * An instance runs while PostgreSQL is at one of the steps of a restore. The deep area
 * {@code operations} restores real dumps.
 */
@Tag("slow")
class RestoreTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final long LONG = TestTimeouts.LEASE_TIME.toMillis();

	private static final List<String> TABLES = Schema.TABLES.stream().map((table) -> "lock_" + table).toList();

	private static final String DROP = "drop table " + String.join(", ", TABLES);

	private final PostgresDatabase database = PostgresDatabase.create();

	private final RecordedLog log = new RecordedLog(RestoreDetector.class.getName());

	private final ManualTicker ticker = new ManualTicker();

	private final RecordedStatements statements = new RecordedStatements();

	private final DatabaseClient client = new DatabaseClient(this.statements.of(this.database.dataSource()),
			Managers.PATIENT, UnaryOperator.identity(), this.ticker);

	@BeforeEach
	void holdALock() {
		long token = Tokens.now();
		assertThat(this.client.connected()
			.answers(new Operation.QueryStatus(LONG), new Operation.Open(ANN, LONG, "ann", "replies"),
					new Operation.Acquire(ANN, 1, "job", token, 1, false),
					new Operation.SaveValue(ANN, 1, "job", "page", new SavedValue(token, 0, "17"), LONG)))
			.endsWith(new Answer.Granted(), new Answer.Ok());
	}

	@AfterEach
	void close() {
		this.client.close();
		this.log.close();
		this.database.close();
	}

	/** The connection was idle while the tables were dropped and created. */
	@ParameterizedTest
	@ValueSource(strings = { "status", "acquire", "cleanup", "registration" })
	void nothingIsWrittenIntoTablesWithoutKeys(String firstUse) {
		dropKeys(TABLES);
		this.database.execute("truncate lock_name, lock_session, lock_node, lock_usage, lock_instance");
		switch (firstUse) {
			case "acquire" -> this.client.run(new Operation.Acquire(ANN, 2, "other", Tokens.now(), 1, false));
			case "cleanup" -> this.client.node.ask((connection) -> connection.purge(""));
			case "registration" -> this.client.node.ask((connection) -> connection.meet(member(), "ab", nodeSet()));
			default -> this.client.run(new Operation.QueryStatus(LONG));
		}
		this.client.run(new Operation.QueryStatus(LONG));
		awaitProblem("lack their primary keys");
		awaitAttempts();
		assertThat(this.database.query("select 1 from lock_name union select 1 from lock_session union "
				+ "select 1 from lock_node union select 1 from lock_usage union select 1 from lock_instance"))
			.isEmpty();
		assertThat(this.log.lines()).as("a short restore needs no repair").isEmpty();
		TABLES.forEach(
				(table) -> this.database.execute("alter table " + table + " add primary key (" + keyOf(table) + ")"));
		assertQuarantine();
	}

	@Test
	void instanceWithAnotherStoreLeavesNoEntry() throws SQLException {
		dropKeys(List.of("lock_instance"));
		try (Connection connection = this.database.dataSource().getConnection()) {
			InstanceRows instances = new InstanceRows(connection, Dialect.POSTGRESQL, "lock_");
			assertThatExceptionOfType(MissingKeysException.class)
				.isThrownBy(() -> instances.registerElsewhere(member(), nodeSet()));
		}
	}

	@Test
	void loggedStatementsRepairDamagedTables() {
		dropKeys(TABLES);
		this.database.execute("alter table lock_text drop constraint lock_text_token_name_key");
		TABLES.forEach((table) -> this.database.execute("insert into " + table + " select * from " + table));
		this.database.execute("insert into lock_fence values ('a', 7), ('a', 9), ('a', 8)");
		this.client.run(new Operation.Acquire(ANN, 2, "other", Tokens.now(), 1, false));
		awaitProblem("lack their primary keys");
		awaitAttempts();
		this.ticker.advance(Duration.ofSeconds(5));
		Await.until("the repair is logged", () -> !this.log.lines().isEmpty());
		awaitAttempts();
		assertThat(this.log.lines()).hasSize(1);
		this.database.execute(this.log.lines().get(0).split("\n", 2)[1]);
		assertQuarantine();
		assertThat(this.database.query("select token from lock_fence")).containsExactly("9");
		assertThat(this.client.answers(new Operation.QueryValue("job", "page"))).asString().contains("17");
	}

	@Test
	void newInstanceStartsAndNamesTheRepairAtOnce() {
		dropKeys(List.of("lock_name"));
		try (DatabaseClient newcomer = new DatabaseClient(this.database.dataSource())) {
			newcomer.node.start().toCompletableFuture().join();
			assertThat(newcomer.node.problem().orElseThrow().script()).as("a script would stop the startup").isNull();
			assertThat(this.log.lines()).singleElement()
				.asString()
				.contains("alter table lock_name add primary key (name);")
				.doesNotContain("lock_session");
		}
	}

	@Test
	void locksWorkWithAUniqueIndexAndWithoutTheKeyOfTheFence() {
		dropKeys(List.of("lock_name", "lock_fence"));
		this.database.execute("create unique index on lock_name (name)");
		try (DatabaseClient newcomer = new DatabaseClient(this.database.dataSource()).connected()) {
			assertThat(newcomer.answers(new Operation.QueryOwner("free"))).hasOnlyElementsOfType(Answer.Free.class);
			assertThat(this.log.lines()).singleElement().asString().contains("lock_fence").doesNotContain("lock_name");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "psql", "pg_restore" })
	void droppedTablesAreLeftToARestoreForAMinute(String program) throws SQLException {
		try (Connection restore = Databases.dataSource(this.database.url() + "&ApplicationName=" + program)
			.getConnection(); Statement statement = restore.createStatement()) {
			CompletableFuture<SQLException> work = CompletableFuture.supplyAsync(
					() -> catchThrowableOfType(SQLException.class, () -> statement.execute("select pg_sleep(3600)")),
					(task) -> new Thread(task).start());
			Await.until("the restore is at work", () -> !this.database
				.query("select 1 from pg_stat_activity where wait_event = 'PgSleep' and datname = current_database()")
				.isEmpty());
			assertTablesAreCreatedAfter(DROP, Duration.ofMinutes(1));
			statement.cancel();
			work.join();
		}
	}

	@Test
	void singleDroppedTableIsLeftToARestoreForAMoment() {
		assertTablesAreCreatedAfter("drop table lock_name", Duration.ofSeconds(2));
	}

	@Test
	void idleConsoleIsNoRestore() throws SQLException {
		try (Connection console = Databases.dataSource(this.database.url() + "&ApplicationName=psql").getConnection()) {
			this.database.execute(DROP);
			assertQuarantine();
			assertThat(console.isClosed()).isFalse();
		}
	}

	@Test
	void transactionIsToldHowToRepairTheFence() throws SQLException {
		dropKeys(List.of("lock_fence"));
		this.database.execute("insert into lock_fence values ('shop/a', 7), ('shop/a', 9)");
		Fence fence = new Fence("lock_");
		try (Connection connection = this.database.dataSource().getConnection()) {
			connection.setAutoCommit(false);
			String message = catchThrowable(() -> fence.enter(connection, Fence.State.NEW, "shop/a", 8, 0))
				.getMessage();
			connection.rollback();
			this.database.execute(message.split("\n", 2)[1]);
			assertThat(fence.enter(connection, Fence.State.NEW, "shop/a", 8, 0)).isEqualTo(Fence.Outcome.REFUSED);
		}
	}

	@Test
	void newSchemaIsLeftToARestoreForTenSeconds() {
		assertTablesAreCreatedAfter("drop schema public cascade; create schema public", Duration.ofSeconds(10));
	}

	@Test
	void newSchemaGetsItsTablesAtOnceWithoutARestartGuard() {
		try (PostgresDatabase other = PostgresDatabase.create();
				DatabaseClient unguarded = new DatabaseClient(other.dataSource(), Managers.PATIENT,
						UnaryOperator.identity(), this.ticker)) {
			unguarded.connected().answers(new Operation.QueryStatus(0));
			other.execute("drop schema public cascade; create schema public");
			Await.until("the node answers", () -> unguarded.run(new Operation.QueryStatus(0)),
					BatchResult.Answered.class::isInstance);
		}
	}

	/** The clock stands still, so the node must not wait at all. */
	@Test
	void tablesThatATestHasDroppedAreCreatedAtOnce() {
		this.database.execute(DROP);
		assertQuarantine();
	}

	@Test
	@SuppressWarnings("try")
	void valuesThatAreDroppedInAConsoleCostNoLock() throws SQLException {
		try (Connection ignored = Databases.dataSource(this.database.url() + "&ApplicationName=psql").getConnection()) {
			this.database.execute("drop table lock_text");
			Await.until("values can be read", () -> this.client.run(new Operation.QueryValue("job", "page")),
					BatchResult.Answered.class::isInstance);
			assertThat(this.client.answers(new Operation.Renew(ANN, LONG))).containsExactly(new Answer.Ok());
		}
	}

	private void assertTablesAreCreatedAfter(String drop, Duration wait) {
		this.database.execute(drop);
		this.client.run(new Operation.QueryStatus(LONG));
		awaitProblem("have been dropped");
		this.ticker.advance(wait.minusMillis(1));
		awaitAttempts();
		assertThat(this.database.query("select to_regclass('lock_name')")).containsOnlyNulls();
		this.ticker.advance(Duration.ofMillis(1));
		assertQuarantine();
	}

	private void dropKeys(List<String> tables) {
		tables
			.forEach((table) -> this.database.execute("alter table " + table + " drop constraint " + table + "_pkey"));
	}

	private static String keyOf(String table) {
		return switch (table) {
			case "lock_session", "lock_node", "lock_usage" -> "id";
			case "lock_instance" -> "namespace, instance";
			default -> "name";
		};
	}

	private void awaitProblem(String words) {
		Await.until("the node has refused the tables",
				() -> this.client.node.problem().map(NodeProblem::reason).orElse(""),
				(reason) -> reason.contains(words));
	}

	/** Waits until one attempt to connect has begun and ended. */
	private void awaitAttempts() {
		this.statements.clear();
		Await.until("the node has tried again",
				() -> this.statements.executed().stream().filter((each) -> each.contains("pg_index")).count() >= 2);
	}

	private void assertQuarantine() {
		Await.until("the node answers", () -> this.client.run(new Operation.QueryStatus(LONG)),
				BatchResult.Answered.class::isInstance);
		SessionId bob = new SessionId("bob");
		assertThat(this.client.answers(new Operation.Open(bob, LONG, "bob", "replies"),
				new Operation.Acquire(bob, 1, "job", Tokens.now(), 1, false)))
			.last()
			.isInstanceOf(Answer.Quarantined.class);
	}

	private static RegisteredLockManager member() {
		return new RegisteredLockManager("shop", "other/0a", TestTimeouts.LEASE_TIME);
	}

	private static PeerNodeSet nodeSet() {
		return PeerNodeSet.read("other/0a", "1 1 cd@redis");
	}

}
