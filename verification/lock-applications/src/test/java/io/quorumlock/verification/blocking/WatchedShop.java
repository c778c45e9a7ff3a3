package io.quorumlock.verification.blocking;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.slf4j.LoggerFactory;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientConfigurationBuilderCustomizer;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The application of {@link EngineThreadTests}, which runs under the
 * {@link BlockingDetector}. It has a role, a job, locked methods, metrics, an audit log
 * and listeners. It answers each command with one line, and ends when its input ends.
 */
@RealTime
final class WatchedShop {

	/** What each answer begins with, in contrast to the lines of the log. */
	static final String ANSWER = "answer: ";

	static final String PASSWORD = "open-sesame";

	static final Duration LEASE_TIME = Duration.ofSeconds(9);

	private static final AtomicInteger renewals = new AtomicInteger();

	private static volatile CompletableFuture<Void> logMoves = CompletableFuture.completedFuture(null);

	private final ConfigurableApplicationContext context;

	private final QuorumLockManager locks;

	private Lease kept;

	private WatchedShop(ConfigurableApplicationContext context) {
		this.context = context;
		this.locks = context.getBean(QuorumLockManager.class);
	}

	public static void main(String[] args) throws Exception {
		BlockingDetector.install();
		WatchedShop shop = new WatchedShop(new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.initializers((context) -> watchLog())
			.run(args));
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String command = input.readLine(); command != null; command = input.readLine()) {
			System.out.println(ANSWER + shop.obey(command));
		}
		logMoves.complete(null);
		System.exit(0);
	}

	private static void watchLog() {
		UnsynchronizedAppenderBase<ILoggingEvent> appender = new UnsynchronizedAppenderBase<>() {
			@Override
			protected void append(ILoggingEvent event) {
				BlockingDetector.logs();
				logMoves.join();
			}
		};
		appender.start();
		((Logger) LoggerFactory.getLogger("ROOT")).addAppender(appender);
	}

	private Object obey(String command) throws Exception {
		switch (command) {
			case "work" -> work();
			case "keep" -> this.kept = this.locks.acquire(request("kept"));
			case "force" -> this.locks.engine()
				.monitor()
				.forceRelease(this.kept.lock(), this.kept.fencingToken())
				.toCompletableFuture()
				.join();
			case "resign" -> resign();
			case "stall" -> logMoves = new CompletableFuture<>();
			case "block" ->
				CompletableFuture.runAsync(BlockingDetector::mayBlock, this.locks.engine().timers()::execute).join();
			case "close" -> this.context.close();
			default -> {
				return ask(command);
			}
		}
		return "done";
	}

	private Object ask(String question) {
		return switch (question) {
			case "voting" -> voting();
			case "renewals" -> renewals.get();
			case "held" -> this.kept.isHeld();
			case "stalled" -> logMoves.getNumberOfDependents() > 0;
			case "findings" -> BlockingDetector.takeFindings();
			default -> throw new IllegalArgumentException(question);
		};
	}

	private long voting() {
		this.context.getBeansOfType(HealthIndicator.class).forEach((name, indicator) -> {
			if (name.startsWith("lock") || name.startsWith("leader")) {
				indicator.health();
			}
		});
		return this.locks.health().toCompletableFuture().join().nodes().stream().filter(NodeHealth::voting).count();
	}

	/** Takes locks in each way, with contention, and waits for the role and the job. */
	private void work() throws Exception {
		Work work = this.context.getBean(Work.class);
		Lease first = this.locks.acquire(request("orders"));
		CompletableFuture<Void> second = this.locks.acquireAsync(request("orders")).thenAccept((lease) -> {
			BlockingDetector.mayBlock();
			lease.close();
		}).toCompletableFuture();
		first.close();
		second.join();
		work.book();
		work.bookLater().join();
		int reports = work.reports();
		int reads = work.reads();
		Await.until("the job and the leader have run", () -> work.reports() > reports && work.reads() > reads);
	}

	private void resign() {
		this.context.getBean(LeaderElection.class)
			.leadership("inbox")
			.command(new LeadershipCommand.StepDown(null, Duration.ofSeconds(1), null));
	}

	private static LeaseRequest request(String name) {
		return LeaseRequest.of(name).withWaitTime(Duration.ofMinutes(4));
	}

	@EnableScheduling
	@EnableAutoConfiguration
	@Import(Work.class)
	static class Application {

		/** Denies each meter, because the registry then asks again at each look-up. */
		@Bean
		MeterFilter filter() {
			return new MeterFilter() {
				@Override
				public MeterFilterReply accept(Meter.Id id) {
					BlockingDetector.mayBlock();
					return MeterFilterReply.DENY;
				}
			};
		}

		@Bean
		ObservationHandler<Observation.Context> handler() {
			return new ObservationHandler<>() {
				@Override
				public boolean supportsContext(Observation.Context context) {
					BlockingDetector.mayBlock();
					return true;
				}

				@Override
				public void onEvent(Observation.Event event, Observation.Context context) {
					BlockingDetector.mayBlock();
				}

				@Override
				public void onStop(Observation.Context context) {
					BlockingDetector.mayBlock();
				}
			};
		}

		@Bean
		@ConditionalOnProperty("shop.provides-credentials")
		LettuceClientConfigurationBuilderCustomizer credentials() {
			return (client) -> client.redisCredentialsProviderFactory(new RedisCredentialsProviderFactory() {
				@Override
				public RedisCredentialsProvider createCredentialsProvider(RedisConfiguration servers) {
					return RedisCredentialsProvider.from(() -> {
						BlockingDetector.mayBlock();
						return RedisCredentials.just("shop", PASSWORD);
					});
				}
			});
		}

		@EventListener({ LockEvent.class, LeadershipEvent.class })
		void listen(Object event) {
			BlockingDetector.mayBlock();
			if (event instanceof NodeEvent.Renewed renewal && renewal.leaseTime().equals(LEASE_TIME)) {
				renewals.incrementAndGet();
			}
		}

	}

	static class Work {

		private final AtomicInteger reports = new AtomicInteger();

		private final AtomicInteger reads = new AtomicInteger();

		private final Jobs jobs;

		Work(Jobs jobs) {
			this.jobs = jobs;
		}

		public int reports() {
			return this.reports.get();
		}

		public int reads() {
			return this.reads.get();
		}

		@LeaderOnly("inbox")
		@Scheduled(fixedDelay = 200)
		public void readInbox() {
			this.reads.incrementAndGet();
		}

		@DistributedLock("report")
		@Scheduled(cron = "* * * * * *")
		public void report() {
			this.reports.incrementAndGet();
		}

		@JobName("billing")
		@Scheduled(cron = "*/2 * * * * *")
		public void bill() {
			this.jobs.forEach("bill", List.of("acme", "globex"), (tenant) -> BlockingDetector.mayBlock());
		}

		@DistributedLock(name = "bookings", waitTime = "4m")
		public void book() {
			BlockingDetector.mayBlock();
		}

		@DistributedLock(name = "later-bookings", waitTime = "4m")
		public CompletableFuture<Void> bookLater() {
			BlockingDetector.mayBlock();
			return CompletableFuture.completedFuture(null);
		}

	}

}
