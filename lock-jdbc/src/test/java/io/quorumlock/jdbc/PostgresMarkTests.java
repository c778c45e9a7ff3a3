package io.quorumlock.jdbc;

import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * What PostgreSQL notices of what administrators do.
 */
@Tag("once")
class PostgresMarkTests extends MarkContract {

	private static PostgresServer server;

	@BeforeAll
	static void start() {
		server = PostgresServer.start();
	}

	@AfterAll
	static void stop() {
		server.close();
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		server.execute("create schema if not exists s" + store);
		return JdbcLocks.connect(settings, server.dataSource(),
				JdbcNodeSettings.defaults().withTables("s" + store + ".lock_", true));
	}

	/** A migration may drop them during a rolling update. */
	@Test
	void newInstanceThatCreatesTheTablesNoticesOthers() throws InterruptedException {
		requireGuardOfNewInstance(100, () -> server.execute("drop schema s100 cascade; create schema s100"));
	}

	/** Its tables have the same names as those that the neighbor is using. */
	@ParameterizedTest
	@CsvSource({ "create database next, /next?", "create schema next, /postgres?currentSchema=next&" })
	void newApplicationOnTheSameServerDoesNotWait(String sql, String path) throws InterruptedException {
		server.execute(sql);
		PGSimpleDataSource own = new PGSimpleDataSource();
		own.setUrl(server.url().replace("/postgres?", path));
		try (QuorumLockManager neighbor = JdbcLocks.connect("shop", server.dataSource())) {
			neighbor.acquire(LeaseRequest.of("job")).close();
			try (QuorumLockManager next = JdbcLocks.connect("shop", own)) {
				next.tryAcquire(LeaseRequest.of("job")).orElseThrow().close();
			}
		}
	}

	@Override
	protected List<Situation> situations() {
		return List.of(sql(true, "truncate lock_name"), sql(true, "delete from lock_name"),
				sql(true, "truncate lock_session"), sql(true, "delete from lock_session"),
				sql(true, "truncate lock_name, lock_session, lock_node"),
				sql(true, "truncate lock_name, lock_session, lock_node, lock_usage, lock_instance"),
				sql(true, "drop table lock_name"),
				sql(true, "drop table lock_name, lock_session, lock_node, lock_usage, lock_instance"),
				new Situation("rows are restored", true, false, PostgresMarkTests::restore),
				sql(false, "reindex table lock_name"), sql(false, "cluster lock_name using lock_name_pkey"),
				new Situation("the server is restarted", false, true, (store) -> {
					server.stop();
					server.restart();
				}), new Situation("a copy of the stopped server is restored", true, true, (store) -> restoreCopy()));
	}

	/** Its data is complete and genuine, but older than the last leases. */
	private static void restoreCopy() {
		server.stop();
		Runnable restore = server.backUp();
		server.restart();
		long old = System.nanoTime() + LONG_LEASE.toNanos();
		Await.until("the leases in the copy have ended", LONG_LEASE.multipliedBy(2), () -> System.nanoTime() - old > 0);
		server.stop();
		restore.run();
		server.restart();
	}

	private static Situation sql(boolean forgets, String sql) {
		return new Situation(sql, forgets, false, (store) -> execute(store, sql));
	}

	private static void execute(int store, String sql) {
		server.execute("set search_path = s" + store + "; " + sql);
	}

	/** As from a dump that was made before the lock was taken. */
	private static void restore(int store) {
		for (String table : List.of("lock_name", "lock_session", "lock_node")) {
			execute(store,
					"create temp table old as select * from " + table + " t where to_jsonb(t) ->> 'lease' is null; "
							+ "truncate " + table + "; insert into " + table + " select * from old");
		}
	}

}
