package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.Fence.Outcome;
import io.quorumlock.jdbc.fence.Fence.State;
import io.quorumlock.jdbc.fence.FenceTables;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rows whose time lies in the hour that repeats when daylight saving time ends. A
 * statement that refuses such a row must not change its time, because its count would
 * prove a grant.
 */
@Installed({ "mariadbd", "mysqld" })
@Tag("slow")
class RepeatedHourTests {

	/** When the clocks of the zone are set back by an hour. */
	private static final long AUTUMN = 1_603_587_600;

	private static final long REPEATED = AUTUMN + 1800;

	private static final SessionId ANN = new SessionId("ann");

	private static final SessionId BOB = new SessionId("bob");

	private final Fence fence = new Fence("lock_");

	static Stream<String> urls() {
		return Stream.of(SharedDatabases.mariaDb(), SharedDatabases.mySql(),
				SharedDatabases.mySql() + "&useServerPrepStmts=true");
	}

	@ParameterizedTest
	@MethodSource("urls")
	void takenLockIsRefused(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			Schema.run(connection, Schema.script(Dialect.of(connection), "lock_"));
			LeaseStore store = storeOn(connection);
			long token = Tokens.now();
			store.run(List.of(new Operation.QueryStatus(60_000), new Operation.Open(ANN, 3_600_000, "ann", "ann"),
					new Operation.Open(BOB, 3_600_000, "bob", "bob")), 1);
			assertThat(store.run(List.of(new Operation.Acquire(ANN, 1, "a", token, 1, false)), 1))
				.containsExactly(new Answer.Granted());

			// The first store knows the name, and the second one takes it for new
			for (LeaseStore asked : List.of(store, storeOn(connection))) {
				moveToRepeatedHour(connection, "lock_name set since");
				assertThat(asked.run(List.of(new Operation.Acquire(BOB, 1, "a", token + 1, 1, true)), 1))
					.singleElement()
					.isInstanceOf(Answer.Taken.class);
				asked.run(List.of(new Operation.Release(BOB, 1, "a")), 1);
			}
		}
	}

	@ParameterizedTest
	@MethodSource("urls")
	void formerHolderIsRefused(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			this.fence.createTable(connection);
			connection.setAutoCommit(false);
			assertThat(this.fence.enter(connection, State.NEW, "a", 9, 60)).isEqualTo(Outcome.ENTERED);

			// The first fence knows the row, and the second one takes it for new
			for (Fence former : List.of(this.fence, new Fence("lock_"))) {
				moveToRepeatedHour(connection, "lock_fence set raised_at");
				assertThat(former.enter(connection, State.NEW, "a", 5, 60)).isEqualTo(Outcome.REFUSED);
			}
		}
	}

	@ParameterizedTest
	@MethodSource("urls")
	void formerWriterIsRefused(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			this.fence.createTable(connection);
			connection.setAutoCommit(false);
			assertThat(enterAsWriter(connection, 9)).isEqualTo(Outcome.ENTERED);
			moveToRepeatedHour(connection, "lock_fence set raised_at");

			assertThat(enterAsWriter(connection, 5)).isEqualTo(Outcome.REFUSED);
		}
	}

	/** Earlier versions are misled by such a time, and may still run beside this one. */
	@Test
	void lockStoresNoTimeInTheRepeatedHourOnMySql() throws SQLException {
		try (InstalledServer server = InstalledServer.mySql(); Connection connection = connect(server.url())) {
			PlainSql.execute(connection, "set global time_zone = 'Test/Autumn'");
			Schema.run(connection, Schema.script(Dialect.MYSQL, "lock_"));
			PlainSql.execute(connection, "set timestamp = " + REPEATED);
			LeaseStore store = storeOn(connection);
			store.run(List.of(new Operation.QueryStatus(60_000), new Operation.Open(ANN, 60_000, "ann", "ann")), 1);

			for (Operation operation : List.of(new Operation.Acquire(ANN, 1, "a", REPEATED * 1_000_000, 1, false),
					new Operation.Release(ANN, 1, "a"))) {
				store.run(List.of(operation), 1);
				long stored = PlainSql.queryRow(connection,
						"select unix_timestamp(since) from lock_name where name = 'a'", (row) -> row.getLong(1));
				assertThat(stored).as("after %s", operation).isEqualTo(REPEATED - 3600);
			}
		}
	}

	@Test
	void fenceIsSafeForABinaryLogOfStatements() throws SQLException {
		try (InstalledServer server = InstalledServer.mySql("--log-bin");
				Connection connection = connect(server.url());
				Statement statement = connection.createStatement()) {
			this.fence.createTable(connection);
			statement.execute("set binlog_format = 'STATEMENT'");

			assertThat(this.fence.enter(connection, State.RUNNING, "a", 9, 60)).isEqualTo(Outcome.ENTERED);

			assertThat(PlainSql.readAll(statement.executeQuery("show warnings"), (row) -> row.getString("Message")))
				.noneMatch((message) -> message.contains("Unsafe"));
		}
	}

	private Outcome enterAsWriter(Connection connection, long token) throws SQLException {
		return new FenceTables(this.fence, () -> null).open(connection, true, () -> 60)
			.enterAsWriter(State.NEW, Map.of("lock", token, "slot", token), List.of());
	}

	private static LeaseStore storeOn(Connection connection) throws SQLException {
		NodeRules rules = new NodeRules();
		return new LeaseStore(SqlLeaseTables.on(connection, Dialect.of(connection), "lock_", rules, null), rules);
	}

	/** Returns a connection in a zone of its own, as the servers have loaded no zones. */
	private static Connection connect(String url) throws SQLException {
		Connection connection = DriverManager.getConnection(url);
		for (String rows : List.of("time_zone values (1, 'N')", "time_zone_name values ('Test/Autumn', 1)",
				"time_zone_transition_type values (1, 0, 3600, 0, 'W'), (1, 1, 7200, 1, 'S')",
				"time_zone_transition values (1, 1585443600, 1), (1, " + AUTUMN + ", 0)")) {
			PlainSql.execute(connection, "insert ignore into mysql." + rows);
		}
		PlainSql.execute(connection, "set time_zone = 'Test/Autumn'");
		return connection;
	}

	private static void moveToRepeatedHour(Connection connection, String column) throws SQLException {
		PlainSql.execute(connection, "set time_zone = '+00:00'");
		PlainSql.execute(connection, "update " + column + " = from_unixtime(" + REPEATED + ")");
		PlainSql.execute(connection, "set time_zone = 'Test/Autumn'");
	}

}
