package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What it takes on PostgreSQL until the next instance that waits has a released lock.
 */
class HandOverTests {

	/** A waiter that does not ask again, so that only a message can tell it. */
	static final QuorumSettings QUIET = new QuorumSettings("shop", "bob", 1, TestTimeouts.LEASE_TIME,
			TestTimeouts.LEASE_TIME, null, TestTimeouts.NODE_TIMEOUT, PatientSettings.DRIFT,
			new RetrySettings(Duration.ofMinutes(30), 2, 0.5, Duration.ofMinutes(30)));

	private final RecordedStatements statements = new RecordedStatements();

	@Test
	void handOverTakesTwoStatementsOfTheHolderAndNoneOfTheWaiter() throws InterruptedException {
		try (PostgresDatabase database = PostgresDatabase.create();
				FaultProxy toBob = FaultProxy.start(database.port())) {
			PGSimpleDataSource proxied = new PGSimpleDataSource();
			proxied.setUrl(database.url());
			proxied.setPortNumbers(new int[] { toBob.port() });
			try (QuorumLockManager ann = Managers.connect(this.statements.of(database.dataSource()));
					QuorumLockManager bob = Managers.connect(QUIET, proxied)) {
				CallerLease held = (CallerLease) ann.acquire(LeaseRequest.of("report"));
				bob.acquire(LeaseRequest.of("other"));
				Await.until("both listen on their four channels",
						() -> database.query("select pid " + PostgresPushTests.SUBSCRIPTIONS),
						(seen) -> seen.size() == 8);
				CompletionStage<Lease> next = bob.acquireAsync(LeaseRequest.of("report"));
				Await.until("the holder knows", () -> held.lease().contendedForNanos() >= 0);
				toBob.drop(FaultProxy.Direction.TO_SERVER);
				this.statements.clear();
				held.release();
				Lease granted = next.toCompletableFuture().join();
				assertThat(this.statements.executed()).filteredOn((statement) -> statement.contains("report"))
					.hasSize(2);
				// A connection that has lost bytes is of no more use
				toBob.reset();
				toBob.heal();
				Voters.awaitAll(bob);
				granted.close();
			}
		}
	}

}
