package io.quorumlock.jdbc.node;

import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lock managers on PostgreSQL.
 */
class JdbcLocksTests {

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
	void lockIsNotHandedToAnInstanceThatHasDied() throws Exception {
		try (QuorumLockManager ann = Managers.connect(database.dataSource())) {
			Lease held = ann.acquire(LeaseRequest.of("left"));
			SessionId session = new SessionId("session-of-the-dead-waiter");
			try (DatabaseClient bob = new DatabaseClient(database.dataSource()).connected()) {
				bob.on((node) -> node.subscribe("replies-to-bob", (text) -> {
				}));
				Await.until("the waiter listens", JdbcLocksTests::waiterListens);
				assertThat(bob.answers(
						new Operation.Open(session, TestTimeouts.LEASE_TIME.toMillis(), "bob", "replies-to-bob"),
						new Operation.Acquire(session, 1, "shop/left", Tokens.now(), 1, true)))
					.last()
					.isInstanceOf(Answer.Taken.class);
			}
			Await.until("the database has noticed that it is gone", () -> !waiterListens());
			held.close();
			assertThat(ann.tryAcquire(LeaseRequest.of("left"))).hasValueSatisfying(Lease::close);
		}
	}

	@Test
	void lockIsHandedToTheOneThatWaits() throws Exception {
		try (QuorumLockManager ann = Managers.connect(database.dataSource());
				QuorumLockManager bob = Managers.connect(database.dataSource())) {
			Lease held = ann.acquire(LeaseRequest.of("report"));
			assertThat(bob.tryAcquire(LeaseRequest.of("report"))).isEmpty();
			CompletableFuture<Lease> waiting = bob.acquireAsync(LeaseRequest.of("report")).toCompletableFuture();
			held.close();
			Lease next = waiting.get();
			assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
			next.close();
		}
	}

	@Test
	void managerWithTheDefaultSettingsLocksInItsNamespace() throws InterruptedException {
		try (PostgresDatabase own = PostgresDatabase.create();
				QuorumLockManager manager = JdbcLocks.connect("billing", own.dataSource())) {
			manager.acquire(LeaseRequest.of("invoices").withWaitTime(TestTimeouts.LIMIT)).close();
			assertThat(own.query("select name from lock_name where name <> ''")).containsExactly("billing/invoices");
		}
	}

	private static boolean waiterListens() {
		return !database
			.query("select 1 from pg_locks where locktype = 'advisory' and "
					+ "(classid::bigint << 32 | objid::bigint) = hashtextextended('replies-to-bob', 0)")
			.isEmpty();
	}

}
