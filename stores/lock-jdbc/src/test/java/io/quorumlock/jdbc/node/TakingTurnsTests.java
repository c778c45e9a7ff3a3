package io.quorumlock.jdbc.node;

import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * On a database without messages, a busy instance lets another one have its turn.
 */
class TakingTurnsTests {

	private static final LeaseRequest REPORT = LeaseRequest.of("report");

	/** Half as many callers as the tokens of one lease would serve. */
	private static final int MANY_CALLERS = 8192;

	private static DataSource h2(String name) {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:" + name);
		return dataSource;
	}

	@Test
	void leaseThatIsHandedFromCallerToCallerGoesToTheWaitingInstance() throws InterruptedException {
		DataSource dataSource = h2("handed-on");
		try (QuorumLockManager ann = Managers.connect(dataSource);
				QuorumLockManager bob = Managers.connect(dataSource)) {
			Lease held = ann.acquire(REPORT);
			// The first lease has only a few tokens
			for (int i = 0; i < 20; i++) {
				held = handOn(ann, held).join();
			}
			CompletableFuture<Lease> waiting = bob.acquireAsync(REPORT).toCompletableFuture();
			CompletableFuture<Lease> next = CompletableFuture.completedFuture(held);
			for (int callers = 0; !waiting.isDone(); callers++) {
				assertThat(callers).as("callers that have overtaken the other instance").isLessThan(MANY_CALLERS);
				// Holds at any speed: the longer a caller works, the fewer overtake
				Thread.sleep(5);
				next = handOn(ann, next.join());
				CompletableFuture.anyOf(next, waiting).join();
			}
			assertThat(next).isNotDone();
			waiting.join().close();
			next.join().close();
		}
	}

	private static CompletableFuture<Lease> handOn(QuorumLockManager manager, Lease held) {
		CompletableFuture<Lease> next = manager.acquireAsync(REPORT).toCompletableFuture();
		held.release();
		return next;
	}

	@Test
	void retainedLeaseGoesToTheWaitingInstance() throws InterruptedException {
		DataSource dataSource = h2("retained");
		try (QuorumLockManager ann = Managers.connect(dataSource);
				QuorumLockManager bob = Managers.connect(dataSource)) {
			Lease retained = ann.acquire(REPORT.withRetain(TestTimeouts.LEASE_TIME));
			retained.close();
			try (Lease next = bob.acquire(REPORT)) {
				assertThat(next.fencingToken()).isGreaterThan(retained.fencingToken());
			}
		}
	}

	/** No instance listens behind a pooler, which must not be taken for its death. */
	@Test
	@Installed("pgbouncer")
	void releaseBehindAPoolerGrantsTheLockToTheWaitingInstance() throws InterruptedException {
		try (PostgresDatabase database = PostgresDatabase.create();
				InstalledServer pooler = InstalledServer.pgBouncer(database)) {
			DataSource dataSource = PgBouncerTests.withTables(database, pooler);
			try (QuorumLockManager ann = Managers.connect(dataSource);
					QuorumLockManager bob = Managers.connect(HandOverTests.QUIET, dataSource)) {
				Lease held = ann.acquire(REPORT);
				CompletableFuture<Lease> waiting = bob.acquireAsync(REPORT).toCompletableFuture();
				Await.until("the other instance waits",
						() -> !database.query("select name from lock_name where queue is not null").isEmpty());
				held.close();
				assertThat(database.query("select holder from lock_name where name = 'shop/report'"))
					.containsExactly("bob");
				waiting.cancel(false);
			}
		}
	}

}
