package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests that the beans of child and parent contexts are locked, or cause a warning. */
@Tag("gate")
class ContextHierarchyTests {

	private static ConfigurableApplicationContext parent;

	private final Warnings warnings = new Warnings(ContextHierarchyCheck.class);

	@BeforeAll
	static void startParent() {
		parent = application(null, Automatic.class, Inbox.class);
	}

	@AfterAll
	static void closeParent() {
		parent.close();
	}

	@AfterEach
	void stopReading() {
		this.warnings.close();
	}

	@Test
	void childWithoutAutoConfigurationIsReportedOnce() {
		application(parent, Transactions.class, Payments.class, Reports.class).close();
		application(parent, Payments.class).close();
		assertThat(this.warnings.messages()).satisfiesExactly(
				(lock) -> assertThat(lock).contains("Payments.pay() runs WITHOUT", "@ImportAutoConfiguration"),
				(role) -> assertThat(role).contains("Reports.report() runs WITHOUT", "Move the bean"));
	}

	@Test
	void lazyBeanOfAGrandchildIsReportedOnce() {
		try (var child = plain(parent, Imported.class)) {
			plain(child, LazyPayments.class).close();
		}
		assertThat(this.warnings.messages()).singleElement().asString().contains("LazyPayments.pay() runs WITHOUT");
	}

	@Test
	void childThatIsRefreshedWhileItsParentStartsIsReported() {
		application(null, Automatic.class, PlugIn.class).close();
		assertThat(this.warnings.messages()).singleElement().asString().contains("Payments.pay() runs WITHOUT");
	}

	@Test
	void childThatIsClosedBeforeItsParentHasListenersDoesNotStopTheParent() {
		assertThatNoException().isThrownBy(() -> application(null, Automatic.class, EarlyPlugIn.class).close());
	}

	@Test
	void parentWithoutAutoConfigurationIsReported() {
		try (var root = new AnnotationConfigApplicationContext(Payments.class)) {
			application(root, Imported.class).close();
		}
		assertThat(this.warnings.messages()).singleElement().asString().contains("Payments.pay() runs WITHOUT");
	}

	@ParameterizedTest
	@ValueSource(classes = { Imported.class, Aspects.class })
	void childWithAdviceTakesTheLocksOfItsParent(Class<?> configuration) throws Exception {
		try (var child = plain(parent, configuration, Payments.class)) {
			assertLocked(child);
		}
		assertParentWorks();
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void autoConfiguredChildGivesUpOnlyItsOwnRolesAndCanBeStartedAgain() throws Exception {
		Leadership reports = parent.getBean(LeaderElection.class).leadership("reports");
		for (int start = 0; start < 2; start++) {
			try (var child = application(parent, Automatic.class, Payments.class, Reports.class, Inbox.class,
					Job.class)) {
				assertLocked(child);
				Await.until("the child leads", () -> child.getBean(Reports.class).report() != null);
				assertThat(child.getBean(Job.class).locked().get()).isTrue();
				assertThat(child.getBean(JobCoordinator.class).status()).hasSize(1);
			}
			Await.until("the role is given up", () -> reports.term().isEmpty());
			assertParentWorks();
		}
		assertThat(this.warnings.messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { Imported.class, Aspects.class })
	void jobsAndRolesOfAChildThatIsNoApplicationAreReported(Class<?> configuration) {
		plain(parent, configuration, Job.class, Reports.class).close();
		assertThat(this.warnings.messages()).hasSize(2)
			.allSatisfy((message) -> assertThat(message).contains("does not start jobs and campaigns"));
	}

	@Test
	void transactionManagerOfAChildIsReportedIfOnlyItsLocksWork() {
		plain(parent, OwnManager.class).close();
		plain(parent, Imported.class, OwnManager.class, Payments.class).close();
		assertThat(this.warnings.messages()).isEmpty();
		plain(parent, Aspects.class, OwnManager.class, Payments.class).close();
		assertThat(this.warnings.messages()).singleElement().asString().contains("'ledger' are not fenced");
	}

	@Test
	void transactionManagerOfAParentWithoutAutoConfigurationIsReported() {
		try (var root = new AnnotationConfigApplicationContext(OwnManager.class)) {
			application(root, Imported.class).close();
		}
		assertThat(this.warnings.messages()).singleElement().asString().contains("'ledger' are not fenced");
	}

	@Test
	void runOnGrantOfAChildIsReported() {
		application(parent, Imported.class, WarmUp.class).close();
		assertThat(this.warnings.messages()).singleElement().asString().contains("WarmUp.load()", "is not told");
	}

	private static void assertLocked(ApplicationContext child) throws Exception {
		Payments payments = child.getBean(Payments.class);
		assertThat(payments.pay()).isTrue();
		Lease held = parent.getBean(LockManager.class)
			.acquire(LeaseRequest.of("payments").withWaitTime(TestTimeouts.LIMIT));
		try (held) {
			assertThatThrownBy(CompletableFuture.supplyAsync(payments::pay)::join)
				.hasCauseInstanceOf(LockNotAcquiredException.class);
		}
	}

	private static void assertParentWorks() {
		assertThatNoException().isThrownBy(() -> parent.getBean(LeaderElection.class).campaign("inbox"));
		Await.until("the parent leads", () -> parent.getBean(Inbox.class).read() != null);
	}

	private static ConfigurableApplicationContext application(@Nullable ConfigurableApplicationContext above,
			Class<?>... beans) {
		SpringApplicationBuilder builder = new SpringApplicationBuilder(beans).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.properties(TestTimeouts.properties())
			.properties("spring.application.name=shop", "lock.jdbc.url=jdbc:h2:mem:hierarchy", "lock.restart-guard=0");
		// The logging listener would remove the appender of the warnings
		builder.application().setListeners(List.of());
		return ((above != null) ? builder.parent(above) : builder).run();
	}

	/** Creates a child as a DispatcherServlet or the management server does. */
	private static ConfigurableApplicationContext plain(ApplicationContext above, Class<?>... beans) {
		AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
		child.setParent(above);
		child.register(beans);
		child.refresh();
		return child;
	}

	@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
			JdbcLockAutoConfiguration.class })
	static class Automatic {

	}

	@ImportAutoConfiguration(LockAutoConfiguration.class)
	static class Imported {

	}

	/** Applies all advisors, as {@code @EnableAspectJAutoProxy} does with AspectJ. */
	@Import(DefaultAdvisorAutoProxyCreator.class)
	static class Aspects {

	}

	@EnableTransactionManagement
	static class Transactions {

	}

	static class OwnManager {

		@Bean
		JdbcTransactionManager ledger() {
			return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
		}

	}

	static class PlugIn {

		PlugIn(ConfigurableApplicationContext context) {
			plain(context, Payments.class).close();
		}

	}

	static class EarlyPlugIn implements BeanPostProcessor {

		EarlyPlugIn(ConfigurableApplicationContext context) {
			plain(context, Payments.class).close();
		}

	}

	static class Payments {

		@DistributedLock(name = "payments", waitTime = "0s")
		public boolean pay() {
			return Lease.current().isHeld();
		}

	}

	@Lazy
	static class LazyPayments extends Payments {

	}

	static class Inbox {

		@LeaderOnly("inbox")
		public String read() {
			return "read";
		}

	}

	static class Reports {

		@LeaderOnly("reports")
		public String report() {
			return "reported";
		}

	}

	static class WarmUp {

		@LeaderOnly(role = "inbox", runOnGrant = true)
		public void load() {
		}

	}

	@EnableScheduling
	static class Job {

		private final CompletableFuture<Boolean> locked = new CompletableFuture<>();

		@Scheduled(fixedDelay = 100)
		@DistributedLock("job")
		public void run() {
			this.locked.complete(Lease.current().isHeld());
		}

		CompletableFuture<Boolean> locked() {
			return this.locked;
		}

	}

}
