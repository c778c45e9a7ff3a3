package io.quorumlock.jdbc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Behind PgBouncer, where each transaction may run on another connection.
 */
@Tag("once")
@Tag("slow")
@EnabledIf("isInstalled")
class PgBouncerTests {

	static boolean isInstalled() {
		return InstalledServer.find("pgbouncer").isPresent();
	}

	@Test
	void statementsAreNotPreparedOnAConnectionOfOthers() {
		try (PostgresServer server = PostgresServer.start();
				InstalledServer pooler = InstalledServer.pgBouncer(server)) {
			PGSimpleDataSource dataSource = new PGSimpleDataSource();
			dataSource.setUrl(pooler.url());
			try (DatabaseClient ann = new DatabaseClient(dataSource).connected();
					DatabaseClient bob = new DatabaseClient(dataSource).connected()) {
				// The first statement of each has the same name, and not the same text
				CompletableFuture<Void> first = CompletableFuture.runAsync(
						() -> run(ann, new Operation.QueryOwner("a"), new Operation.Announce("channel", "text")),
						(task) -> new Thread(task).start());
				run(bob, new Operation.Announce("channel", "text"), new Operation.QueryOwner("a"));
				first.join();
			}
		}
	}

	private static void run(DatabaseClient client, Operation... operations) {
		for (Operation operation : operations) {
			for (int i = 0; i < 200; i++) {
				assertThat(client.answers(operation)).doesNotHaveAnyElementsOfTypes(Answer.Failed.class);
			}
		}
	}

	@Test
	void locksAreWaitedForByPolling() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				InstalledServer pooler = InstalledServer.pgBouncer(server)) {
			PGSimpleDataSource dataSource = new PGSimpleDataSource();
			dataSource.setUrl(pooler.url());
			try (QuorumLockManager ann = JdbcLocks.connect("shop", dataSource);
					QuorumLockManager bob = JdbcLocks.connect("shop", dataSource)) {
				for (int i = 0; i < 20; i++) {
					Lease held = ann.acquire(LeaseRequest.of("report"));
					CompletableFuture<Lease> waiting = bob
						.acquireAsync(LeaseRequest.of("report").withWaitTime(Duration.ofSeconds(30)))
						.toCompletableFuture();
					held.close();
					Lease next = waiting.join();
					assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
					next.close();
				}
				assertThat(server.query("select pid from pg_locks where locktype = 'advisory'")).isEmpty();
			}
		}
	}

}
