package io.quorumlock.spring.autoconfigure.redis;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockHealthContributorAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.OtherDatabaseAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.TransactionFenceAutoConfiguration;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Applications that change their Redis nodes in too large a step, and then meet a fault.
 * Each letter is a real server, and registrations have their usual lifetime of a minute.
 */
@RealTime
class NodeSetConflictTests {

	private static final LeaseRequest REPORT = LeaseRequest.of("report");

	private static final String TWICE = "Locks may be held twice";

	private final RedisQuorum servers = RedisQuorum.shared(5);

	private final RecordedLog log = new RecordedLog("io.quorumlock");

	/** The applications and proxies, the latest first. */
	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
		this.log.close();
		this.servers.close();
	}

	@Test
	void conflictOutlastsTheOnlySharedNodeUntilARestart() throws Exception {
		ConfigurableApplicationContext old = startAndAwaitNodes("old", uris("abc"));
		acquire(old);
		ConfigurableApplicationContext updated = start("new", uris("cde"));
		awaitHealth(updated, "not used until the instances agree");
		this.servers.server(2).kill();
		assertKeptOut(updated);
		old.close();
		updated.close();
		assertThat(acquire(start("new", uris("cde"))).isHeld()).isTrue();
	}

	@Test
	void conflictOutlastsAPartitionAndEndsAfterIt() throws Exception {
		FaultProxy oldToB = proxy(1);
		FaultProxy newToA = proxy(0);
		ConfigurableApplicationContext old = startAndAwaitNodes("old", uris("ac") + "," + oldToB.redisUri());
		Lease held = acquire(old);
		ConfigurableApplicationContext updated = start("new", uris("bd") + "," + newToA.redisUri());
		awaitHealth(updated, "not used until the instances agree", "nodesVoting=2");
		oldToB.refuse();
		newToA.refuse();
		assertKeptOut(updated);
		held.close();
		old.close();
		newToA.heal();
		awaitHealth(updated, "instancesAgree=true");
	}

	@Test
	void conflictOnANodeThatWasUnreachableAtTheStartIsReportedOnceItAnswers() {
		acquire(startAndAwaitNodes("old", uris("a")));
		FaultProxy newToA = proxy(0);
		newToA.refuse();
		ConfigurableApplicationContext updated = start("new", uris("bc") + "," + newToA.redisUri());
		acquire(updated);
		assertThat(health(updated)).contains("instancesAgree=false").doesNotContain(TWICE);
		newToA.heal();
		awaitHealth(updated, TWICE, "instance old needs 1 of");
		Await.until("it has warned", () -> !warnings().isEmpty());
	}

	@Test
	void instancesOnDifferentServersReportAConflictUntilOneServerStops() {
		FaultProxy moving = proxy(0);
		FaultProxy stale = proxy(0);
		ConfigurableApplicationContext stays = startAndAwaitNodes("stays", uris("bc") + "," + stale.redisUri());
		ConfigurableApplicationContext moves = startAndAwaitNodes("moves", uris("bc") + "," + moving.redisUri());
		moving.redirect(this.servers.server(3).port());
		moving.reset();
		awaitHealth(stays, "conflict=This instance and instance moves", "instancesAgree=false", "nodesVoting=2");
		awaitHealth(moves, "conflict=This instance and instance stays", "instancesAgree=false", "nodesVoting=2");
		this.servers.server(0).kill();
		awaitHealth(moves, "nodesVoting=3");
		assertThat(health(moves)).doesNotContain("conflict=");
	}

	@Test
	void fenceWarnsOnceOfInstancesWithoutACommonNode() {
		PostgresDatabase database = PostgresDatabase.create();
		this.resources.push(database);
		ConfigurableApplicationContext old = startFenced("old", "a", database);
		ConfigurableApplicationContext updated = startFenced("new", "b", database);
		for (int i = 0; i < 2; i++) {
			assertRefusedAfter(old, () -> writeUnderLock(updated));
		}
		assertThat(warnings()).singleElement().asString().contains("the fence has refused", "'lock.nodes'");
		assertThat(database.query("select to_regclass('lock_instance')")).containsOnlyNulls();
	}

	@Test
	void fenceDoesNotWarnOfALeaseThatTheStoreHasLost() {
		PostgresDatabase database = PostgresDatabase.create();
		this.resources.push(database);
		ConfigurableApplicationContext old = startFenced("old", "a", database);
		writeUnderLock(old);
		assertRefusedAfter(old, () -> {
			database.execute("update lock_fence set token = token * 2");
			this.servers.server(0).flushAll();
		});
		assertThat(warnings()).isEmpty();
	}

	@Test
	void deadNodeIsReplacedInOneDeployment() {
		ConfigurableApplicationContext old = startAndAwaitNodes("old", uris("abc"));
		this.servers.server(2).kill();
		ConfigurableApplicationContext updated = start("new", uris("abd"));
		acquire(updated).close();
		awaitHealth(updated, "nodesVoting=3", "instancesAgree=false");
		acquire(old).close();
		old.close();
		awaitHealth(updated, "instancesAgree=true");
		assertThat(warnings()).isEmpty();
	}

	/**
	 * Tries for longer than any report, registration or lease of the old instance lasts.
	 */
	private static void assertKeptOut(ConfigurableApplicationContext application) throws InterruptedException {
		for (int i = 0; i < 10; i++) {
			Thread.sleep(10_000);
			assertThat(attempt(application)).isEmpty();
		}
		awaitHealth(application, "a restart of this instance ends the conflict", "instancesAgree=false");
	}

	private static void assertRefusedAfter(ConfigurableApplicationContext application, Runnable overtaking) {
		LockManager locks = application.getBean(LockManager.class);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> locks.execute(REPORT, (lease) -> {
			CompletableFuture.runAsync(overtaking, (task) -> new Thread(task).start()).join();
			return write(application);
		}));
		// The store answers in order, so it has then answered the question of the fence
		locks.health().toCompletableFuture().join();
	}

	private static void writeUnderLock(ConfigurableApplicationContext application) {
		assertThatNoException()
			.isThrownBy(() -> application.getBean(LockManager.class).execute(REPORT, (lease) -> write(application)));
	}

	private static boolean write(ConfigurableApplicationContext application) {
		new TransactionTemplate(application.getBean(PlatformTransactionManager.class)).executeWithoutResult(
				(status) -> new JdbcTemplate(application.getBean(DataSource.class)).execute("select 1"));
		return true;
	}

	private static Lease acquire(ConfigurableApplicationContext application) {
		List<Lease> leases = new ArrayList<>();
		Await.until("it has the lock", () -> attempt(application).map(leases::add).isPresent());
		return leases.get(0);
	}

	private static Optional<Lease> attempt(ConfigurableApplicationContext application) {
		try {
			return application.getBean(LockManager.class).tryAcquire(REPORT);
		}
		catch (QuorumUnavailableException ex) {
			return Optional.empty();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private List<String> warnings() {
		return this.log.lines().stream().filter((line) -> line.contains(TWICE)).toList();
	}

	private static void awaitHealth(ConfigurableApplicationContext application, String... parts) {
		Await.sparinglyUntil("health says " + List.of(parts),
				() -> Stream.of(parts).allMatch(health(application)::contains));
	}

	private static String health(ConfigurableApplicationContext application) {
		return application.getBean("lockHealthContributor", HealthIndicator.class).health().toString();
	}

	private String uris(String nodes) {
		return nodes.chars().mapToObj((node) -> this.servers.uris().get(node - 'a')).collect(Collectors.joining(","));
	}

	private FaultProxy proxy(int server) {
		FaultProxy proxy = FaultProxy.start(this.servers.server(server).port());
		this.resources.push(proxy);
		return proxy;
	}

	private ConfigurableApplicationContext startFenced(String id, String nodes, PostgresDatabase database) {
		ConfigurableApplicationContext application = start(FencedApplication.class, id, uris(nodes),
				"lock.fence-transactions=true", "spring.datasource.url=" + database.url());
		awaitHealth(application, "nodesVoting=1");
		return application;
	}

	private ConfigurableApplicationContext startAndAwaitNodes(String id, String uris) {
		ConfigurableApplicationContext application = start(id, uris);
		awaitHealth(application, "instancesAgree=true");
		return application;
	}

	private ConfigurableApplicationContext start(String id, String uris) {
		return start(Application.class, id, uris);
	}

	private ConfigurableApplicationContext start(Class<?> type, String id, String uris, String... properties) {
		AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("spring.application.name=shop", "lock.instance-id=" + id, "lock.nodes=" + uris, "lock.node-timeout=3s")
			.and(properties)
			.applyTo(application);
		application.register(type);
		application.refresh();
		this.resources.push(application);
		return application;
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
			RedisLockAutoConfiguration.class, LockHealthContributorAutoConfiguration.class })
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Application.class)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
			OtherDatabaseAutoConfiguration.class, TransactionFenceAutoConfiguration.class })
	static class FencedApplication {

	}

}
