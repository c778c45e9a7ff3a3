package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockAuditAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Due times, pauses, histories and items, for several instances on a real Redis. */
@Timeout(60)
class ScheduledJobsTests {

	private final RedisQuorum redis = RedisQuorum.start(1);

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	private final Shared shared = new Shared();

	@AfterEach
	void close() {
		this.shared.slowMayEnd.complete(null);
		this.instances.forEach(ConfigurableApplicationContext::close);
		this.redis.close();
	}

	@Test
	void methodOfEachKindKnowsItsDueTime() {
		ConfigurableApplicationContext instance = start(Kinds.class);
		for (String kind : List.of("blocking", "subscribed", "operator", "leader")) {
			Await.until(kind + " has run", () -> !this.shared.of(kind).isEmpty());
			assertThat(this.shared.of(kind).get(0).run().dueAt().getNano()).as(kind).isZero();
		}
		Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);
		assertThat(instance.getBean(Kinds.class).blocking().dueAt()).as("by hand").isBetween(before, Instant.now());
	}

	@Test
	void pauseOutlastsAllInstancesAndWhatWasMissedRunsAfterIt() {
		ConfigurableApplicationContext first = start(Kinds.class);
		Await.until("it has run", () -> status(first, "blocking").last() != null);
		assertThat(first.getBean(Jobs.class).pause("blocking", null)).singleElement()
			.asString()
			.endsWith("may lose the pause in a restart, as appendonly is off");
		first.close();
		int runs = this.shared.of("blocking").size();
		int others = this.shared.of("other").size();
		ConfigurableApplicationContext second = start(Kinds.class);
		Await.until("another job has run a few times", () -> this.shared.of("other").size() >= others + 3);
		assertThat(this.shared.of("blocking")).hasSize(runs);
		assertThat(status(second, "blocking").paused().instance()).isEqualTo("pod-0");
		assertThat(second.getBean(ScheduledRuns.class).pausedFor("blocking")).isPositive();
		second.getBean(Jobs.class).resume("blocking");
		Await.until("it runs again", () -> this.shared.of("blocking").size() > runs);
		assertThat(this.shared.of("blocking").get(runs).run().missedSince())
			.contains(this.shared.of("blocking").get(runs - 1).run().dueAt().plusSeconds(1));
	}

	@Test
	void allInstancesSeeWhatRunsAndWhatHasFailed() {
		Jobs jobs = start(Nightly.class).getBean(Jobs.class);
		ConfigurableApplicationContext other = start(Nightly.class);
		jobs.run("report");
		awaitOutcome(other, "report", PastRun.Outcome.RUNNING);
		other.getBean(Jobs.class).pause("report", null);
		this.shared.slowMayEnd.complete(null);
		PastRun failed = awaitOutcome(other, "report", PastRun.Outcome.FAILED);
		assertThat(failed.error()).isEqualTo("IllegalStateException: No paper");
		assertThat(failed.instance()).isEqualTo("pod-0");
	}

	@Test
	void runOfADeadInstanceIsNotSaidToRun() {
		ConfigurableApplicationContext dying = start(Nightly.class);
		ConfigurableApplicationContext other = start(Nightly.class);
		dying.getBean(Jobs.class).run("report");
		awaitOutcome(other, "report", PastRun.Outcome.RUNNING);
		dying.getBean(QuorumLockManager.class).close(Duration.ZERO);
		assertThat(awaitOutcome(other, "report", PastRun.Outcome.CUT_SHORT).duration()).isNull();
	}

	@Test
	void slowOrFailingItemDelaysOnlyItselfAndItemsComeAndGo() {
		this.shared.items = List.of("slow", "failing", "a");
		ConfigurableApplicationContext instance = start(Tenants.class);
		start(Tenants.class);
		Await.until("a has run often", () -> this.shared.of("a").size() >= 3);
		this.shared.items = List.of("slow", "failing", "b");
		Await.until("b has run", () -> this.shared.of("b").size() >= 2);
		int gone = this.shared.of("a").size();
		Await.until("b has run again", () -> this.shared.of("b").size() >= 4);
		assertThat(this.shared.of("a")).hasSize(gone).extracting(Seen::run).doesNotHaveDuplicates();
		assertThat(this.shared.of("slow")).hasSize(1);
		assertThat(status(instance, "sync").runs()).extracting(PastRun::error)
			.contains("sync/failing: IllegalStateException: No answer");
	}

	@Test
	void itemOfADeadInstanceIsTakenOverForTheSameDueTime() {
		this.shared.items = List.of("slow");
		ConfigurableApplicationContext dying = start(Tenants.class, "--delay=1h");
		Await.until("it runs", () -> this.shared.of("slow").size() == 1);
		ConfigurableApplicationContext other = start(Tenants.class, "--delay=1h");
		dying.getBean(QuorumLockManager.class).close(Duration.ZERO);
		Await.until("it is taken over", () -> this.shared.of("slow").size() == 2);
		assertThat(this.shared.of("slow").get(1)).isEqualTo(new Seen("pod-1", this.shared.of("slow").get(0).run()));
		this.shared.slowMayEnd.complete(null);
		awaitOutcome(other, "sync", PastRun.Outcome.SUCCEEDED);
	}

	@Test
	void itemsOfAMethodThatIsCalledByHandRunBeforeItReturns() {
		this.shared.items = List.of("failing", "a");
		ConfigurableApplicationContext instance = start(Tenants.class, "--first=1h");
		assertThatIllegalStateException().isThrownBy(instance.getBean(Tenants.class)::sync).withMessage("No answer");
		assertThat(this.shared.of("a")).hasSize(1);
		assertThat(status(instance, "sync").runs()).as("known before it was ever due").isEmpty();
	}

	@Test
	void roundThatAPersonBeginsHasAllPagesAndIsTakenOver() {
		this.shared.items = Stream.concat(Stream.of("slow", ""), IntStream.range(0, 30).mapToObj(Integer::toString))
			.toList();
		ConfigurableApplicationContext dying = start(Pages.class);
		ConfigurableApplicationContext other = start(Pages.class);
		assertThat(status(other, "sync").runs()).as("before it is due").isEmpty();
		dying.getBean(Jobs.class).run("sync");
		assertThat(awaitOutcome(other, "sync", PastRun.Outcome.FAILED).error()).contains("is blank");
		Await.until("all have begun",
				() -> this.shared.items.stream().allMatch((item) -> item.isEmpty() || !this.shared.of(item).isEmpty()));
		dying.getBean(QuorumLockManager.class).close(Duration.ZERO);
		Await.until("the other one has the slow item",
				() -> this.shared.of("slow").stream().anyMatch((seen) -> seen.instance().equals("pod-1")));
		assertThat(status(other, "sync").runs()).hasSize(1);
	}

	@Test
	void roundsEndAlthoughAnItemTakesLongerThanTheirPeriod() {
		this.shared.items = List.of("a");
		ConfigurableApplicationContext instance = start(Tenants.class, "--delay=100ms", "--work=300");
		Await.until("a round has succeeded", () -> status(instance, "sync").sinceSuccess() != null);
		assertThat(this.shared.of("overlap")).isEmpty();
	}

	/** As an instance has it that was frozen while it read the round. */
	@Test
	void itemDoesNotRunForAnEarlierRoundThanItsLast() throws InterruptedException {
		ConfigurableApplicationContext instance = start(Tenants.class, "--first=1h");
		Instant due = Instant.now().truncatedTo(ChronoUnit.SECONDS);
		for (Instant each : List.of(due, due.minusSeconds(1))) {
			round(instance, each).runOnce(LockName.of("sync", "a"), () -> this.shared.add("a", ScheduledRun.current()));
		}
		assertThat(this.shared.of("a")).extracting((seen) -> seen.run().dueAt()).containsExactly(due);
	}

	@ParameterizedTest(name = "{2}")
	@CsvSource({ "0, 0, a slow call does not set the round back", "86400, -1, the round of a wrong clock is left" })
	void itemThatComesWithAnEarlierRound(int present, int expected, String situation) {
		ConfigurableApplicationContext instance = start(Tenants.class, "--first=1h");
		Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
		new ItemQueue(round(instance, now.plusSeconds(present))).offer(round(instance, now.minusSeconds(1)),
				Map.of(LockName.of("sync", "a"), () -> this.shared.add("a", ScheduledRun.current())), 1);
		Await.until("it has run", () -> !this.shared.of("a").isEmpty());
		assertThat(this.shared.of("a").get(0).run().dueAt()).as(situation).isEqualTo(now.plusSeconds(expected));
	}

	@Test
	void commandsAreAuditedAndEachInstanceMeasuresThePause() {
		ConfigurableApplicationContext instance = start(Observed.class, "--lock.audit.type=memory");
		TimeGauge paused = start(Observed.class).getBean(MeterRegistry.class).get("lock.job.paused").timeGauge();
		Instant until = Instant.now().plusSeconds(3600);
		instance.getBean(Jobs.class).pause("report", until);
		Await.until("the meter shows it", () -> paused.value() > 0);
		instance.getBean(Jobs.class).resume("report");
		Await.until("the meter is back", () -> paused.value() == 0);
		AuditEventRepository audit = instance.getBean(AuditEventRepository.class);
		Await.until("both are audited", () -> !audit.find(null, null, "JOB_RESUMED").isEmpty());
		assertThat(audit.find(null, null, "JOB_PAUSED").get(0).getData())
			.containsEntry("job", status(instance, "report").name())
			.containsEntry("until", until.toString());
	}

	@Test
	@Tag("slow")
	@Tag("once")
	void thousandItemsAreSharedByFourInstances() {
		for (int i = 0; i < 4; i++) {
			start(Tenants.class, "--delay=5s", "--work=50");
		}
		Instant from = Instant.now();
		this.shared.items = IntStream.range(0, 1000).mapToObj(Integer::toString).toList();
		Function<String, Stream<Seen>> later = (
				item) -> this.shared.of(item).stream().filter((seen) -> seen.run().dueAt().isAfter(from));
		Await.until("all have run", Duration.ofMinutes(1),
				() -> this.shared.items.stream().allMatch((item) -> later.apply(item).findAny().isPresent()));
		Map<String, Long> shares = this.shared.items.stream()
			.flatMap((item) -> later.apply(item).limit(1))
			.collect(Collectors.groupingBy(Seen::instance, Collectors.counting()));
		System.out.println("Shares of 1000 items: " + shares);
		assertThat(shares.values()).hasSize(4).allSatisfy((share) -> assertThat(share).isBetween(200L, 300L));
		this.shared.items.forEach((item) -> assertThat(this.shared.of(item)).extracting((seen) -> seen.run().dueAt())
			.doesNotHaveDuplicates());
		assertThat(this.shared.of("overlap")).isEmpty();
	}

	@Test
	@EnabledIfSystemProperty(named = "load", matches = ".*")
	void costOfAnItemBesideThatOfALock() {
		this.shared.items = IntStream.range(0, 1000).mapToObj(Integer::toString).toList();
		ConfigurableApplicationContext instance = start(Tenants.class, "--first=1h", "--delay=1h", "--threads=1");
		for (int round = 1; round <= 10; round++) {
			long begun = System.nanoTime();
			instance.getBean(Tenants.class).sync();
			long locks = System.nanoTime() - begun;
			instance.getBean(Jobs.class).run("sync");
			int rounds = round;
			Await.until("the round has begun", () -> status(instance, "sync").runs().size() == rounds);
			System.out.printf("Item: %d us, plain lock: %d us%n",
					awaitOutcome(instance, "sync", PastRun.Outcome.SUCCEEDED).duration().toMillis(), locks / 1_000_000);
		}
		assertThat(this.shared.of("999")).hasSize(20);
	}

	private static ItemRound round(ApplicationContext instance, Instant due) {
		ScheduledRuns runs = instance.getBean(ScheduledRuns.class);
		return new ItemRound(runs.find("sync"), due, runs.nanos() + TimeUnit.SECONDS.toNanos(1), runs,
				instance.getBean(LockManager.class), new AtomicBoolean(), new AtomicBoolean());
	}

	private static PastRun awaitOutcome(ApplicationContext instance, String method, PastRun.Outcome outcome) {
		Await.until("the run is " + outcome,
				() -> status(instance, method).runs().stream().limit(1).anyMatch((run) -> run.outcome() == outcome));
		return status(instance, method).runs().get(0);
	}

	private static JobStatus status(ApplicationContext instance, String method) {
		return instance.getBean(ScheduledRuns.class).readStatus(method).join();
	}

	private ConfigurableApplicationContext start(Class<?> jobs, String... arguments) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class, jobs)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.initializers((starting) -> starting.getBeanFactory().registerSingleton("shared", this.shared))
			.properties("lock.nodes=" + this.redis.nodes(), "lock.namespace=shop", "lock.lease-time=3s",
					"lock.restart-guard=0", "lock.instance-id=pod-" + this.instances.size())
			.run(arguments);
		this.instances.add(context);
		return context;
	}

	record Seen(String instance, ScheduledRun run) {
	}

	static class Shared {

		final CompletableFuture<Void> slowMayEnd = new CompletableFuture<>();

		final Set<String> running = ConcurrentHashMap.newKeySet();

		private final Map<String, List<Seen>> seen = new ConcurrentHashMap<>();

		volatile List<String> items = List.of();

		List<Seen> of(String what) {
			return this.seen.computeIfAbsent(what, (key) -> new CopyOnWriteArrayList<>());
		}

		ScheduledRun add(String what, ScheduledRun run) {
			of(what).add(new Seen("", run));
			return run;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
			RedisLockAutoConfiguration.class })
	static class Application {

	}

	@Import({ Nightly.class, SimpleMeterRegistry.class })
	@ImportAutoConfiguration({ LockAuditAutoConfiguration.class, LockMetricsAutoConfiguration.class })
	static class Observed {

	}

	static class Kinds {

		@Autowired
		private Shared shared;

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("blocking")
		ScheduledRun blocking() {
			return this.shared.add("blocking", ScheduledRun.current());
		}

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("other")
		void other() {
			this.shared.add("other", ScheduledRun.current());
		}

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("reactive")
		Mono<ScheduledRun> reactive() {
			return Mono.fromRunnable(() -> this.shared.add("subscribed", ScheduledRun.current()))
				.then(Mono.delay(Duration.ofMillis(1)))
				.then(ReactiveLease.current())
				.map((lease) -> this.shared.add("operator", ScheduledRun.of(lease)));
		}

		@Scheduled(cron = "* * * * * *")
		@LeaderOnly
		void leader() {
			this.shared.add("leader", ScheduledRun.current());
		}

	}

	static class Nightly {

		@Autowired
		private Shared shared;

		@Scheduled(initialDelayString = "1h", fixedDelayString = "1d")
		@DistributedLock("report")
		void report() {
			this.shared.slowMayEnd.join();
			throw new IllegalStateException("No paper\nin tray 2");
		}

	}

	record Pages(Jobs jobs, Shared shared, Environment environment) {

		@Scheduled(cron = "0 0 3 29 2 *")
		void sync() {
			for (int from = 0; from < this.shared.items.size(); from += 8) {
				syncPage(this.shared.items.subList(from, from + 8));
			}
		}

		private void syncPage(List<String> page) {
			this.jobs.forEach("sync", page, new Tenants(this.jobs, this.shared, this.environment)::sync);
		}

	}

	record Tenants(Jobs jobs, Shared shared, Environment environment) {

		@Scheduled(fixedDelayString = "${delay:300ms}", initialDelayString = "${first:0}")
		void sync() {
			this.jobs.forEach("sync", this.shared.items, this.environment.getProperty("threads", Integer.class, 4),
					this::sync);
		}

		private void sync(String item) {
			Seen seen = new Seen(this.environment.getProperty("lock.instance-id"), ScheduledRun.current());
			this.shared.of(item).add(seen);
			Assert.state(!item.equals("failing"), "No answer");
			if (item.equals("slow")) {
				this.shared.slowMayEnd.join();
			}
			if (!this.shared.running.add(item)) {
				this.shared.of("overlap").add(seen);
			}
			LockSupport.parkNanos(this.environment.getProperty("work", Long.class, 0L) * 1_000_000);
			this.shared.running.remove(item);
		}

	}

}
