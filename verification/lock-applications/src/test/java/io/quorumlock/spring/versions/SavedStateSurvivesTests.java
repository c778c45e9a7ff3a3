package io.quorumlock.spring.versions;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A pause, a last run and a checkpoint survive a crash or a failover of the database
 * while no instance is running.
 */
@RealTime
class SavedStateSurvivesTests {

	@Test
	void postgresCrashes() throws InterruptedException {
		try (PostgresServer server = PostgresServer.start()) {
			save(server.url());
			crash(server);
			assertRemembered(server.url());
		}
	}

	@Test
	void synchronousStandbyIsPromoted() throws InterruptedException {
		try (PostgresServer primary = PostgresServer.start(); PostgresServer standby = primary.standby()) {
			primary.execute("alter system set synchronous_standby_names = '*'");
			primary.execute("select pg_reload_conf()");
			Await.until("the standby is synchronous",
					() -> primary.query("select sync_state from pg_stat_replication").contains("sync"));
			save(primary.url());
			primary.crash();
			standby.promote();
			assertRemembered(standby.url());
		}
	}

	@Test
	@Installed("mariadbd")
	void mariaDbCrashes() throws InterruptedException {
		try (InstalledServer server = InstalledServer.mariaDb()) {
			save(server.url());
			server.crash();
			server.restart();
			assertRemembered(server.url());
		}
	}

	@Test
	void h2IsOpenedAgain(@TempDir Path folder) throws InterruptedException {
		String url = "jdbc:h2:" + folder.resolve("shop");
		save(url);
		assertRemembered(url);
	}

	@Test
	void stateOfVersion04SurvivesAfterAnUpgradeAndARollback(@TempDir Path folder) throws Exception {
		try (PostgresServer server = PostgresServer.start();
				CounterInstance release = CounterInstance.released("0.4", folder.resolve("number"),
						CounterApplication.Job.RUN::equals)) {
			String startRelease = "start " + String.join(" ", arguments(server.url(), "first"));
			release.run(startRelease);
			release.run("catalog pause");
			release.run("keep");
			start(server.url(), "upgraded").close();
			release.kill();
			crash(server);
			assertRemembered(server.url());
			try (CounterInstance rolledBack = CounterInstance.released("0.4", folder.resolve("number"),
					(line) -> false)) {
				rolledBack.run(startRelease);
				rolledBack.awaitPauseOf("first");
				rolledBack.run("catalog resume");
			}
			try (ConfigurableApplicationContext context = start(server.url(), "upgraded-again")) {
				assertThat(context.getBean(Catalog.class).answer(List.of("paused-by"))).isEqualTo("nobody");
			}
		}
	}

	private static void crash(PostgresServer server) {
		server.crash();
		server.restart();
		assertThat(server.query("select name from lock_name")).isEmpty();
	}

	private static void save(String url) throws InterruptedException {
		try (ConfigurableApplicationContext context = start(url, "first")) {
			context.getBean(Catalog.class).answer(List.of("pause"));
			context.getBean(CounterApplication.class).save();
		}
	}

	private static void assertRemembered(String url) throws InterruptedException {
		try (ConfigurableApplicationContext context = start(url, "second");
				Lease lease = context.getBean(LockManager.class)
					.acquire(LeaseRequest.of(CounterApplication.RELEASED))) {
			assertThat(lease.checkpoint("page").read()).map(Checkpoint.Saved::text).hasValue("17");
			Catalog catalog = context.getBean(Catalog.class);
			catalog.answer(List.of("tick"));
			context.getBean(CounterApplication.class).callJob();
			assertThat(catalog.answer(List.of("paused-by"))).isEqualTo("first");
			assertThat(context.getBean(JobCoordinator.class).readStatus("runHourly").join().last().instance())
				.isEqualTo("first");
			assertThat(catalog.answer(List.of("work"))).isEqualTo("[]");
			assertThat(context.getBean(CounterApplication.Job.class).hasRun()).isFalse();
		}
	}

	private static ConfigurableApplicationContext start(String url, String instance) {
		return CounterApplication.start(arguments(url, instance));
	}

	/** Without a restart guard, the next instance need not wait for the long leases. */
	private static String[] arguments(String url, String instance) {
		return Stream
			.concat(Store.patientArguments().stream(),
					Stream.of("--lock.nodes=datasource", "--spring.datasource.url=" + url, "--lock.namespace=shop",
							"--lock.instance-id=" + instance, "--lock.restart-guard=0", Catalog.ARGUMENT))
			.toArray(String[]::new);
	}

}
