package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Databases that were not set up with their defaults.
 */
@Tag("gate")
class UnusualDatabaseTests {

	@Test
	void lettersThatTheEncodingLacksAreLockedSavedAndFenced() throws Exception {
		try (PostgresDatabase server = PostgresDatabase.create()) {
			String old = server.name() + "_latin1";
			server.execute("create database " + old + " encoding 'LATIN1' locale 'C' template template0");
			PGSimpleDataSource database = new PGSimpleDataSource();
			database.setUrl(server.url());
			database.setDatabaseName(old);
			try (QuorumLockManager ann = Managers.connect(database);
					QuorumLockManager bob = Managers.connect(database);
					Connection connection = database.getConnection()) {
				Lease held = ann.acquire(LeaseRequest.of("city", "東京"));
				bob.acquire(LeaseRequest.of("city", "大阪")).close();
				bob.acquire(LeaseRequest.of("city", "Köln")).close();
				assertThat(bob.tryAcquire(LeaseRequest.of("city", "東京"))).isEmpty();
				CompletionStage<Lease> next = bob.acquireAsync(LeaseRequest.of("city", "東京"));
				requireAnyValueIsSaved(held.checkpoint("page"));
				held.close();
				next.toCompletableFuture().join().close();
				assertThat(new Fence("lock_").enter(connection, Fence.State.RUNNING, "shop/city/東京", 1, 1))
					.isEqualTo(Fence.Outcome.ENTERED);
				assertThat(connection.createStatement()
					.executeQuery("select from lock_name where name = 'shop/city/Köln'")
					.next()).isTrue();
			}
		}
	}

	private static void requireAnyValueIsSaved(Checkpoint checkpoint) {
		List<String> parts = List.of("\\", "u", "20ac", "€", "ö", "😀", " ", "\n", "\0", "$1");
		Random random = new Random(Cases.seed());
		for (int i = 0; i < Cases.count(20, 100); i++) {
			String text = random.ints(20, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
			checkpoint.save(text, TestTimeouts.LEASE_TIME);
			assertThat(checkpoint.read()).map(Checkpoint.Saved::text).hasValue(text);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "Oracle", "MSSQLServer", "DB2", "Derby", "HSQLDB", "MySQL", "MariaDB", "PostgreSQL",
			"STRICT", "LEGACY" })
	void heldLocksAreListedInEachModeOfH2(String mode) throws InterruptedException {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:" + mode + ";MODE=" + mode);
		try (QuorumLockManager locks = Managers.connect(database);
				Lease held = locks.acquire(LeaseRequest.of("report"));
				DatabaseClient client = new DatabaseClient(database).connected()) {
			assertThat(client.answers(new Operation.ListHeld("shop", Operation.ListHeld.BEGINNING)).toString())
				.contains("shop/" + held.lock());
		}
	}

	@Test
	@RealTime
	void idleListenerSendsNothing() {
		JdbcNodeSettings quick = new JdbcNodeSettings("lock_", true, Duration.ZERO, Duration.ZERO,
				Duration.ofMillis(500));
		try (PostgresDatabase server = PostgresDatabase.create();
				DatabaseClient client = new DatabaseClient(server.dataSource(), quick).connected()) {
			client.on((node) -> node.subscribe("news", (text) -> {
			}));
			Await.until("both connections rest for longer than a listener waits",
					() -> server.query("select pid from pg_stat_activity where datname = current_database() "
							+ "and state = 'idle' and state_change < now() - interval '2s'"),
					(seen) -> seen.size() == 2);
		}
	}

}
