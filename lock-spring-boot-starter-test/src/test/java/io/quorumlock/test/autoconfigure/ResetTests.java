package io.quorumlock.test.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.job.Jobs;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.Commit;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.verifyNoInteractions;

/** Tests that the reset between two tests leaves the application's work alone. */
@SpringBootTest(classes = ResetTests.Application.class)
@AutoConfigureTestLocks
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ResetTests {

	@Autowired
	private TestLocks locks;

	@Autowired
	private Shop shop;

	@Autowired
	private DataSource dataSource;

	@MockitoBean
	private Alarm alarm;

	private RecordedLog log;

	@BeforeEach
	void recordLog() {
		this.log = new RecordedLog("io.quorumlock");
	}

	@AfterEach
	void closeLog() {
		this.log.close();
	}

	@Test
	@Order(1)
	@Transactional
	@Commit
	void testCommitsUnderALock() {
		this.shop.place();
		assertThat(this.locks.isHeld("orders")).isTrue();
		this.locks.holdElsewhere("stock");
	}

	@Test
	@Order(2)
	void commitHasSucceededAndTheLocksWereResetAfterwards() throws Exception {
		assertThat(new JdbcTemplate(this.dataSource).queryForObject("select count(*) from orders", int.class)).isOne();
		assertThat(isFree("orders")).isTrue();
		assertThat(isFree("stock")).isTrue();
	}

	@Test
	@Order(3)
	@Transactional
	void followingIsNoReasonForAWarning() {
		try (RecordedLog election = new RecordedLog("io.quorumlock.election")) {
			this.locks.follow("reports");
			assertThat(election.lines()).noneMatch((line) -> line.startsWith("WARN"))
				.anyMatch((line) -> line.matches("INFO Lost role 'reports'.*a test has taken it away"));
		}
	}

	@Test
	@Order(4)
	void mocksKnowNothingOfTheReset() {
		verifyNoInteractions(this.alarm);
	}

	@Test
	@Order(5)
	void misspelledRoleIsWarnedOf() {
		this.locks.follow("reprots");
		assertThat(this.log.lines().toString()).containsPattern("WARN.*reprots.*goes on leading its roles \\[reports]");
	}

	@Test
	@Order(6)
	void runningJobKeepsItsLocks(@Autowired Jobs jobs, @Autowired LockManager manager) throws Exception {
		CompletableFuture<?> run = CompletableFuture.supplyAsync(() -> jobs.runAndWait("cleanup", Duration.ofDays(1)));
		this.shop.jobHasBegun().join();
		Lease other = manager.acquire(LeaseRequest.of("stock"));
		this.locks.reset();
		this.locks.advance(Duration.ofMinutes(1));
		assertThat(other.isHeld()).isFalse();
		assertThat(this.locks.held()).isEmpty();
		this.shop.jobMayEnd().complete(null);
		run.join();
		assertThat(this.log.lines().toString()).doesNotContain("ERROR", "WARN");
		assertThat(isFree("cleanup")).isTrue();
	}

	@Test
	@Order(7)
	void runningItemKeepsItsLockUntilALaterTestNeedsIt(@Autowired Jobs jobs) throws Exception {
		CompletableFuture<?> run = CompletableFuture.supplyAsync(() -> jobs.runAndWait("bill", Duration.ofDays(1)));
		Lease item = this.shop.itemHasBegun().join();
		this.locks.reset();
		boolean isHeld = item.isHeld();
		boolean isFree = this.locks.lockManager()
			.tryAcquire(LeaseRequest.of("bill", "ann"))
			.map(Lease::release)
			.isPresent();
		this.shop.itemMayEnd().complete(null);
		run.join();
		assertThat(isHeld).isTrue();
		assertThat(isFree).isTrue();
	}

	private boolean isFree(String lock) throws Exception {
		return this.locks.lockManager().tryAcquire(LeaseRequest.of(lock)).map(Lease::release).isPresent();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	@EnableTransactionManagement
	@Import(Shop.class)
	static class Application {

		@Bean
		DataSource dataSource() {
			DataSource dataSource = new DriverManagerDataSource("jdbc:h2:mem:reset;DB_CLOSE_DELAY=-1");
			new JdbcTemplate(dataSource).execute("create table orders (id int)");
			return dataSource;
		}

		@Bean
		JdbcTransactionManager transactionManager(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

	}

	interface Alarm {

		void ring();

	}

	static class Shop {

		private final CompletableFuture<Void> jobHasBegun = new CompletableFuture<>();

		private final CompletableFuture<Void> jobMayEnd = new CompletableFuture<>();

		private final CompletableFuture<Lease> itemHasBegun = new CompletableFuture<>();

		private final CompletableFuture<Void> itemMayEnd = new CompletableFuture<>();

		@Autowired
		private Jobs jobs;

		@Autowired
		private DataSource dataSource;

		@Autowired
		private Alarm alarm;

		@Transactional
		@DistributedLock("orders")
		void place() {
			new JdbcTemplate(this.dataSource).update("insert into orders values (1)");
		}

		@LeaderOnly("reports")
		void report() {
		}

		@EventListener
		void becameLeader(LeadershipGranted event) {
			this.alarm.ring();
		}

		@Scheduled(cron = "-")
		@DistributedLock("cleanup")
		void cleanUp() {
			this.jobHasBegun.complete(null);
			this.jobMayEnd.join();
			Lease.current().checkpoint("page").save("1", Duration.ofDays(1));
		}

		@Scheduled(cron = "-")
		void bill() {
			this.jobs.forEach("bill", List.of("ann"), (account) -> {
				this.itemHasBegun.complete(Lease.current());
				this.itemMayEnd.join();
			});
		}

		CompletableFuture<Lease> itemHasBegun() {
			return this.itemHasBegun;
		}

		CompletableFuture<Void> itemMayEnd() {
			return this.itemMayEnd;
		}

		CompletableFuture<Void> jobHasBegun() {
			return this.jobHasBegun;
		}

		CompletableFuture<Void> jobMayEnd() {
			return this.jobMayEnd;
		}

	}

}
