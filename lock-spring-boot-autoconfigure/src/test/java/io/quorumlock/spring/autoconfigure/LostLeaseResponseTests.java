package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.web.reactive.server.EntityExchangeResult;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.client.MockMvcWebTestClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A web client is invited to repeat a request only if none of its writes has survived.
 */
class LostLeaseResponseTests {

	private static final List<String> ROLLED_BACK = List.of("lostBeforeCommit", "noticedByMethod", "wrapped", "nested");

	private static final List<String> WRITTEN = List.of("lostAfterCommit", "noTransaction", "writeBeforeTransaction",
			"requiresNew", "notSupported", "otherDataSource", "outerLock", "afterRollback", "publisher");

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final DataSource dataSource = new DriverManagerDataSource(this.url);

	private final JdbcTemplate jdbc = new JdbcTemplate(this.dataSource);

	private final DataSourceTransactionManager manager = new DataSourceTransactionManager(this.dataSource);

	private Work work;

	@Test
	void retryIsInvitedOnlyAfterACompleteRollback() {
		this.jdbc.execute("create table booking (id int)");
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, TransactionAutoConfiguration.class))
			.withBean(FakeLockManager.class)
			.withBean(FakeLeaderElection.class)
			.withBean(PlatformTransactionManager.class, () -> this.manager)
			.withBean(Work.class)
			.run((context) -> {
				this.work = context.getBean(Work.class);
				check(MockMvcWebTestClient.bindToController(new Bookings())
					.controllerAdvice(new ServletLockAdvice(context))
					.configureClient()
					.responseTimeout(TestTimeouts.LIMIT));
				check(WebTestClient.bindToController(new Bookings())
					.controllerAdvice(new ReactiveLockAdvice(context))
					.configureClient()
					.responseTimeout(TestTimeouts.LIMIT));
			});
	}

	private void check(WebTestClient.Builder builder) {
		WebTestClient client = builder.build();
		Stream.concat(ROLLED_BACK.stream(), WRITTEN.stream()).forEach((story) -> {
			EntityExchangeResult<String> response = client.get()
				.uri("/" + story)
				.exchange()
				.expectStatus()
				.isEqualTo(409)
				.expectBody(String.class)
				.returnResult();
			boolean invited = ROLLED_BACK.contains(story);
			assertThat(this.jdbc.update("delete from booking")).as(story).isEqualTo(invited ? 0 : 1);
			assertThat(response.getResponseHeaders().getFirst("Retry-After")).as(story).isEqualTo(invited ? "1" : null);
			assertThat(response.getResponseBody()).as(story)
				.contains(invited ? "rolled back. Try again" : "Check its result");
		});
	}

	private void play(String story) {
		switch (story) {
			case "lostBeforeCommit" -> this.work.transactional(this::book, this::lose);
			case "noticedByMethod" ->
				this.work.transactional(this::book, this::lose, () -> Lease.current().ensureHeld());
			case "wrapped" -> this.work.transactional(this::book, this::lose, () -> {
				throw new IllegalStateException(catchThrowable(Lease.current()::ensureHeld));
			});
			case "nested" -> this.work.transactional(this::book, () -> play("lostBeforeCommit"));
			case "lostAfterCommit" -> this.work.transactional(this::book, afterwards(this::lose));
			case "noTransaction" -> this.work.plain(this::book, this::lose);
			case "writeBeforeTransaction" -> this.work.plain(this::book, with("REQUIRED", this::lose));
			case "requiresNew" -> this.work.transactional(with("REQUIRES_NEW", this::book), this::lose);
			case "notSupported" -> this.work.transactional(with("NOT_SUPPORTED", this::book), this::lose);
			case "otherDataSource" ->
				this.work.transactional(this::lose, () -> new JdbcTemplate(new DriverManagerDataSource(this.url))
					.update("insert into booking values (1)"));
			case "outerLock" -> this.work.plain(this::book, () -> play("lostBeforeCommit"));
			case "afterRollback" -> this.work.transactional(afterwards(with("REQUIRES_NEW", this::book)),
					() -> this.work.plain(this::lose));
			default -> throw new IllegalArgumentException(story);
		}
	}

	private void book() {
		this.jdbc.update("insert into booking values (1)");
	}

	private void lose() {
		((FakeLease) Lease.current()).lose();
	}

	private Runnable with(String propagation, Runnable step) {
		TransactionTemplate template = new TransactionTemplate(this.manager);
		template.setPropagationBehaviorName("PROPAGATION_" + propagation);
		return () -> template.executeWithoutResult((status) -> step.run());
	}

	private static Runnable afterwards(Runnable step) {
		return () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				step.run();
			}

		});
	}

	@RestController
	class Bookings {

		@GetMapping("/{story}")
		void blocking(@PathVariable("story") String story) {
			play(story);
		}

		@GetMapping("/publisher")
		Mono<String> publisher() {
			return LostLeaseResponseTests.this.work.publisher(() -> {
				book();
				lose();
			});
		}

	}

	static class Work {

		@Transactional(timeoutString = "${work.timeout:3600}")
		@DistributedLock("transactional")
		public void transactional(Runnable... steps) {
			List.of(steps).forEach(Runnable::run);
		}

		@DistributedLock("plain")
		public void plain(Runnable... steps) {
			List.of(steps).forEach(Runnable::run);
		}

		@DistributedLock("publisher")
		public Mono<String> publisher(Runnable step) {
			step.run();
			return Mono.just("done");
		}

	}

}
