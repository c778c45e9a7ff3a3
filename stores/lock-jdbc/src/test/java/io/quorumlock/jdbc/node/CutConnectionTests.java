package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Connections that the server cuts.
 */
@Tag("gate")
class CutConnectionTests {

	private static final Set<String> THREADS = Set.of("lock-database", "lock-messages", "lock-watchdog");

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
	void leaseAndWaiterOutliveTheirConnections() throws Exception {
		try (QuorumLockManager ann = Managers.connect(database.dataSource());
				QuorumLockManager bob = Managers.connect(database.dataSource())) {
			Lease held = ann.acquire(LeaseRequest.of("report"));
			var waiting = bob.acquireAsync(LeaseRequest.of("report")).toCompletableFuture();
			for (int i = 0; i < 5; i++) {
				database.execute("select pg_terminate_backend(pid) from pg_stat_activity "
						+ "where pid <> pg_backend_pid() and backend_type = 'client backend' "
						+ "and datname = current_database()");
				Voters.awaitAll(ann);
				Voters.awaitAll(bob);
				held.ensureHeld();
			}
			assertThat(waiting).isNotDone();
			held.close();
			waiting.join().close();
		}
	}

	/** The breaker opens quickly here, and would stay open for most of an hour. */
	@Test
	@SuppressWarnings("FutureReturnValueIgnored")
	void breakerClosesWithTheNextConnection() throws Exception {
		QuorumSettings settings = new QuorumSettings("breaker", "ann", 1, TestTimeouts.LEASE_TIME, TestTimeouts.LIMIT,
				null, TestTimeouts.NODE_TIMEOUT, Duration.ofMillis(50), PatientSettings.DRIFT, RetrySettings.DEFAULTS,
				TestTimeouts.LEASE_TIME);
		try (FaultProxy proxy = FaultProxy.start(database.port())) {
			PGSimpleDataSource dataSource = new PGSimpleDataSource();
			dataSource.setUrl(database.url());
			dataSource.setPortNumbers(new int[] { proxy.port() });
			try (QuorumLockManager manager = Managers.connect(settings, dataSource)) {
				LeaseRequest report = LeaseRequest.of("report");
				// The timeout follows the latency once the node has answered often enough
				for (int i = 0; i < 50; i++) {
					manager.acquire(report).close();
				}
				proxy.stall();
				AtomicInteger jobs = new AtomicInteger();
				Await.until("the breaker opens", () -> {
					manager.acquireAsync(LeaseRequest.of("job-" + jobs.incrementAndGet()).withWaitTime(Duration.ZERO))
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
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (PostgresDatabase own = PostgresDatabase.create()) {
			try (QuorumLockManager manager = Managers.connect(own.dataSource())) {
				manager.acquire(LeaseRequest.of("report")).close();
			}
			// The view and the metadata belong to the store
			assertThat(own.query("select id from lock_session where id <> ''")).containsExactlyInAnyOrder("@roll",
					"@notes");
			assertThat(own.query("select name from lock_name where holder is not null")).isEmpty();
			Await.until("the connections are closed",
					() -> own.query("select pid from pg_stat_activity "
							+ "where backend_type = 'client backend' and datname = current_database()"),
					(seen) -> seen.size() == 1);
			Await.until("the threads have ended",
					() -> Thread.getAllStackTraces()
						.keySet()
						.stream()
						.noneMatch((thread) -> !before.contains(thread) && THREADS.contains(thread.getName())));
		}
	}

}
