package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.LongSupplier;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.node.NodeRules;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What MariaDB and MySQL notice of what administrators do.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class InnoDbMarkerContract extends MarkerContract {

	private InstalledServer server;

	/** One that allows no other engine, as some services do. */
	abstract InstalledServer startServer();

	abstract DataSource dataSource(String url) throws SQLException;

	@BeforeAll
	void start() {
		this.server = startServer();
	}

	@AfterAll
	void stop() {
		if (this.server != null) {
			this.server.close();
		}
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return start(url(store), settings);
	}

	private QuorumLockManager start(String url, QuorumSettings settings) {
		try {
			return Managers.connect(settings, dataSource(url));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** A migration may drop them during a rolling update. */
	@Test
	void newInstanceThatCreatesTheTablesNoticesOthers() throws InterruptedException {
		requireGuardOfNewInstance(100,
				() -> execute(100, "drop table lock_name, lock_session, lock_node, lock_usage, lock_instance"));
	}

	@Test
	void newInstanceNoticesOthersAlsoFromAnotherDefaultDatabase() throws Exception {
		JdbcNodeSettings shared = Managers.PATIENT.withTables("locks102.lock_", true);
		try (QuorumLockManager holder = connect(102, "holder"); Lease held = holder.acquire(LeaseRequest.of("job"))) {
			execute(102, "drop table lock_name, lock_session, lock_node, lock_usage, lock_instance");
			try (QuorumLockManager next = JdbcLocks.connect(settings("next"), dataSource(url(103)), shared)) {
				assertThat(ask(next, LeaseRequest.of(held.lock()))).isEqualTo(NodeVote.Vote.QUARANTINED);
			}
		}
	}

	/** Its next start could not be told from this one. */
	@Test
	void serverWhoseCommitsAreNotDurableGrantsNothingInTheSecondOfItsStart() throws SQLException {
		connect(101, "first").close();
		awaitNextSecond();
		this.server.restart();
		execute(101, "set global innodb_flush_log_at_trx_commit = 2");
		try (Connection connection = DriverManager.getConnection(url(101));
				Statement statement = connection.createStatement()) {
			SqlLeaseTables.on(connection, Dialect.of(connection), "lock_", new NodeRules(), null).join(true);
			ResultSet uptime = statement.executeQuery("show status like 'Uptime'");
			assertThat(uptime.next()).isTrue();
			assertThat(uptime.getLong("Value")).isPositive();
		}
		finally {
			execute(101, "set global innodb_flush_log_at_trx_commit = 1");
		}
	}

	private void joinFromAnotherZone(int store) {
		start(url(store) + "&sessionVariables=time_zone='-09:30'", settings("abroad")).close();
	}

	/** Each second store has statements that the server prepares. */
	private String url(int store) {
		return this.server.url("locks" + store) + "&useServerPrepStmts=" + (store % 2 == 0);
	}

	@Override
	protected List<Situation> situations() {
		QuarantineCause emptied = QuarantineCause.EMPTIED;
		// Without its row of the node, a server that started a moment ago assumes a crash
		QuarantineCause[] blank = { emptied, QuarantineCause.RESTARTED };
		return List.of(sql("truncate lock_name", emptied), sql("delete from lock_name", emptied),
				sql("truncate lock_session", emptied),
				sql("drop table lock_name, lock_session, lock_node, lock_usage, lock_instance", blank),
				new Situation("all tables are emptied",
						(store) -> execute(store, "delete from lock_usage", "delete from lock_node",
								"delete from lock_name", "delete from lock_session", "delete from lock_instance"),
						blank),
				new Situation("a dump is restored", this::restore, QuarantineCause.RESTORED),
				new Situation("the same, with statements that the server has prepared", this::restore,
						QuarantineCause.RESTORED),
				sql("analyze table lock_name"),
				new Situation("an instance in another time zone joins", this::joinFromAnotherZone),
				new Situation("the server is restarted", (store) -> this.server.restart()),
				new Situation("the server is restarted, and its commits are not durable", (store) -> {
					execute(store, "set global innodb_flush_log_at_trx_commit = 2");
					connect(store, "another").close();
					this.server.restart();
				}, QuarantineCause.RESTARTED));
	}

	@Test
	@RealTime
	void quarantineEndsAfterALeaseTime() throws InterruptedException {
		requireQuarantineEnds(200, (store) -> execute(store, "truncate lock_name"));
		requireQuarantineEndsAfterOutage(201, this::restore);
	}

	@Test
	@RealTime
	void quarantineCountsFromARestartInTheSamePlace() {
		execute(202, "set global innodb_flush_log_at_trx_commit = 2");
		requireQuarantineCountsFromRestart(202, (store) -> this.server.restart());
	}

	private Situation sql(String sql, QuarantineCause... causes) {
		return new Situation(sql, (store) -> execute(store, sql), causes);
	}

	private void execute(int store, String... statements) {
		try (Connection connection = DriverManager.getConnection(url(store));
				Statement statement = connection.createStatement()) {
			for (String each : statements) {
				statement.execute(each);
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * As from a dump that was made before the lock was taken. The server notes in which
	 * second a table was created.
	 */
	private void restore(int store) {
		awaitNextSecond();
		for (String table : List.of("lock_name", "lock_session", "lock_node")) {
			execute(store, "create table old like " + table,
					"insert into old select * from " + table
							+ (table.equals("lock_name") ? " where session_id is null" : ""),
					"drop table " + table, "rename table old to " + table);
		}
	}

	private static void awaitNextSecond() {
		// Holds at any speed: waiting for longer does no harm.
		LongSupplier seconds = () -> System.currentTimeMillis() / 1000;
		long second = seconds.getAsLong();
		Await.until("the next second has begun", () -> seconds.getAsLong(), (seen) -> seen > second);
	}

}
