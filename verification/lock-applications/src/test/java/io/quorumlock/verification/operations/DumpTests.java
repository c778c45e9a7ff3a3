package io.quorumlock.verification.operations;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator takes and restores dumps with the usual tools, under a busy application.
 */
@RealTime
class DumpTests {

	private static final String SHORT_QUARANTINE = "lock.lease-time=8s";

	/** Longer than a statement for locks is repeated, and than a renewal is due. */
	private static final long SLOW_DUMP_MILLIS = 12_000;

	/** The pause stands for the many tables and rows of a real database. */
	@ParameterizedTest
	@ValueSource(strings = { "DROP TABLE IF EXISTS public.lock_name", "CREATE TABLE public.lock_fence",
			"COPY public.lock_name", "ALTER TABLE ONLY public.lock_session" })
	@Installed({ "pg_dump", "psql" })
	void restoreOfPostgresSucceedsAndLocksReturn(String slowStep) throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				BusyShop shop = new BusyShop(database.url(), SHORT_QUARANTINE)) {
			Lease batch = shop.hold("batch");
			DatabaseTools tools = new DatabaseTools(database.url());
			batch.checkpoint("page").save("17", Duration.ofDays(1));
			String dump = tools.run("", "pg_dump", "--clean", "--if-exists");
			assertThat(shop.failures()).as("a backup does no harm").isEmpty();
			assertThat(batch.isHeld()).isTrue();
			// A transaction on dropped tables can be part of a deadlock with any restore
			shop.stopTransactions();
			int step = dump.lastIndexOf(slowStep);
			tools.run(dump.substring(0, step) + "select pg_sleep(4);\n" + dump.substring(step), "psql", "-X", "-q",
					"--set=ON_ERROR_STOP=1");
			assertRecovers(shop, batch);
			assertThat(shop.hold("batch").checkpoint("page").read().orElseThrow().text()).isEqualTo("17");
		}
	}

	@Test
	@Installed({ "pg_dump", "pg_restore" })
	void parallelRestoreSucceedsAndLocksReturn(@TempDir Path directory) throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				BusyShop shop = new BusyShop(database.url(), SHORT_QUARANTINE)) {
			Lease batch = shop.hold("batch");
			DatabaseTools tools = new DatabaseTools(database.url());
			String file = directory.resolve("shop.dump").toString();
			database.execute("create table archive as select generate_series(1, 1000000) as id");
			tools.run("", "pg_dump", "--format=custom", "--file=" + file);
			shop.stopTransactions();
			tools.run("", "pg_restore", "--clean", "--if-exists", "--jobs=3", "--exit-on-error", file);
			assertRecovers(shop, batch);
		}
	}

	@Test
	@Installed({ "mariadbd", "mariadb-dump", "mariadb" })
	void restoreOfMariaDbSucceedsAndLocksReturn() throws Exception {
		String url = SharedDatabases.mariaDb();
		try (BusyShop shop = new BusyShop(url, SHORT_QUARANTINE)) {
			Lease batch = shop.hold("batch");
			DatabaseTools tools = new DatabaseTools(url);
			String dump = tools.run("", "mariadb-dump", "--single-transaction", "--replace");
			for (String pause : List.of("0", "0.005", "0.02", "0.5")) {
				String sleep = "do sleep(" + pause + ");\n";
				tools.run(dump.replace("CREATE TABLE `lock_", sleep + "CREATE TABLE `lock_")
					.replace("LOCK TABLES `lock_", sleep + "LOCK TABLES `lock_"), "mariadb");
				shop.awaitOrders();
			}
			assertRecovers(shop, batch);
		}
	}

	@Test
	@Installed({ "mariadbd", "mariadb-dump" })
	void dumpThatLocksTheTablesIsNamedAndItsRemedyHelps() throws Exception {
		String url = SharedDatabases.mariaDb();
		try (BusyShop shop = new BusyShop(url);
				Lease batch = shop.hold("batch");
				Warnings warnings = new Warnings("io.quorumlock")) {
			DatabaseTools tools = new DatabaseTools(url);
			shop.jdbc().execute("create table archive as select seq, repeat('x', 200) as text from seq_1_to_200000");

			Process dump = tools.start("mariadb-dump", "--single-transaction");
			Thread.sleep(SLOW_DUMP_MILLIS);
			shop.awaitOrders();
			assertThat(dump.isAlive()).isTrue();
			DatabaseTools.finish(dump);
			assertThat(shop.failures()).isEmpty();
			assertThat(batch.isHeld()).isTrue();

			shop.stopTransactions();
			dump = tools.start("mariadb-dump");
			Await.until("the lock is lost", () -> !batch.isHeld());
			DatabaseTools.finish(dump);
			List<String> messages = warnings.messages();
			assertThat(messages).anyMatch((message) -> message.contains("with --single-transaction"))
				.noneMatch((message) -> message.contains("firewall"));
			shop.awaitOrders();
		}
	}

	private static void assertRecovers(BusyShop shop, Lease formerBatch) {
		// The lock outlasts a restore that is shorter than its lease
		formerBatch.release().toCompletableFuture().exceptionally((lost) -> null).join();
		shop.awaitOrders();
		shop.awaitJob();
	}

}
