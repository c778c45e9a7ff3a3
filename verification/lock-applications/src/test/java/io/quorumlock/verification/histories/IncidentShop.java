package io.quorumlock.verification.histories;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.testkit.junit.RealTime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * The application of {@link IncidentLogTests}. It has a role, a cron job, a poll, and a
 * locked transactional method that a thread keeps calling. It shuts down when its input
 * ends.
 */
@RealTime
final class IncidentShop {

	/** The command that keeps the next booking within its lock, and the reply. */
	static final String STAY = "stay";

	/** The command that lets that booking go on. */
	static final String LEAVE = "leave";

	/** The line that is printed after each booking. */
	static final String BOOKED = "booked";

	private static final Logger logger = LoggerFactory.getLogger("com.example.Shop");

	private static volatile CompletableFuture<Void> leave = CompletableFuture.completedFuture(null);

	private IncidentShop() {
	}

	public static void main(String[] args) {
		new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE).run(args);
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach((command) -> {
			if (command.equals(STAY)) {
				leave = new CompletableFuture<>();
			}
			else {
				leave.complete(null);
			}
		});
		System.exit(0);
	}

	@EnableScheduling
	@EnableAutoConfiguration
	@Import({ Work.class, Requests.class })
	static class Application {

	}

	static class Work {

		private final JdbcTemplate jdbc;

		Work(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@LeaderOnly("inbox")
		@Scheduled(fixedDelay = 2000)
		public void readInbox() {
		}

		@DistributedLock("report")
		@Scheduled(cron = "*/15 * * * * *")
		public void report() {
			logger.info("Wrote the report");
		}

		@DistributedLock("outbox")
		@Scheduled(fixedDelay = 5000)
		public void pollOutbox() {
		}

		@Transactional
		@DistributedLock(name = "orders", key = "#order")
		public void book(int order) {
			CompletableFuture<Void> left = leave;
			if (!left.isDone()) {
				System.out.println(STAY);
				left.join();
			}
			this.jdbc.update("insert into booking values (?)", order);
		}

	}

	/** Stands for a web server, which ends its requests before the locks are closed. */
	static class Requests implements SmartLifecycle {

		private final Work work;

		private final CompletableFuture<Void> stopping = new CompletableFuture<>();

		private CompletableFuture<Void> served = CompletableFuture.completedFuture(null);

		Requests(Work work) {
			this.work = work;
		}

		@Override
		public void start() {
			this.served = CompletableFuture.runAsync(this::serve, (task) -> new Thread(task, "request").start());
		}

		private void serve() {
			while (!this.stopping.isDone()) {
				try {
					this.work.book(42);
					System.out.println(BOOKED);
				}
				catch (RuntimeException ex) {
					logger.warn("A request has failed: {}", ex.toString());
				}
				this.stopping.copy().completeOnTimeout(null, 3, TimeUnit.SECONDS).join();
			}
		}

		@Override
		public void stop() {
			this.stopping.complete(null);
			this.served.join();
		}

		@Override
		public boolean isRunning() {
			return !this.served.isDone();
		}

	}

}
