package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.election.Leadership;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.Roles;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How many statements instances send while nothing happens.
 */
class IdleStatementsTests {

	private static final SessionId SESSION = new SessionId("session-of-a-holder");

	private static final long LEASE_MILLIS = TestTimeouts.LEASE_TIME.toMillis();

	private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

	private final RecordedStatements statements = new RecordedStatements();

	/** That the engine renews sessions and not leases is part of its own tests. */
	@Test
	void manyLeasesAreRenewedTogether() {
		try (PostgresDatabase database = PostgresDatabase.create();
				DatabaseClient client = new DatabaseClient(this.statements.of(database.dataSource())).connected()) {
			client.answers(new Operation.Open(SESSION, LEASE_MILLIS, "holder", "replies"));
			long token = Tokens.now();
			Operation[] leases = IntStream.range(0, Cases.count(1000, 10_000))
				.mapToObj((i) -> new Operation.Acquire(SESSION, i, "shop/report/" + i, token, 1, false))
				.toArray(Operation[]::new);
			assertThat(client.answers(leases)).containsOnly(new Answer.Granted());
			String versions = "select md5(string_agg(xmin::text, ',' order by name)) from lock_name";
			List<String> before = database.query(versions);

			this.statements.clear();
			assertThat(client.answers(new Operation.Renew(SESSION, 2 * LEASE_MILLIS))).containsExactly(new Answer.Ok());

			assertThat(this.statements.executed()).filteredOn((statement) -> statement.contains(SESSION.reveal()))
				.as("one statement reads the session, and one prolongs it")
				.hasSize(2);
			assertThat(database.query(versions)).as("no row of a lock is written").isEqualTo(before);
		}
	}

	/** A slow machine only spreads the same statements over more intervals. */
	@Test
	@RealTime
	void followersDoNotAskAllTheTime() throws InterruptedException {
		try (PostgresDatabase database = PostgresDatabase.create();
				QuorumLockManager one = Managers.connect(this.statements.of(database.dataSource()));
				QuorumLockManager two = Managers.connect(this.statements.of(database.dataSource()));
				QuorumLeaderElection first = election(one);
				QuorumLeaderElection second = election(two)) {
			Leadership leader = first.campaign("jobs");
			Await.until("the first instance leads", leader::isLeader);
			Leadership follower = second.campaign("jobs");
			Await.until("the second instance knows the leader", () -> follower.leader().isPresent());

			long start = System.nanoTime();
			this.statements.clear();
			Await.until("the follower has asked often", () -> this.statements.executed(), (seen) -> seen.size() >= 20);
			List<String> executed = this.statements.executed();
			long intervals = Duration.ofNanos(System.nanoTime() - start).dividedBy(RETRY_INTERVAL) + 1;

			// The follower asks once in an interval, and the rest is room for its start
			assertThat(executed).hasSizeLessThanOrEqualTo(Math.toIntExact(4 * intervals));
			assertThat(follower.isLeader()).isFalse();
		}
	}

	private static QuorumLeaderElection election(QuorumLockManager manager) {
		return new QuorumLeaderElection(manager,
				(role) -> Roles.withLease(RoleSettings.defaults(), null, RETRY_INTERVAL), (event) -> {
				});
	}

}
