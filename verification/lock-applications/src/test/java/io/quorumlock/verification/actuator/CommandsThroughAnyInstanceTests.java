package io.quorumlock.verification.actuator;

import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.spring.autoconfigure.Requests;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.WebServer;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three applications, whose operator sends each command over HTTP to an instance that
 * neither leads nor holds the lock. Every store has to pass the same walk. The commands
 * concern different roles, so that they can wait for the same poll.
 */
@Installed({ "mysqld", "mariadbd", "pgbouncer" })
class CommandsThroughAnyInstanceTests {

	private static final List<String> ROLES = List.of("steps-down", "transferred", "jobs", "preferred", "turns");

	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	private final List<String> runs = new CopyOnWriteArrayList<>();

	private List<String> store;

	@AfterEach
	void close() throws Exception {
		while (!this.resources.isEmpty()) {
			this.resources.pop().close();
		}
	}

	@Tag("gate")
	@ParameterizedTest
	@ValueSource(strings = { "PostgreSQL", "MySQL" })
	void commandsAndPreferencesTakeEffect(String product) throws Exception {
		walk(product);
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "MariaDB", "H2", "PgBouncer", "Redis" })
	void commandsAndPreferencesTakeEffectOnTheOtherStores(String product) throws Exception {
		walk(product);
	}

	private void walk(String product) throws Exception {
		use(product);
		ConfigurableApplicationContext a = start("a", "unrestricted");
		ROLES.forEach((role) -> Await.until("a leads " + role, role(a, role)::isLeader));
		Lease lease = a.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "42"));
		ConfigurableApplicationContext b = start("b", "unrestricted");
		ConfigurableApplicationContext c = start("c", "unrestricted", "--lock.leader.roles.preferred.priority=10");
		for (ConfigurableApplicationContext each : List.of(a, b, c)) {
			Await.sparinglyUntil("all candidates are shown",
					() -> Requests.get(each, "/actuator/leadership/transferred").join().body(),
					(body) -> Stream.of("a", "b", "c")
						.allMatch((id) -> body.contains("{\"instanceId\":\"" + id + "\",\"priority\"")));
		}
		Await.until("b knows the leader",
				() -> role(b, "steps-down").leader().isPresent() && role(b, "transferred").leader().isPresent());
		long term = role(a, "steps-down").term().orElseThrow().value();
		assertThat(post(b, "leadership/steps-down", "action", "stepDown", "expectedTerm", term - 1)).startsWith("409");
		assertThat(post(b, "leadership/transferred", "action", "transfer", "to", "nobody")).startsWith("422");
		assertThat(post(b, "locks/orders", "key", "42", "token", lease.fencingToken().value() - 1)).startsWith("409");

		assertThat(post(b, "leadership/steps-down", "action", "stepDown", "expectedTerm", term, "cooldown", "1h"))
			.startsWith("202")
			.contains("the leader a");
		assertThat(post(b, "leadership/transferred", "action", "transfer", "to", "c")).startsWith("202");
		// A leader that is too slow to agree causes a refusal, which has no effect
		Await.until("the run is forwarded", () -> post(b, "lockjobs/report", "action", "run"),
				(answer) -> answer.startsWith("202") && answer.contains("the leader a"));
		assertThat(post(b, "locks/orders", "key", "42", "token", lease.fencingToken().value())).startsWith("202");
		Await.until("another instance leads",
				() -> role(b, "steps-down").isLeader() || role(c, "steps-down").isLeader());
		Await.until("the successor leads", role(c, "transferred")::isLeader);
		Await.until("the job has run", () -> !this.runs.isEmpty());
		Await.until("the lock is taken away", () -> !lease.isHeld());
		Await.until("the preferred instance leads", role(c, "preferred")::isLeader);
		Await.until("the tenure has ended", () -> role(b, "turns").isLeader() || role(c, "turns").isLeader());

		assertThat(post(c, "leadership/transferred", "action", "transfer", "to", "b")).startsWith("200");
		Await.until("the next successor leads", role(b, "transferred")::isLeader);
		assertThat(post(a, "lockjobs/report", "action", "run")).startsWith("204");
		Await.until("the leader has run the job", () -> this.runs.size() > 1);
		assertThat(this.runs).containsExactly("a", "a");
	}

	@Tag("gate")
	@Test
	void instanceWithoutAccessIsNamedAndLeftAlone() throws Exception {
		use("H2");
		ConfigurableApplicationContext a = start("a", "read-only");
		Await.until("a leads", role(a, "jobs")::isLeader);
		ConfigurableApplicationContext b = start("b", "unrestricted");
		try (Lease lease = a.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "42"))) {
			assertThat(post(b, "locks/orders", "key", "42", "token", lease.fencingToken().value())).startsWith("409")
				.contains("UNREACHABLE", "instance a holds the lock", "management.endpoint.locks.access: unrestricted");
		}
		assertThat(post(b, "lockjobs/report", "action", "run")).startsWith("409")
			.contains("UNREACHABLE", "the leader a", "management.endpoint.lockjobs.access: unrestricted");
		assertThat(post(a, "lockjobs/report", "action", "run")).startsWith("405");
		assertThat(this.runs).isEmpty();
	}

	@Tag("gate")
	@Test
	void instanceThatDoesNotCampaignForwardsCommands() throws Exception {
		use("H2");
		ConfigurableApplicationContext a = start("a", "unrestricted");
		Await.until("a leads", role(a, "steps-down")::isLeader);
		ConfigurableApplicationContext b = start("b", "unrestricted", "--lock.leader.enabled=false");
		assertThat(post(b, "leadership/steps-down", "action", "pause")).startsWith("404");
		assertThat(post(b, "leadership/no-such-role", "action", "stepDown")).startsWith("404");
		assertThat(post(b, "leadership/steps-down", "action", "stepDown")).startsWith("202");
	}

	@Tag("gate")
	@Test
	void answerToAForcedReleaseSaysThatAnOpenTransactionStillBlocksTheLock() throws Exception {
		use("H2");
		ConfigurableApplicationContext a = start("a", "unrestricted");
		ConfigurableApplicationContext b = start("b", "unrestricted");
		try (Lease plain = a.getBean(LockManager.class).acquire(LeaseRequest.of("plain"))) {
			assertThat(post(a, "locks/plain", "token", plain.fencingToken().value())).startsWith("200")
				.doesNotContain("transaction");
		}
		whileHanging(a, (token) -> assertThat(post(a, "locks/hanging", "token", token)).startsWith("200")
			.contains("The holder's transaction is still open, and blocks the lock"));
		whileHanging(a, (token) -> {
			assertThat(Requests.get(b, "/actuator/lockconsole").join().body())
				.contains("the transaction still blocks the lock");
			assertThat(post(b, "locks/hanging", "token", token)).startsWith("202")
				.contains("If the holder has an open transaction, that transaction still blocks the lock");
		});
	}

	private static void whileHanging(ApplicationContext holder, LongConsumer operator) {
		CompletableFuture<Long> token = new CompletableFuture<>();
		CompletableFuture<Void> end = new CompletableFuture<>();
		CompletableFuture<Void> call = CompletableFuture.runAsync(() -> holder.getBean(Work.class).hang(token, end),
				(task) -> new Thread(task).start());
		try {
			CompletableFuture.anyOf(token, call).join();
			operator.accept(token.join());
		}
		finally {
			end.complete(null);
			call.exceptionally((lost) -> null).join();
		}
	}

	@Tag("gate")
	@Test
	void commandIsRefusedIfRedisForbidsMessages() throws Exception {
		RedisServer redis = keep(RedisServer.start("--user", "mute", "on", ">p1anted", "~*", "+@all", "resetchannels"));
		this.store = List.of("--lock.nodes=redis://mute:p1anted@127.0.0.1:" + redis.port(), "--lock.restart-guard=0");
		Await.until("a leads", role(start("a", "unrestricted"), "steps-down")::isLeader);
		assertThat(post(start("b", "unrestricted"), "leadership/steps-down", "action", "stepDown")).startsWith("409")
			.contains("cannot reach the leader a");
	}

	private void use(String product) {
		if (product.equals("Redis")) {
			this.store = List.of("--lock.nodes=" + keep(RedisQuorum.shared(3)).nodes());
			return;
		}
		this.store = List.of("--lock.nodes=datasource", "--spring.datasource.url=" + switch (product) {
			case "PostgreSQL" -> keep(PostgresDatabase.create()).url();
			case "MySQL" -> SharedDatabases.mySql();
			case "MariaDB" -> SharedDatabases.mariaDb();
			case "H2" -> "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
			default -> pooler();
		});
	}

	/** Behind a pooler, new tables would wait for a lease time. */
	private String pooler() {
		PostgresDatabase database = keep(PostgresDatabase.create());
		JdbcLocks
			.connect(PatientSettings.of("shop", "first", 1), database.dataSource(),
					JdbcNodeSettings.defaults().withRollCall(false))
			.close();
		return keep(InstalledServer.pgBouncer(database)).url();
	}

	private ConfigurableApplicationContext start(String instance, String access, String... more) {
		List<String> arguments = new ArrayList<>(this.store);
		arguments.addAll(List.of("--server.port=0", "--lock.namespace=shop", "--lock.instance-id=" + instance,
				"--spring.docker.compose.enabled=false", "--management.endpoints.web.exposure.include=*",
				// No role moves by itself
				"--lock.leader.min-tenure=1h", "--lock.leader.roles.preferred.min-tenure=1s",
				"--lock.leader.roles.turns.min-tenure=1h",
				"--lock.leader.roles.turns.max-tenure=" + (instance.equals("a") ? "2s" : "2h")));
		Stream.of("locks", "lockjobs", "leadership")
			.forEach((id) -> arguments.add("--management.endpoint." + id + ".access=" + access));
		arguments.addAll(List.of(more));
		Class<?>[] ours = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith("io.quorumlock."))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.toArray(Class[]::new);
		return keep(new SpringApplicationBuilder(WebServer.class, Work.class)
			.sources(Configurations.getClasses(AutoConfigurations.of(ours),
					AutoConfigurations.of(AopAutoConfiguration.class, TaskSchedulingAutoConfiguration.class,
							DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
							TransactionAutoConfiguration.class)))
			.initializers(new Unhurried(),
					(GenericApplicationContext context) -> context.registerBean(Runnable.class,
							() -> () -> this.runs.add(instance)))
			.web(WebApplicationType.SERVLET)
			.bannerMode(Banner.Mode.OFF)
			.run(arguments.toArray(String[]::new)));
	}

	private <T extends AutoCloseable> T keep(T resource) {
		this.resources.push(resource);
		return resource;
	}

	private static Leadership role(ApplicationContext context, String role) {
		return context.getBean(LeaderElection.class).leadership(role);
	}

	private static String post(ApplicationContext context, String path, Object... fields) {
		String json = IntStream.range(0, fields.length / 2)
			.mapToObj((i) -> "\"%s\":\"%s\"".formatted(fields[2 * i], fields[2 * i + 1]))
			.collect(Collectors.joining(",", "{", "}"));
		HttpResponse<String> response = Requests.post(context, "/actuator/" + path, json);
		return response.statusCode() + " " + response.body();
	}

	@EnableScheduling
	static class Work {

		private final Runnable report;

		Work(Runnable report) {
			this.report = report;
		}

		@Scheduled(cron = "0 0 3 29 2 *")
		@LeaderOnly("jobs")
		public void report() {
			this.report.run();
		}

		@DistributedLock("hanging")
		@Transactional
		public void hang(CompletableFuture<Long> token, CompletableFuture<Void> end) {
			token.complete(Lease.current().fencingToken().value());
			end.join();
		}

		@LeaderOnly("steps-down")
		public void first() {
		}

		@LeaderOnly("transferred")
		public void second() {
		}

		@LeaderOnly("preferred")
		public void third() {
		}

		@LeaderOnly("turns")
		public void fourth() {
		}

	}

}
