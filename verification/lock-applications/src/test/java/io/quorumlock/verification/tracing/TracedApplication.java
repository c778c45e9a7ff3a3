package io.quorumlock.verification.tracing;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/**
 * An application that lets the library call it in many ways. It runs one instance, misses
 * runs of its job, and then runs two instances. Each call goes to a method of
 * {@link Work}, for which the agent creates a span, and is also printed, so that a test
 * can notice a missing span.
 */
@RealTime
@EnableScheduling
class TracedApplication {

	/** Begins a line that names a call. */
	static final String CALLED = "called ";

	/** The methods of {@link Work} that the library calls, directly or indirectly. */
	static final List<String> CALLBACKS = List.of("locked", "job", "catchUp", "item", "granted", "leading", "acquired",
			"action", "released");

	private static final int PERIOD_SECONDS = 3;

	private static final Set<String> called = ConcurrentHashMap.newKeySet();

	private final Jobs jobs;

	TracedApplication(Jobs jobs) {
		this.jobs = jobs;
	}

	public static void main(String[] arguments) throws InterruptedException {
		Thread watch = new Thread(TracedApplication::haltAtEndOfInput);
		watch.setDaemon(true);
		watch.start();
		ConfigurableApplicationContext first = Work.start(arguments);
		Await.until("the job has run", () -> called.contains("job"));
		first.close();
		// A run can tell that it catches up only if it covers two scheduled times
		Thread.sleep((2 * PERIOD_SECONDS + 1) * 1000L);
		try (ConfigurableApplicationContext one = Work.start(arguments);
				ConfigurableApplicationContext other = Work.start(arguments)) {
			for (int i = 0; i < 5; i++) {
				Work.request(one);
				contend(one.getBean(LockManager.class), other.getBean(LockManager.class));
			}
			Await.until("all callbacks were called", () -> called, (names) -> names.containsAll(CALLBACKS));
		}
	}

	private static void haltAtEndOfInput() {
		try {
			System.in.transferTo(OutputStream.nullOutputStream());
		}
		catch (IOException ex) {
			// The test has ended
		}
		Runtime.getRuntime().halt(1);
	}

	/** Lets the answers of the store, and its messages, lead to callbacks. */
	private static void contend(LockManager holder, LockManager waiter) throws InterruptedException {
		LeaseRequest request = LeaseRequest.of("contended").withWaitTime(Duration.ofMinutes(1));
		Lease held = holder.acquire(request);
		CompletableFuture<Void> waiting = waiter.acquireAsync(request).thenCompose((lease) -> {
			Work.acquired();
			return lease.release();
		}).thenRun(Work::released).toCompletableFuture();
		Thread.sleep(300);
		held.close();
		waiting.join();
		holder.executeAsync(request, (lease) -> CompletableFuture.runAsync(Work::action)).toCompletableFuture().join();
	}

	@DistributedLock("orders")
	public void placeOrder() {
		Work.locked();
	}

	@DistributedLock("report")
	@Scheduled(cron = "*/" + PERIOD_SECONDS + " * * * * *")
	public void report() {
		if (ScheduledRun.current().missedSince().isPresent()) {
			Work.catchUp();
		}
		else {
			Work.job();
		}
	}

	@Scheduled(cron = "*/" + PERIOD_SECONDS + " * * * * *")
	public void bill() {
		this.jobs.forEach("bill", List.of(1, 2, 3), (account) -> Work.item());
	}

	@LeaderOnly(role = "head", runOnGrant = true)
	public void lead() {
		Work.leading();
	}

	@EventListener(LeadershipGranted.class)
	public void onGranted() {
		Work.granted();
	}

	/** The methods for which the agent is told to create spans. */
	static final class Work {

		private Work() {
		}

		static ConfigurableApplicationContext start(String[] arguments) {
			List<Class<?>> automatic = new ArrayList<>(
					List.of(AopAutoConfiguration.class, TaskSchedulingAutoConfiguration.class));
			if (String.join(" ", arguments).contains("spring.datasource")) {
				automatic.add(DataSourceAutoConfiguration.class);
			}
			if (String.join(" ", arguments).contains("spring.data.redis")) {
				automatic.add(DataRedisAutoConfiguration.class);
			}
			ImportCandidates.load(AutoConfiguration.class, null)
				.getCandidates()
				.stream()
				.filter((name) -> name.startsWith("io.quorumlock."))
				.forEach((name) -> automatic.add(ClassUtils.resolveClassName(name, null)));
			return new SpringApplicationBuilder(TracedApplication.class)
				.sources(Configurations.getClasses(AutoConfigurations.of(automatic.toArray(Class<?>[]::new))))
				.properties("spring.docker.compose.enabled=false", "spring.application.name=traced")
				.web(WebApplicationType.NONE)
				.bannerMode(Banner.Mode.OFF)
				.run(arguments);
		}

		static void request(ConfigurableApplicationContext context) {
			context.getBean(TracedApplication.class).placeOrder();
			context.getBeanProvider(StringRedisTemplate.class).ifAvailable((redis) -> redis.hasKey("order"));
		}

		static void locked() {
			report("locked");
		}

		static void job() {
			report("job");
		}

		static void catchUp() {
			report("catchUp");
		}

		static void item() {
			report("item");
		}

		static void granted() {
			report("granted");
		}

		static void leading() {
			report("leading");
		}

		static void acquired() {
			report("acquired");
		}

		static void action() {
			report("action");
		}

		static void released() {
			report("released");
		}

		private static void report(String name) {
			System.err.println(CALLED + name);
			called.add(name);
		}

	}

}
