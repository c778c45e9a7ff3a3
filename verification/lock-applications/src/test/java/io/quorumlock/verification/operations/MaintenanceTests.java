package io.quorumlock.verification.operations;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A {@code VACUUM FULL} queues behind a console's open transaction, for a long time. */
@RealTime
@Installed("vacuumdb")
class MaintenanceTests {

	/** Longer than the pause between two registrations and a lease time together. */
	private static final Duration LOCKED_FOR = Duration.ofSeconds(95);

	private static final String QUEUED = "select 1 from pg_locks where mode = 'AccessExclusiveLock' and not granted";

	@Test
	void lockedInstancesAndTextsCostNoLockAndNoTransaction() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				BusyShop shop = new BusyShop(database.url());
				Lease batch = shop.hold("batch");
				Warnings warnings = new Warnings("io.quorumlock");
				Connection console = database.dataSource().getConnection();
				Statement statement = console.createStatement()) {
			console.setAutoCommit(false);
			statement.execute("select count(*) from lock_instance, lock_text");
			DatabaseTools tools = new DatabaseTools(database.url());
			List<Process> vacuums = List.of(tools.start("vacuumdb", "--full", "--table=lock_instance"),
					tools.start("vacuumdb", "--full", "--table=lock_text"));
			Await.until("both commands are queued", () -> database.query(QUEUED).size() == 2);
			Thread.sleep(LOCKED_FOR.toMillis());
			shop.awaitOrders();
			assertThat(shop.failures()).isEmpty();
			assertThat(warnings.messages()).noneMatch((message) -> message.contains("keeps trying to connect"));

			database.execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = "
					+ "current_database() and pid in (select pid from pg_locks where locktype = 'advisory')");
			shop.awaitOrders();
			shop.hold("after-the-reconnect").close();
			assertThat(batch.isHeld()).isTrue();
			assertThat(database.query(QUEUED)).hasSize(2);

			console.rollback();
			for (Process vacuum : vacuums) {
				DatabaseTools.finish(vacuum);
			}
			shop.awaitJob();
			assertThat(batch.isHeld()).isTrue();
		}
	}

}
