package io.quorumlock.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.spring.autoconfigure.jdbc.Analysis;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.Banner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests for annotations on {@code @Bean} methods, and for the forms that work. */
class BeanMethodTests {

	private final List<String> analyses = new CopyOnWriteArrayList<>();

	/** Opened while the application starts, because the start resets the logging. */
	private Warnings warnings;

	@AfterEach
	void closeWarnings() {
		this.warnings.close();
	}

	@Test
	void lockOnAFunctionIsWarnedOfButALockOnTheCreationOfABeanIsNot() {
		start(Locked.class).close();
		assertThat(this.warnings.messages()).hasSize(2)
			.allMatch((line) -> line.contains("protects only the creation") && line.contains("another bean"))
			.anyMatch((line) -> line.contains("Locked.consumer()"))
			.anyMatch((line) -> line.contains("Locked.runner()"));
	}

	@ParameterizedTest
	@ValueSource(classes = { RunnerOfLeader.class, InjectedSupplierOfLeader.class, ThrowingOnFollower.class })
	void beanThatOnlyALeaderWouldCreateIsExplained(Class<?> configuration) {
		assertThatException().isThrownBy(() -> start(configuration));
		assertThat(this.analyses).singleElement()
			.asString()
			.contains(".work(): it is a @Bean method", "the bean is not created", "runOnGrant = true");
	}

	@Test
	void beanThatIsMissingForAnotherReasonIsLeftToSpringBoot() {
		assertThatException().isThrownBy(() -> start(OtherBeanIsMissing.class));
		assertThat(this.analyses).singleElement().asString().contains("Runnable").doesNotContain("@LeaderOnly");
	}

	@Test
	void applicationThatDoesNotMissTheBeanStartsWithAWarning() {
		start(SupplierOfLeader.class).close();
		assertThat(this.warnings.messages()).singleElement().asString().contains("the bean is not created");
	}

	@Test
	void remediesRunTheWorkUnderALeaseWithoutAWarning() {
		try (ConfigurableApplicationContext context = start(Mended.class)) {
			assertThat(context.getBean(Importer.class).wasLocked()).isCompletedWithValue(true);
			assertThat(context.getBean(Importer.class).wasLeader().join()).isTrue();
		}
		assertThat(this.warnings.messages()).isEmpty();
	}

	private ConfigurableApplicationContext start(Class<?> configuration) {
		return new SpringApplicationBuilder(Application.class, configuration).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.registerShutdownHook(false)
			.initializers(new Unhurried(), (context) -> this.warnings = new Warnings("io.quorumlock.spring"))
			.listeners(new ApplicationListener<ApplicationFailedEvent>() {

				@Override
				public void onApplicationEvent(ApplicationFailedEvent event) {
					BeanMethodTests.this.analyses
						.add(Analysis.of(event.getException(), event.getApplicationContext().getBeanFactory()));
				}

			})
			.run("--spring.application.name=shop", "--lock.leader.drain-timeout=10s");
	}

	@ImportAutoConfiguration({ AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
			JdbcLockAutoConfiguration.class, LockAutoConfiguration.class })
	static class Application {

	}

	@Configuration
	static class Locked {

		@Bean
		@DistributedLock("import")
		Consumer<String> consumer() {
			return new ArrayList<String>()::add;
		}

		@Bean
		@DistributedLock("import")
		Runner runner() {
			return new Runner();
		}

		@Bean
		@DistributedLock("schema")
		StringBuilder createdUnderALock() {
			return new StringBuilder();
		}

	}

	static class Runner implements CommandLineRunner {

		@Override
		public void run(String... input) {
		}

	}

	@Configuration
	static class RunnerOfLeader {

		@Bean
		@LeaderOnly
		CommandLineRunner work() {
			return new Runner();
		}

	}

	@Configuration
	static class SupplierOfLeader {

		@Bean
		@LeaderOnly
		Supplier<String> work() {
			return String::new;
		}

	}

	@Configuration
	static class InjectedSupplierOfLeader extends SupplierOfLeader {

		@Bean
		StringBuilder user(Supplier<String> supplier) {
			return new StringBuilder();
		}

	}

	@Configuration
	static class OtherBeanIsMissing extends SupplierOfLeader {

		@Bean
		StringBuilder user(Runnable missing) {
			return new StringBuilder();
		}

	}

	@Configuration
	static class ThrowingOnFollower {

		@Bean
		@LeaderOnly(onFollower = OnFollower.THROW)
		CommandLineRunner work() {
			return new Runner();
		}

	}

	@Configuration
	static class Mended {

		@Bean
		Importer importer() {
			return new Importer();
		}

		@Bean
		CommandLineRunner runner(Importer service) {
			return service::work;
		}

	}

	static class Importer {

		private final CompletableFuture<Boolean> wasLocked = new CompletableFuture<>();

		private final CompletableFuture<Boolean> wasLeader = new CompletableFuture<>();

		@DistributedLock("import")
		void work(String... input) {
			this.wasLocked.complete(Lease.current().isHeld());
		}

		@LeaderOnly(runOnGrant = true)
		void workOfLeader() {
			this.wasLeader.complete(Lease.current().isHeld());
		}

		CompletableFuture<Boolean> wasLocked() {
			return this.wasLocked;
		}

		CompletableFuture<Boolean> wasLeader() {
			return this.wasLeader;
		}

	}

}
