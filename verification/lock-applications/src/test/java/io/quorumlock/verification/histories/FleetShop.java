package io.quorumlock.verification.histories;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.Event.Kind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * The application of which a {@link Fleet} consists. It has two roles, a cron job, and a
 * thread that calls locked methods: for a key that all instances want, for a key of its
 * own, and for ever new keys. It prints an {@link Event} for all that it sees, and uses
 * only what the last release offers too.
 */
@RealTime
final class FleetShop {

	/** The time between two scheduled times of the job. */
	static final int JOB_SECONDS = 10;

	/** The logger with which the application reports a failed call. */
	static final String LOGGER = "com.example.Shop";

	private static final String JOB = "report";

	private static final String INBOX = "inbox";

	private static final Logger logger = LoggerFactory.getLogger(LOGGER);

	private FleetShop() {
	}

	/** Starts an instance. With a database, the common key protects a counter. */
	static ConfigurableApplicationContext start(List<String> properties) {
		boolean hasDatabase = properties.stream().anyMatch((each) -> each.startsWith("spring.datasource.url="));
		return new SpringApplicationBuilder(Application.class, hasDatabase ? Counter.class : Turns.class)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.registerShutdownHook(false)
			.run(properties.stream().map((property) -> "--" + property).toArray(String[]::new));
	}

	private static void work(long millis) {
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
	}

	@EnableScheduling
	@EnableAutoConfiguration
	@Import({ Witness.class, Work.class, Inbox.class, Requests.class })
	static class Application {

	}

	/** Prints the events of one instance. */
	static class Witness {

		private final Map<String, Long> terms = new ConcurrentHashMap<>();

		private final String instance;

		Witness(Environment environment) {
			this.instance = environment.getRequiredProperty("lock.instance-id");
		}

		void hold(String lock, long askedAt, Runnable work) {
			report(System.nanoTime(), Kind.GRANTED, lock, token(), askedAt);
			work.run();
			reportLease(lock);
		}

		void lead(String role) {
			if (!Objects.equals(this.terms.put(role, token()), token())) {
				// Nobody knows when the campaign asked for this term
				report(System.nanoTime(), Kind.GRANTED, role, token(), Long.MIN_VALUE);
			}
			reportLease(role);
		}

		private void reportLease(String lock) {
			long time = System.nanoTime();
			report(time, Lease.current().isHeld() ? Kind.HELD : Kind.LOST, lock, token(), 0);
		}

		private static long token() {
			return Lease.current().fencingToken().value();
		}

		void report(long time, Kind kind, String lock, long token, long detail) {
			System.out.println(new Event(time, this.instance, kind, lock, token, detail).toLine());
		}

	}

	static class Work {

		private final Witness witness;

		private final LeaderElection election;

		Work(Witness witness, LeaderElection election) {
			this.witness = witness;
			this.election = election;
		}

		@LeaderOnly(role = Event.ROLE, runOnGrant = true)
		public void lead() {
			while (this.election.leadership(Event.ROLE).isLeader()) {
				this.witness.lead(Event.ROLE);
				work(100);
			}
		}

		@DistributedLock(JOB)
		@Scheduled(cron = "*/" + JOB_SECONDS + " * * * * *")
		public void report() {
			this.witness.hold(JOB, Long.MIN_VALUE, () -> work(100));
			this.witness.report(System.nanoTime(), Kind.RAN, JOB, 0, ScheduledRun.current().dueAt().getEpochSecond());
		}

		@DistributedLock(name = "orders", key = "#key")
		public void book(String key, long askedAt) {
			this.witness.hold(key, askedAt, () -> work(2));
		}

	}

	/**
	 * The second role, for which only some instances campaign. Each start makes every
	 * candidate send two messages to every instance, and here one machine receives them
	 * all.
	 */
	@ConditionalOnProperty("shop.reads-inbox")
	static class Inbox {

		private final Witness witness;

		Inbox(Witness witness) {
			this.witness = witness;
		}

		@LeaderOnly(INBOX)
		@Scheduled(fixedDelay = 2000)
		public void read() {
			this.witness.lead(INBOX);
		}

	}

	/** The method with the common key, where there is no database. */
	static class Turns implements LongConsumer {

		private final Witness witness;

		Turns(Witness witness) {
			this.witness = witness;
		}

		@Override
		@DistributedLock(Event.HOT)
		public void accept(long askedAt) {
			this.witness.hold(Event.HOT, askedAt, () -> work(2));
		}

	}

	/**
	 * The method with the common key, in a fenced transaction. Only the lock protects the
	 * column {@code total}, whereas the database itself counts the {@code updates}.
	 */
	static class Counter implements LongConsumer {

		private final Witness witness;

		private final JdbcTemplate jdbc;

		Counter(Witness witness, JdbcTemplate jdbc) {
			this.witness = witness;
			this.jdbc = jdbc;
		}

		@Override
		@Transactional
		@DistributedLock(Event.HOT)
		public void accept(long askedAt) {
			this.witness.hold(Event.HOT, askedAt, () -> {
				Long total = this.jdbc.queryForObject("select total from counter", Long.class);
				work(2);
				this.jdbc.update("update counter set total = ? + 1, updates = updates + 1", total);
			});
		}

	}

	/** Stands for a web server, which ends its requests before the locks are closed. */
	static class Requests implements SmartLifecycle {

		private final CountDownLatch stopping = new CountDownLatch(1);

		private final Witness witness;

		private final Work work;

		private final LongConsumer common;

		private final SplittableRandom random;

		private final long meanPause;

		private CompletableFuture<Void> served = CompletableFuture.completedFuture(null);

		Requests(Witness witness, Work work, LongConsumer common, Environment environment) {
			this.witness = witness;
			this.work = work;
			this.common = common;
			this.random = new SplittableRandom(environment.getRequiredProperty("shop.seed", Long.class));
			this.meanPause = environment.getProperty("shop.mean-pause-millis", Long.class, 3000L);
		}

		@Override
		public void start() {
			this.served = CompletableFuture.runAsync(this::serve, (task) -> new Thread(task, "request").start());
		}

		/** One call in ten has the common key, five the own key, and four a new key. */
		private void serve() {
			for (int call = this.random.nextInt(10); pause(); call++) {
				String key = switch (call % 10) {
					case 0 -> Event.HOT;
					case 1, 3, 5, 7, 9 -> Event.OWN_LOCK + this.witness.instance;
					default -> "order-" + call + "-of-" + this.witness.instance;
				};
				call(key);
			}
		}

		/** Waits for the next request, and returns false if the instance stops first. */
		private boolean pause() {
			try {
				return !this.stopping.await(this.random.nextLong(2 * this.meanPause), TimeUnit.MILLISECONDS);
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}

		private void call(String key) {
			long askedAt = System.nanoTime();
			try {
				if (key.equals(Event.HOT)) {
					this.common.accept(askedAt);
				}
				else {
					this.work.book(key, askedAt);
				}
			}
			catch (RuntimeException ex) {
				this.witness.report(System.nanoTime(), Kind.FAILED, key, 0, askedAt);
				logger.warn("{}: {}", ex.getClass().getSimpleName(), ex.getMessage());
			}
		}

		@Override
		public void stop() {
			this.stopping.countDown();
			this.served.join();
		}

		@Override
		public boolean isRunning() {
			return !this.served.isDone();
		}

	}

}
