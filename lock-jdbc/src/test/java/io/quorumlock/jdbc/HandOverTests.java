package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How long a lock is free before the next instance that waits has it, on a distant
 * PostgreSQL.
 */
@Tag("once")
@Tag("slow")
class HandOverTests {

	/** Long, so that the time which a busy machine adds is a small part of it. */
	private static final long ROUND_TRIP = Duration.ofMillis(80).toNanos();

	@Test
	void handOverTakesTwoRoundTrips() throws Exception {
		try (PostgresServer server = PostgresServer.start(); FaultProxy proxy = FaultProxy.start(server.port())) {
			proxy.delay(Duration.ofNanos(ROUND_TRIP / 2));
			PGSimpleDataSource distant = new PGSimpleDataSource();
			distant.setUrl("jdbc:postgresql://127.0.0.1:" + proxy.port() + "/postgres?user=postgres");
			try (QuorumLockManager ann = JdbcLocks.connect("shop", distant);
					QuorumLockManager bob = JdbcLocks.connect("shop", distant)) {
				List<Double> roundTrips = new ArrayList<>();
				for (int i = 0; i < 5; i++) {
					roundTrips.add(handOver(ann, bob, server) / (double) ROUND_TRIP);
				}
				roundTrips.sort(null);
				System.out.printf("Hand-over after %.1f round trips%n", roundTrips.get(2));
				assertThat(roundTrips.get(2)).isLessThan(2.8);
			}
		}
	}

	private static long handOver(QuorumLockManager from, QuorumLockManager to, PostgresServer server)
			throws InterruptedException {
		Lease held = from.acquire(LeaseRequest.of("report"));
		CompletableFuture<Long> next = to.acquireAsync(LeaseRequest.of("report").withWaitTime(Duration.ofSeconds(30)))
			.thenApply((lease) -> {
				long at = System.nanoTime();
				lease.release();
				return at;
			})
			.toCompletableFuture();
		Await.until("it is queued", () -> isQueued(server));
		long told = System.nanoTime() + 2 * ROUND_TRIP;
		Await.until("the holder knows", () -> System.nanoTime() - told > 0);
		long start = System.nanoTime();
		held.release();
		return next.join() - start;
	}

	private static boolean isQueued(PostgresServer server) {
		try (Connection connection = server.dataSource().getConnection();
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("select 1 from lock_name where queue is not null")) {
			return rows.next();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
