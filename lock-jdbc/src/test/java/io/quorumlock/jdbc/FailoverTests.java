package io.quorumlock.jdbc;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumHealth;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A database that forgets what it granted does not grant it again while somebody may
 * still hold it.
 */
@Tag("once")
class FailoverTests {

	private static final Duration LEASE = Duration.ofSeconds(5);

	private static final LeaseRequest REPORT = LeaseRequest.of("report");

	@Test
	void crashedServerWaitsForTheLeasesThatItForgot() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager holder = connect("holder", server.port());
				QuorumLockManager other = connect("other", server.port())) {
			Lease held = holder.acquire(REPORT);
			server.crash();
			server.restart();
			assertThatTheHolderKeepsIt(held, other);
		}
	}

	@Test
	void promotedServerWaitsForTheLeasesThatItNeverKnew() throws Exception {
		try (PostgresServer primary = PostgresServer.start(); PostgresServer standby = primary.standby()) {
			try (QuorumLockManager holder = connect("holder", primary.port(), standby.port());
					QuorumLockManager other = connect("other", primary.port(), standby.port())) {
				Lease held = holder.acquire(REPORT);
				primary.crash();
				standby.promote();
				assertThatTheHolderKeepsIt(held, other);
			}
		}
	}

	@Test
	@Tag("slow")
	void lockOfADeadHolderIsFreeAfterItsLease() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager other = connect("other", server.port())) {
			try (DatabaseClient holder = new DatabaseClient(server.dataSource()).connected()) {
				SessionId session = new SessionId("session-of-the-dead-holder");
				long token = Ticker.system().wallMicros();
				assertThat(holder.answers(new Operation.Open(session, LEASE.toMillis(), "holder", "replies"),
						new Operation.Acquire(session, 1, "shop/report", token, 1, false)))
					.containsExactly(new Answer.Ok(), new Answer.Granted());
			}
			long start = System.nanoTime();
			server.crash();
			server.restart();
			other.acquire(REPORT.withWaitTime(Duration.ofMinutes(1))).close();
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(LEASE);
		}
	}

	private static void assertThatTheHolderKeepsIt(Lease held, LockManager other) throws InterruptedException {
		long end = System.nanoTime() + LEASE.plusMillis(500).toNanos();
		while (System.nanoTime() - end < 0) {
			assertThat(acquire(other)).isEmpty();
			held.ensureHeld();
		}
		held.close();
		try (Lease next = other.acquire(REPORT.withWaitTime(Duration.ofMinutes(1)))) {
			assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
		}
	}

	private static Optional<Lease> acquire(LockManager manager) throws InterruptedException {
		try {
			return Optional.of(manager.acquire(REPORT.withWaitTime(Duration.ofMillis(300))));
		}
		catch (LockNotAcquiredException | QuorumUnavailableException ex) {
			return Optional.empty();
		}
	}

	private static QuorumLockManager connect(String id, int... ports) {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		String[] hosts = new String[ports.length];
		Arrays.fill(hosts, "127.0.0.1");
		dataSource.setServerNames(hosts);
		dataSource.setPortNumbers(ports);
		dataSource.setTargetServerType((ports.length > 1) ? "primary" : "any");
		dataSource.setDatabaseName("postgres");
		dataSource.setUser("postgres");
		QuorumSettings settings = new QuorumSettings("shop", id, 1, LEASE, Duration.ZERO, null, Duration.ofMillis(500),
				new ClockDrift(0.01, Duration.ofMillis(2)), RetrySettings.DEFAULTS);
		QuorumLockManager manager = JdbcLocks.connect(settings, dataSource, JdbcNodeSettings.defaults());
		Await.until("the database votes", () -> {
			QuorumHealth health = manager.health().toCompletableFuture().join();
			return health.hasQuorum();
		});
		return manager;
	}

}
