package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.TableLocation;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Timers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The first and later attempts to connect.
 */
class ConnectTests {

	private static final JdbcNodeSettings IMPATIENT = Managers.withSilence(Duration.ofMillis(500));

	private static PostgresDatabase database;

	@BeforeAll
	static void start() {
		database = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (database != null) {
			database.close();
		}
	}

	@Test
	void connectionThatNeverComesIsNotWaitedForForEver() throws Exception {
		CountDownLatch silence = new CountDownLatch(1);
		AtomicInteger calls = new AtomicInteger();
		CompletableFuture<Connection> late = new CompletableFuture<>();
		DataSource dataSource = new PGSimpleDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				if (calls.getAndIncrement() > 0) {
					return database.dataSource().getConnection();
				}
				awaitUninterruptibly(silence);
				late.complete(database.dataSource().getConnection());
				return late.join();
			}

		};
		try (DatabaseClient client = new DatabaseClient(dataSource, IMPATIENT).connected()) {
			silence.countDown();
			Connection unused = late.get();
			Await.until("the late connection is closed", () -> isClosed(unused));
			assertThat(calls).hasValueGreaterThan(1);
			Await.until("the node answers",
					() -> client.run(new Operation.QueryOwner("a")) instanceof BatchResult.Answered batch
							&& batch.answers().get(0) instanceof Answer.Free);
		}
	}

	@Test
	void tablesMayBeCreatedByOthersAtTheSameTime() throws Exception {
		database.execute("create schema busy");
		try (Connection other = database.dataSource().getConnection();
				DatabaseClient client = new DatabaseClient(database.dataSource(),
						Managers.PATIENT.withTables("busy.lock_", true))) {
			other.setAutoCommit(false);
			try (Statement statement = other.createStatement()) {
				statement.execute(Schema.script(Dialect.POSTGRESQL, "busy.lock_").split(";")[0]);
			}
			CompletableFuture<Void> started = client.node.start().toCompletableFuture();
			Await.until("the node waits for the table",
					() -> count("select count(*) from pg_stat_activity where wait_event_type = 'Lock' "
							+ "and datname = current_database()"),
					(seen) -> seen > 0);
			other.commit();
			started.get();
			assertThat(client.node.problem()).isEmpty();
			assertThat(client.answers(new Operation.QueryStatus(1))).hasOnlyElementsOfType(Answer.VotingStatus.class);
		}
	}

	@Test
	void reasonIsKnownOnceTheFirstAttemptHasFailed() {
		PGSimpleDataSource refused = new PGSimpleDataSource();
		refused.setUrl(database.url() + "&user=nobody");
		for (int i = 0; i < Cases.count(20, 100); i++) {
			try (DatabaseClient client = new DatabaseClient(refused)) {
				client.node.start().toCompletableFuture().join();
				assertThat(client.node.problem()).isPresent();
			}
		}
	}

	/** The pauses between attempts never end here. */
	@Test
	void renewalDoesNotWaitForTheNextAttempt() {
		AtomicInteger attempts = new AtomicInteger();
		DataSource dataSource = new PGSimpleDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				if (attempts.incrementAndGet() < 20) {
					throw new SQLException("Connection refused", "08001");
				}
				return database.dataSource().getConnection();
			}

		};
		try (DatabaseClient client = new DatabaseClient(dataSource, Managers.PATIENT, StoppedTimers::new)) {
			client.node.start();
			Operation renewal = new Operation.Renew(new SessionId("session-of-a-holder"), 30_000);
			Await.until("the renewal is answered", () -> client.run(renewal) instanceof BatchResult.Answered);
			assertThat(attempts).hasValueGreaterThanOrEqualTo(20);
		}
	}

	@Test
	void fenceIsCreatedOnce() throws SQLException {
		database.execute("create schema fenced");
		Fence fence = new Fence("fenced.lock_");
		try (Connection connection = database.dataSource().getConnection()) {
			fence.createTable(connection);
			fence.createTable(connection);
			assertThat(fence.enter(connection, Fence.State.RUNNING, "report", 1, 0)).isEqualTo(Fence.Outcome.ENTERED);
		}
	}

	@Test
	void tablesThatWereOnlyPartlyCreatedAreCompleted() {
		database.execute("create schema partly; " + Schema.script(Dialect.POSTGRESQL, "partly.lock_")
				+ "; drop table partly.lock_usage");
		JdbcNodeSettings settings = Managers.PATIENT.withTables("partly.lock_", true);
		try (RecordedLog log = new RecordedLog(TableSetup.class.getName());
				DatabaseClient client = new DatabaseClient(database.dataSource(), settings).connected()) {
			assertThat(client.answers(new Operation.QueryStatus(1))).hasOnlyElementsOfType(Answer.VotingStatus.class);
			new DatabaseClient(database.dataSource(), settings).connected().close();
			assertThat(log.lines()).filteredOn((line) -> line.contains("partly"))
				.containsExactly("INFO Created the table partly.lock_usage for locks in the schema 'partly' of the "
						+ "database '" + database.name() + "'");
			assertThat(client.node.tableLocation()).hasValue(new TableLocation(database.name(), "partly"));
		}
	}

	/** After a rotation, the former user stays logged in, but has lost its privileges. */
	@Test
	void connectionWhosePrivilegesAreRevokedIsReplaced() {
		String former = database.name() + "_former";
		database.execute("create schema rotated; " + Schema.script(Dialect.POSTGRESQL, "rotated.lock_") + "create user "
				+ former + "; grant usage on schema rotated to " + former + "; "
				+ Schema.grants(Dialect.POSTGRESQL, "rotated.lock_", Schema.TABLES, former));
		PGSimpleDataSource rotating = new PGSimpleDataSource();
		rotating.setUrl(database.url().replace("user=postgres", "user=" + former));
		try (DatabaseClient client = new DatabaseClient(rotating, Managers.PATIENT.withTables("rotated.lock_", true))
			.connected()) {
			status(client);
			rotating.setUser("postgres");
			database.execute("revoke all on all tables in schema rotated from " + former);
			assertThat(client.run(new Operation.QueryStatus(1))).isInstanceOf(Answer.Unanswered.class);
			Await.until("the node is connected", client.node::connected);
			assertThat(status(client).remainingMillis()).isZero();
		}
	}

	@Test
	void tablesThatWereDroppedAreCreatedAgainAndWaitForLeases() {
		database.execute("create schema dropped");
		try (DatabaseClient client = new DatabaseClient(database.dataSource(),
				Managers.PATIENT.withTables("dropped.lock_", true))
			.connected()) {
			assertThat(status(client).remainingMillis()).isZero();
			database.execute("drop schema dropped cascade; create schema dropped");
			assertThat(client.run(new Operation.QueryStatus(TestTimeouts.LEASE_TIME.toMillis())))
				.isInstanceOf(Answer.Unanswered.class);
			Await.until("the node is connected", client.node::connected);
			assertThat(status(client).remainingMillis()).isPositive();
		}
	}

	private static Answer.VotingStatus status(DatabaseClient client) {
		return (Answer.VotingStatus) client.answers(new Operation.QueryStatus(TestTimeouts.LEASE_TIME.toMillis()))
			.get(0);
	}

	@Test
	@Tag("slow")
	void standbyIsAReplica() {
		try (PostgresServer primary = PostgresServer.start()) {
			new DatabaseClient(primary.dataSource()).connected().close();
			try (PostgresServer standby = primary.standby();
					DatabaseClient client = new DatabaseClient(standby.dataSource())) {
				start(client);
				assertThat(client.node.problem()).map(NodeProblem::kind).hasValue(NodeProblem.Kind.REPLICA);
			}
		}
	}

	@Test
	void databaseThatTakesNoWritesIsNotConnected() {
		try (DatabaseClient client = new DatabaseClient(database.dataSource()).connected()) {
			client.answers(new Operation.QueryStatus(TestTimeouts.LEASE_TIME.toMillis()));
		}
		PGSimpleDataSource readOnly = new PGSimpleDataSource();
		readOnly.setUrl(database.url());
		readOnly.setOptions("-c default_transaction_read_only=on");
		try (DatabaseClient client = new DatabaseClient(readOnly)) {
			client.node.start().toCompletableFuture().join();
			assertThat(client.node.problem()).map(NodeProblem::reason)
				.hasValue("the database is read-only (ERROR: cannot execute INSERT in a read-only transaction). "
						+ "Connect to the primary server, and without the option 'readOnly'");
		}
	}

	@Test
	void dataSourceMayFailInAnyWay() {
		DataSource dataSource = new PGSimpleDataSource() {

			@Override
			public Connection getConnection() {
				return determineTargetDataSource();
			}

			private Connection determineTargetDataSource() {
				throw new IllegalStateException("Cannot determine target DataSource, p1anted");
			}

		};
		try (DatabaseClient client = new DatabaseClient(dataSource)) {
			start(client);
			assertThat(client.node.problem().orElseThrow().reason())
				.contains("failed with IllegalStateException", "A routing DataSource needs a default target")
				.doesNotContain("p1anted");
		}
	}

	@Test
	void failureWithoutAnSqlStateNamesItsPlaceAndLogsItsStackTrace() {
		DataSource dataSource = new PGSimpleDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				throw new SQLException("p1anted");
			}

		};
		try (RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName());
				DatabaseClient client = new DatabaseClient(dataSource)) {
			start(client);
			assertThat(log.warnings()).anyMatch((warning) -> warning.endsWith("[stack trace]"));
			assertThat(client.node.problem()).map(NodeProblem::reason)
				.hasValue("the DataSource or its connection failed with SQLException in "
						+ dataSource.getClass().getName() + ".getConnection. The log has the stack trace");
		}
	}

	private static void start(DatabaseClient client) {
		client.node.start().toCompletableFuture().join();
		Await.until("the node has a problem", () -> client.node.problem().isPresent());
	}

	private static void awaitUninterruptibly(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static boolean isClosed(Connection connection) {
		try {
			return connection.isClosed();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static long count(String sql) {
		return Long.parseLong(database.query(sql).get(0));
	}

	/** Runs tasks, but no timer ever fires. */
	private record StoppedTimers(Timers thread) implements Timers {

		@Override
		public void execute(Runnable task) {
			this.thread.execute(task);
		}

		@Override
		public Timer schedule(long delayNanos, Runnable task) {
			return () -> {
			};
		}

		@Override
		public boolean inThread() {
			return this.thread.inThread();
		}

	}

}
