package io.quorumlock.jdbc.node;

import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Behind PgBouncer, where each transaction may run on another connection.
 */
@Installed("pgbouncer")
class PgBouncerTests {

	@Test
	void statementsAreNotPreparedOnAConnectionOfOthers() {
		try (PostgresDatabase database = PostgresDatabase.create();
				InstalledServer pooler = InstalledServer.pgBouncer(database)) {
			DataSource dataSource = withTables(database, pooler);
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

	/** A quiet pooler serves all instances from one connection. */
	@Test
	void newInstanceThatCreatesTheTablesWaits() throws InterruptedException {
		try (PostgresDatabase database = PostgresDatabase.create();
				InstalledServer pooler = InstalledServer.pgBouncer(database)) {
			DataSource dataSource = withTables(database, pooler);
			try (QuorumLockManager ann = Managers.connect(dataSource);
					Lease held = ann.acquire(LeaseRequest.of("report"))) {
				database.execute("drop table lock_name, lock_session, lock_node, lock_usage, lock_instance");
				try (QuorumLockManager bob = Managers.connect(dataSource)) {
					assertThatExceptionOfType(QuorumUnavailableException.class)
						.isThrownBy(() -> bob.tryAcquire(LeaseRequest.of(held.lock())).ifPresent(Lease::close))
						.withMessageContaining("is quarantined");
				}
			}
		}
	}

	/** Behind a pooler, new tables would wait for a lease time. */
	static DataSource withTables(PostgresDatabase database, InstalledServer pooler) {
		JdbcLocks.connect(PatientSettings.of("shop", "first", 1), database.dataSource(), Managers.WITHOUT_ROLL_CALL)
			.close();
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(pooler.url());
		return dataSource;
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
		try (PostgresDatabase database = PostgresDatabase.create();
				InstalledServer pooler = InstalledServer.pgBouncer(database)) {
			DataSource dataSource = withTables(database, pooler);
			try (QuorumLockManager ann = Managers.connect(dataSource);
					QuorumLockManager bob = Managers.connect(dataSource)) {
				for (int i = 0; i < 20; i++) {
					Lease held = ann.acquire(LeaseRequest.of("report"));
					CompletableFuture<Lease> waiting = bob.acquireAsync(LeaseRequest.of("report"))
						.toCompletableFuture();
					held.close();
					Lease next = waiting.join();
					assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
					next.close();
				}
				assertThat(database.query("select pid from pg_locks join pg_stat_activity using (pid) "
						+ "where locktype = 'advisory' and datname = current_database()"))
					.isEmpty();
			}
		}
	}

}
