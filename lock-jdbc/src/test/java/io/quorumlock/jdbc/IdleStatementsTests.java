package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.RoleSettings;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * How many statements instances send while nothing happens. Only with {@code -Dload}, as
 * it takes its time.
 */
@EnabledIfSystemProperty(named = "load", matches = ".*")
class IdleStatementsTests {

	private static final Duration THIRD_OF_A_LEASE = Duration.ofSeconds(10);

	/** As the starter sets it for a database. */
	private static final RoleSettings FOLLOWER = RoleSettings.defaults().withLease(null, Duration.ofSeconds(5));

	@Test
	void manyLeasesAreRenewedTogether() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager manager = JdbcLocks.connect("shop", server.dataSource())) {
			List<Lease> held = new ArrayList<>();
			for (int i = 0; i < 10_000; i++) {
				held.add(manager.acquire(LeaseRequest.of("report", "" + i)));
			}
			System.out.printf("%d statements in %s with 10,000 leases%n", statements(server), THIRD_OF_A_LEASE);
			held.get(0).ensureHeld();
		}
	}

	@Test
	void followersDoNotAskAllTheTime() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager one = JdbcLocks.connect("shop", server.dataSource());
				QuorumLockManager two = JdbcLocks.connect("shop", server.dataSource())) {
			LeaderElection first = new QuorumLeaderElection(one, (role) -> FOLLOWER, (event) -> {
			});
			LeaderElection second = new QuorumLeaderElection(two, (role) -> FOLLOWER, (event) -> {
			});
			first.campaign("jobs");
			second.campaign("jobs");
			System.out.printf("%d statements in %s with a leader and a follower%n", statements(server),
					THIRD_OF_A_LEASE);
		}
	}

	private static long statements(PostgresServer server) {
		// The server counts with a delay
		pass(Duration.ofSeconds(3));
		long before = count(server);
		pass(THIRD_OF_A_LEASE);
		return count(server) - before;
	}

	private static void pass(Duration duration) {
		long end = System.nanoTime() + duration.toNanos();
		Await.until("the time has passed", Duration.ofMinutes(1), () -> System.nanoTime() - end > 0);
	}

	private static long count(PostgresServer server) {
		try (Connection connection = server.dataSource().getConnection();
				Statement statement = connection.createStatement();
				ResultSet rows = statement
					.executeQuery("select xact_commit from pg_stat_database where datname = 'postgres'")) {
			rows.next();
			return rows.getLong(1);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
