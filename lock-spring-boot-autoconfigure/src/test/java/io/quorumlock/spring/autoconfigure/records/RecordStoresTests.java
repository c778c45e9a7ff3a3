package io.quorumlock.spring.autoconfigure.records;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.mongodb.client.MongoDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Requests;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.WebServer;
import io.quorumlock.spring.autoconfigure.actuate.LeadershipEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockConsoleEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockHealthContributorAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockJobsEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LocksEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.etcd.EtcdLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.mongodb.MongoLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.mongodb.OtherMongoAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.metrics.binder.LockMetrics;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.data.mongodb.autoconfigure.DataMongoAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.boot.test.context.runner.AbstractApplicationContextRunner;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.server.context.ServerPortInfoApplicationContextInitializer;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests a small application on a real MongoDB and on a real etcd. */
@Installed({ "mongod", "etcd" })
@Tag("gate")
class RecordStoresTests {

	/** Names the database, or the prefix, and the namespace of one test. */
	private final String name = "shop" + UUID.randomUUID().toString().substring(0, 8);

	@ParameterizedTest
	@ValueSource(strings = { "mongodb", "etcd" })
	void everyFeatureWorks(String store) {
		WebApplicationContextRunner runner = new WebApplicationContextRunner(
				AnnotationConfigServletWebServerApplicationContext::new)
			.withInitializer(new ServerPortInfoApplicationContextInitializer())
			.withUserConfiguration(WebServer.class)
			.withBean(SimpleMeterRegistry.class)
			.withConfiguration(AutoConfigurations.of(LockMetricsAutoConfiguration.class,
					LockHealthContributorAutoConfiguration.class, LocksEndpointAutoConfiguration.class,
					LeadershipEndpointAutoConfiguration.class, LockJobsEndpointAutoConfiguration.class,
					LockConsoleEndpointAutoConfiguration.class))
			.withPropertyValues("server.port=0", "management.endpoints.web.exposure.include=*");
		String[] nodes = store.equals("etcd") ? new String[] { "lock.nodes=" + etcd() } : new String[0];
		application(new ApplicationContextRunner(), "one").withUserConfiguration(Shop.class)
			.withPropertyValues(nodes)
			.run((one) -> application(runner, "two").withUserConfiguration(Shop.class)
				.withPropertyValues(nodes)
				.run((two) -> {
					locksAndPermits(one, two);
					checkpoints(one, two);
					roles(one, two);
					jobs(one, two);
					operations(one, two, store);
				}));
	}

	private static void locksAndPermits(ApplicationContext one, ApplicationContext two) throws InterruptedException {
		one.getBean(Shop.class).transfer("a", "b", () -> {
			assertTaken(two, LeaseRequest.of("accounts", "a"));
			assertTaken(two, LeaseRequest.of("accounts", "b"));
			locks(two).acquireAsync(LeaseRequest.of("accounts", "c")).toCompletableFuture().join().close();
		});
		locks(two).acquire(LeaseRequest.of("accounts", "a")).close();
		LeaseRequest exports = LeaseRequest.of("exports").withPermits(2);
		Lease first = locks(one).acquire(exports);
		Lease second = locks(two).acquire(exports);
		assertTaken(one, exports);
		CompletionStage<Lease> third = locks(one).acquireAsync(exports);
		second.close();
		third.toCompletableFuture().join().close();
		first.close();
	}

	private static void checkpoints(ApplicationContext one, ApplicationContext two) throws InterruptedException {
		try (Lease lease = locks(one).acquire(LeaseRequest.of("import"))) {
			lease.checkpoint("position").save("42", Duration.ofDays(1));
		}
		try (Lease lease = locks(two).acquire(LeaseRequest.of("import"))) {
			assertThat(lease.checkpoint("position").read()).map(Checkpoint.Saved::text).contains("42");
		}
	}

	private static void roles(ApplicationContext one, ApplicationContext two) {
		Leadership first = one.getBean(LeaderElection.class).campaign("reports");
		Await.until("the first leads", first::isLeader);
		Leadership second = two.getBean(LeaderElection.class).campaign("reports");
		Await.until("the second knows the leader", () -> second.leader().isPresent());
		assertThat(second.isLeader()).isFalse();
		first.command(LeadershipCommand.StepDown.now()).toCompletableFuture().join();
		Await.until("the second leads", second::isLeader);
	}

	private static void jobs(ApplicationContext one, ApplicationContext two) {
		Supplier<JobStatus> seen = () -> two.getBean(JobCoordinator.class).readStatus("sync").join();
		one.getBean(Jobs.class).run("sync");
		Await.until("the history has the run",
				() -> seen.get().runs().stream().anyMatch((run) -> run.outcome() == HistoryEntry.Outcome.SUCCEEDED));
		assertThat(one.getBean(Jobs.class).pause("sync", null)).isEmpty();
		assertThat(seen.get().paused()).isNotNull();
		two.getBean(Jobs.class).resume("sync");
		assertThat(seen.get().paused()).isNull();
	}

	private static void operations(ApplicationContext one, ApplicationContext two, String store)
			throws InterruptedException {
		HealthIndicator health = two.getBean("lockHealthContributor", HealthIndicator.class);
		assertThat(health.health().toString()).startsWith("UP").contains(store);
		MeterRegistry meters = two.getBean(MeterRegistry.class);
		two.getBean(LockMetrics.class).bindTo(meters);
		assertThat(meters.get("lock.node.usable").tag("node", store).gauge().value()).isOne();
		Await.until("the instances agree", () -> meters.get("lock.instances.agree").gauge().value() == 1);
		Lease lease = locks(one).acquire(LeaseRequest.of("orders", "42"));
		Await.until("the console shows the store, both instances, the other one's lock, the role and the job", () -> {
			String page = Requests.get(two, "/actuator/lockconsole").join().body();
			return Stream
				.of("data-lock=\"orders/42\"", "data-role=\"reports\"", "sync", "data-instance=\"one\"",
						"data-instance=\"two\"", store.equals("etcd") ? "etcd is up" : "MongoDB is up")
				.allMatch(page::contains);
		});
		lease.close();
	}

	@Test
	@Tag("slow")
	void locksMoveBetweenAnyStoresWithoutAStop() {
		try (RedisServer redis = RedisServer.shared()) {
			List<String> steps = List.of("datasource", "datasource,mongodb", "mongodb", "mongodb," + etcd(), etcd(),
					redis.uri() + "," + etcd(), redis.uri());
			for (int i = 1; i < steps.size(); i++) {
				ApplicationContextRunner after = listing(steps.get(i), "new");
				listing(steps.get(i - 1), "old").run((one) -> after.run((two) -> {
					excludes(one, two);
					excludes(two, one);
				}));
			}
		}
	}

	private ApplicationContextRunner listing(String nodes, String instance) {
		return application(new ApplicationContextRunner(), instance).withPropertyValues("lock.nodes=" + nodes,
				"lock.restart-guard=0", "lock.jdbc.url=jdbc:h2:mem:" + this.name + ";DB_CLOSE_DELAY=-1");
	}

	private static void excludes(ApplicationContext holder, ApplicationContext other) throws InterruptedException {
		Lease lease = locks(holder).acquire(LeaseRequest.of("report"));
		assertTaken(other, LeaseRequest.of("report"));
		lease.close();
	}

	@Test
	@Tag("slow")
	void addingADataSourceStopsTheRollout() {
		ApplicationContextRunner withDatabase = application(new ApplicationContextRunner(), "new")
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class));
		MongoDatabase database = MongoReplicaSet.shared().primary().client().getDatabase(this.name);
		withDatabase.run((context) -> assertThat(context).hasNotFailed());
		assertThat(database.listCollectionNames()).isEmpty();
		application(new ApplicationContextRunner(), "old").run((old) -> {
			appearAsAnotherProcess(database);
			withDatabase.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("instance old keeps the same locks in 'mongodb'", "set 'lock.nodes=mongodb'",
						"first roll out 'lock.nodes=mongodb,datasource'"));
		});
	}

	/** Copies the entry of an instance, because instances of one process are ignored. */
	private static void appearAsAnotherProcess(MongoDatabase database) {
		var records = database.getCollection("lock_records");
		Document entry = records.find(Document.parse("{_id: {$regex: '/old/'}}")).first();
		records.insertOne(
				entry.append("_id", entry.getString("_id").replaceFirst("/old/\\w{16}", "/old/" + "1".repeat(16))));
	}

	private <R extends AbstractApplicationContextRunner<R, ?, ?>> R application(R runner, String instance) {
		return runner.withInitializer(new Unhurried())
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, MongoAutoConfiguration.class,
					DataMongoAutoConfiguration.class, LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
					JdbcLockAutoConfiguration.class, MongoLockAutoConfiguration.class,
					OtherMongoAutoConfiguration.class, EtcdLockAutoConfiguration.class))
			.withPropertyValues("spring.mongodb.uri=" + MongoReplicaSet.shared().uri(this.name),
					"lock.etcd.prefix=" + this.name + "/", "lock.namespace=" + this.name,
					"lock.instance-id=" + instance);
	}

	private static String etcd() {
		return "etcd://127.0.0.1:" + EtcdServer.shared().port();
	}

	private static LockManager locks(ApplicationContext context) {
		return context.getBean(LockManager.class);
	}

	private static void assertTaken(ApplicationContext context, LeaseRequest request) {
		assertThatExceptionOfType(LockNotAcquiredException.class)
			.isThrownBy(() -> locks(context).acquire(request.withWaitTime(Duration.ZERO)));
	}

	@EnableScheduling
	static class Shop {

		@DistributedLock(name = "accounts", key = "{#from, #to}")
		void transfer(String from, String to, Runnable work) {
			work.run();
		}

		/** Is not due while a test runs. */
		@Scheduled(initialDelayString = "1d", fixedDelayString = "1d")
		@DistributedLock("sync")
		void sync() {
		}

	}

}
