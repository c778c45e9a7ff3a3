package io.quorumlock.jdbc;

import java.time.Duration;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Connections that the server cuts.
 */
class CutConnectionTests {

	private static PostgresServer server;

	@BeforeAll
	static void start() {
		server = PostgresServer.start();
	}

	@AfterAll
	static void stop() {
		server.close();
	}

	@Test
	void leaseAndWaiterOutliveTheirConnections() throws Exception {
		try (QuorumLockManager ann = JdbcLocks.connect("shop", server.dataSource());
				QuorumLockManager bob = JdbcLocks.connect("shop", server.dataSource())) {
			Lease held = ann.acquire(LeaseRequest.of("report"));
			var waiting = bob.acquireAsync(LeaseRequest.of("report").withWaitTime(Duration.ofSeconds(30)))
				.toCompletableFuture();
			for (int i = 0; i < 5; i++) {
				server.execute("select pg_terminate_backend(pid) from pg_stat_activity "
						+ "where pid <> pg_backend_pid() and backend_type = 'client backend'");
				held.ensureHeld();
			}
			assertThat(waiting).isNotDone();
			held.close();
			waiting.join().close();
		}
	}

	@Test
	@SuppressWarnings("FutureReturnValueIgnored")
	void breakerClosesWithTheNextConnection() throws Exception {
		try (FaultProxy proxy = FaultProxy.start(server.port())) {
			PGSimpleDataSource dataSource = new PGSimpleDataSource();
			dataSource.setUrl(server.url());
			dataSource.setPortNumbers(new int[] { proxy.port() });
			try (QuorumLockManager manager = JdbcLocks.connect("breaker", dataSource)) {
				LeaseRequest report = LeaseRequest.of("report").withWaitTime(Duration.ofSeconds(4));
				manager.acquire(report).close();
				proxy.stall();
				Await.until("the breaker opens", () -> {
					manager.acquireAsync(LeaseRequest.of("job-" + System.nanoTime()).withWaitTime(Duration.ZERO))
						.thenAccept(Lease::close);
					return manager.engine().monitor().nodes().get(0).breaker().equals("OPEN");
				});
				proxy.reset();
				proxy.heal();
				try (Lease lease = manager.acquire(report)) {
					assertThat(lease.isHeld()).isTrue();
				}
			}
		}
	}

	@Test
	void nothingIsLeftBehind() throws Exception {
		try (QuorumLockManager manager = JdbcLocks.connect("left", server.dataSource())) {
			manager.acquire(LeaseRequest.of("report")).close();
		}
		Await.until("the sessions are closed", () -> count("select count(*) from lock_session where id <> ''") == 0);
		assertThat(count("select count(*) from lock_name where holder is not null")).isZero();
		Await.until("the connections are closed",
				() -> count("select count(*) from pg_stat_activity where backend_type = 'client backend'") == 1);
		assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
			.doesNotContainAnyElementsOf(List.of("lock-database", "lock-messages", "lock-watchdog"));
	}

	private static long count(String sql) {
		try (var connection = server.dataSource().getConnection();
				var statement = connection.createStatement();
				var rows = statement.executeQuery(sql)) {
			rows.next();
			return rows.getLong(1);
		}
		catch (java.sql.SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
