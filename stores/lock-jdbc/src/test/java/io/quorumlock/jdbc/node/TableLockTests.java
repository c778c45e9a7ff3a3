package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.LockedRowTracker;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.set.BlockedRegistryException;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An operator locks a whole table while an instance holds a lock. */
@Tag("gate")
class TableLockTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final long LONG = TestTimeouts.LEASE_TIME.toMillis();

	private static final RegisteredLockManager SELF = new RegisteredLockManager("shop", "ann/0a",
			TestTimeouts.LEASE_TIME);

	private static final PeerNodeSet OWN = PeerNodeSet.read("ann/0a", "1 1 ab@datasource");

	private final RecordedStatements statements = new RecordedStatements();

	private final ManualTicker ticker = new ManualTicker();

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final long token = Tokens.now();

	private PostgresDatabase postgres;

	private DataSource dataSource;

	private DatabaseClient client;

	private Connection operator;

	private int leases = 1;

	@AfterEach
	void close() throws Exception {
		Collections.reverse(this.opened);
		for (AutoCloseable each : this.opened) {
			each.close();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock table lock_instance", "lock table lock_instance in share mode",
			"select * from lock_instance for update" })
	void lockedInstancesCostNoLockOnPostgres(String obstacle) throws SQLException {
		start(postgres().dataSource());
		lockedInstancesCostNoLock(obstacle);
	}

	@Test
	@Installed("pgbouncer")
	@Tag("slow")
	void lockedInstancesCostNoLockBehindAPooler() throws SQLException {
		start(PgBouncerTests.withTables(postgres(), open(InstalledServer.pgBouncer(this.postgres))));
		this.statements.loseCancelRequests();
		reconnect();
		lockedInstancesCostNoLock("lock table lock_instance");
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock tables lock_instance write", "lock tables lock_instance read" })
	@Installed("mariadbd")
	@Tag("slow")
	void lockedInstancesCostNoLockOnMariaDb(String obstacle) throws SQLException {
		String url = SharedDatabases.mariaDb();
		Databases.execute(url, "select 1");
		// With this option, the driver itself would wait for the table lock
		start(Databases.dataSource(url.replace("&createDatabaseIfNotExist=true", "")));
		lockedInstancesCostNoLock(obstacle);
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock tables lock_instance write", "lock tables lock_instance read" })
	@Installed("mysqld")
	@Tag("slow")
	void lockedInstancesCostNoLockOnMySql(String obstacle) throws SQLException {
		start(Databases.dataSource(SharedDatabases.mySql()));
		lockedInstancesCostNoLock(obstacle);
	}

	private void lockedInstancesCostNoLock(String obstacle) throws SQLException {
		register();
		long connection = connectionNumber();
		operate(obstacle);
		this.statements.clear();
		for (int i = 0; i < 3; i++) {
			assertThatThrownBy(this::register).hasCauseInstanceOf(BlockedRegistryException.class);
			assertLocksWork();
			this.ticker.advance(Duration.ofSeconds(3));
		}
		assertThat(this.statements.executed()).filteredOn((each) -> each.contains("set format"))
			.as("only the first registration waits")
			.hasSizeLessThan(2);
		assertThat(connectionNumber()).isEqualTo(connection);
		reconnect();
		assertLocksWork();
		// Closing the connection would return before the server has freed the table
		operate(obstacle.startsWith("lock tables") ? "unlock tables" : "rollback");
		this.ticker.advance(Duration.ofSeconds(10));
		assertThat(register().others()).hasSizeGreaterThanOrEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock_fence", "lock_usage", "lock_text" })
	void otherTablesPreventNoReconnect(String table) throws SQLException {
		start(postgres().dataSource());
		operate("lock table " + table);
		reconnect();
		assertLocksWork();
	}

	@Test
	void newInstanceWaitsUntilItHasSeenTheOthers() throws SQLException {
		start(postgres().dataSource());
		operate("lock table lock_instance");
		DatabaseClient newcomer = client();
		newcomer.node.start();
		assertThat(problemOf(newcomer)).returns(null, NodeProblem::script)
			.extracting(NodeProblem::reason)
			.asString()
			.contains("the table lock_instance or a row in it is locked", "VACUUM FULL");
		this.operator.close();
		Await.until("the new instance is connected", newcomer.node::connected);
	}

	/**
	 * After a restore, the locked table may name instances that this one has not seen.
	 */
	@Test
	void reconnectToOtherDataWaitsLikeANewInstance() throws SQLException {
		start(postgres().dataSource());
		this.postgres.execute("update lock_node set id = id");
		operate("lock table lock_instance");
		abortConnection();
		this.client.on((node) -> node.submit(List.of(new Operation.QueryOwner("a")), (ignored) -> {
		}));
		assertThat(problemOf(this.client).reason()).contains("the table lock_instance");
	}

	@Test
	void laterFormatThatWasHiddenByTheLockIsNoticed() throws SQLException {
		start(postgres().dataSource());
		register();
		operate("lock table lock_instance");
		operate("insert into lock_instance values ('shop', 'later', '2', " + Long.MAX_VALUE + ")");
		reconnect();
		this.operator.commit();
		this.ticker.advance(Duration.ofSeconds(10));
		Await.until("the instance has given up", () -> this.client.node.problem().map(NodeProblem::reason).orElse(""),
				(reason) -> reason.contains("in format 2"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock table lock_text", "lock table lock_text in share mode",
			"select * from lock_text for update" })
	void lockedValuesHoldUpNoLock(String obstacle) throws SQLException {
		start(postgres().dataSource());
		assertThat(this.client.answers(save(0))).containsExactly(new Answer.Ok());
		operate(obstacle);
		this.statements.clear();
		boolean blocksReads = obstacle.equals("lock table lock_text");
		for (int i = 1; i < 4; i++) {
			List<Answer> answers = this.client.answers(save(i), new Operation.QueryValue("held", "page"),
					acquire("free" + i), new Operation.Renew(ANN, LONG));
			assertThat(answers.get(0)).asString().contains("the table lock_text or a row in it is locked");
			assertThat(answers.get(1) instanceof Answer.Failed).isEqualTo(blocksReads);
			assertThat(answers).endsWith(new Answer.Granted(), new Answer.Ok());
			this.client.node.ask((connection) -> connection.purge("")).toCompletableFuture().join();
		}
		assertThat(this.statements.failures()).as("only the first save waits").hasSize(1);
		this.operator.close();
		Await.until("a save works", () -> this.client.answers(save(9)), List.of(new Answer.Ok())::equals);
	}

	@Test
	void newInstanceGetsLocksWhileTheValuesAreLocked() throws SQLException {
		start(postgres().dataSource());
		operate("lock table lock_text");
		SessionId bob = new SessionId("bob");
		assertThat(client().connected()
			.answers(new Operation.Open(bob, LONG, "bob", "replies"),
					new Operation.Acquire(bob, 1, "other", Tokens.now(), 1, false)))
			.containsExactly(new Answer.Ok(), new Answer.Granted());
	}

	/** A grant with a lower token than a value would have its saves ignored. */
	@Test
	void firstSessionAfterALossWaitsForTheValues() throws SQLException {
		start(postgres().dataSource());
		operate("truncate lock_name, lock_session, lock_node");
		this.operator.commit();
		operate("lock table lock_text");
		assertThat(slowly(new Operation.Open(ANN, LONG, "ann", "replies"))).isInstanceOf(Answer.Failed.class);
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void dumpIsNamedOnMariaDb() throws SQLException {
		dumpIsNamed(SharedDatabases.mariaDb(), Dialect.MARIADB);
	}

	@Test
	@Installed("mysqld")
	@Tag("slow")
	void dumpIsNamedOnMySql() throws SQLException {
		dumpIsNamed(SharedDatabases.mySql(), Dialect.MYSQL);
	}

	private void dumpIsNamed(String url, Dialect dialect) throws SQLException {
		start(Databases.dataSource(url));
		RecordedLog log = open(new RecordedLog(ReconnectState.class.getName()));
		long connection = connectionNumber();
		this.operator.setAutoCommit(true);
		operate("lock tables " + String.join(", ",
				Schema.tables(dialect).stream().map((table) -> "lock_" + table + " read local").toList()));
		assertThat(slowly(acquire("a"))).asString().contains("is locked", "--single-transaction");
		assertThat(log.lines()).singleElement().asString().contains("WARN", "--single-transaction");
		assertThat(slowly(new Operation.Renew(ANN, 2 * LONG))).asString().contains("--single-transaction");
		operate("unlock tables");
		assertLocksWork();
		assertThat(connectionNumber()).isEqualTo(connection);
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void borrowedConnectionGetsItsOwnLimitsBack() throws SQLException {
		try (Connection borrowed = Databases.dataSource(SharedDatabases.mariaDb()).getConnection();
				Statement statement = borrowed.createStatement()) {
			statement.execute("set lock_wait_timeout = 7, innodb_lock_wait_timeout = 9");
			new InstanceRows(borrowed, Dialect.MARIADB, "lock_").limitWaits(1).close();
			assertThat(
					statement.executeQuery("select 1 where @@lock_wait_timeout = 7 and @@innodb_lock_wait_timeout = 9")
						.next())
				.isTrue();
		}
	}

	/** An attempt that the client had given up would stay queued on the server. */
	@Test
	void attemptsToConnectLeaveNoStatementWaiting() throws SQLException {
		start(postgres().dataSource());
		operate("lock table lock_name");
		this.statements.clear();
		DatabaseClient newcomer = client();
		newcomer.node.start();
		assertThat(problemOf(newcomer).reason()).contains("a table for locks", "is locked").doesNotContain("firewall");
		assertThat(this.statements.failures()).isNotEmpty().allMatch(LockedRowTracker::isTimeout);
	}

	private PostgresDatabase postgres() {
		this.postgres = open(PostgresDatabase.create());
		return this.postgres;
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.add(resource);
		return resource;
	}

	private DatabaseClient client() {
		return open(new DatabaseClient(this.statements.of(this.dataSource), Managers.PATIENT, UnaryOperator.identity(),
				this.ticker));
	}

	private void start(DataSource dataSource) throws SQLException {
		this.dataSource = dataSource;
		this.client = client().connected();
		assertThat(this.client.answers(new Operation.QueryStatus(0), new Operation.Open(ANN, LONG, "ann", "replies"),
				new Operation.Acquire(ANN, 1, "held", this.token, 1, false)))
			.endsWith(new Answer.Granted());
		this.operator = open(dataSource.getConnection());
		this.operator.setAutoCommit(false);
	}

	private void operate(String sql) throws SQLException {
		try (Statement statement = this.operator.createStatement()) {
			statement.execute(sql);
		}
	}

	private void assertLocksWork() {
		assertThat(this.client.answers(acquire("name" + this.leases), new Operation.Renew(ANN, LONG + this.leases)))
			.containsExactly(new Answer.Granted(), new Answer.Ok());
	}

	private void abortConnection() {
		this.client.node.ask((connection) -> {
			connection.abort();
			return true;
		}).toCompletableFuture().join();
	}

	private void reconnect() {
		long before = connectionNumber();
		abortConnection();
		assertThat(connectionNumber()).isGreaterThan(before);
		// Lets the guard finish its check of the new connection
		for (int i = 0; i < 3; i++) {
			this.client.answers(new Operation.QueryOwner("a"));
		}
	}

	private long connectionNumber() {
		return this.client.node.ask((connection) -> ((JdbcConnection) connection).number())
			.toCompletableFuture()
			.join();
	}

	private RegisteredPeers register() {
		return this.client.node.ask((connection) -> connection.meet(SELF, "ab", OWN)).toCompletableFuture().join();
	}

	private NodeProblem problemOf(DatabaseClient waiting) {
		Await.until("the attempt has failed", () -> {
			this.ticker.advance(TestTimeouts.LIMIT);
			return waiting.node.problem().isPresent();
		});
		return waiting.node.problem().orElseThrow();
	}

	/** Lets the time pass until the node stops repeating an operation. */
	private Answer slowly(Operation operation) {
		CompletableFuture<BatchResult> result = new CompletableFuture<>();
		this.statements.clear();
		this.client.on((node) -> node.submit(List.of(operation), result::complete));
		Await.until("a statement has timed out", () -> !this.statements.failures().isEmpty() || result.isDone());
		this.ticker.advance(TestTimeouts.LIMIT.dividedBy(2));
		return result.join().answer(0);
	}

	private Operation acquire(String name) {
		return new Operation.Acquire(ANN, ++this.leases, name, Tokens.now(), 1, false);
	}

	private Operation save(int revision) {
		return new Operation.SaveValue(ANN, 1, "held", "page", new SavedValue(this.token, revision, "17"), LONG);
	}

}
