package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/** Tests for {@link InitializerCycleFailureAnalyzer}, and for its remedies. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class InitializerCycleFailureAnalyzerTests {

	private static final String ANALYSIS = "The initialization of the database needs the locks";

	private static final LeaseRequest SETUP = LeaseRequest.of("setup");

	static Stream<Class<?>> initializers() {
		return Stream.of(Strategy.class, Callback.class, Migration.class, Scripts.class, Annotated.class,
				WithManager.class);
	}

	@ParameterizedTest
	@MethodSource("initializers")
	void cycleIsExplained(Class<?> initializer, CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> start(List.of(initializer)));
		assertThat(output).contains(ANALYSIS, "@DependsOnDatabaseInitialization");
	}

	@ParameterizedTest
	@MethodSource("initializers")
	void cycleIsExplainedIfItBeginsWithTheLocks(Class<?> initializer, CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> start(List.of(EarlyUser.class, initializer)));
		assertThat(output).contains(ANALYSIS);
	}

	@ParameterizedTest
	@MethodSource("initializers")
	void cycleIsExplainedIfItBeginsWithTheDatabase(Class<?> initializer, CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> start(List.of(Afterwards.class, initializer)));
		assertThat(output).contains(ANALYSIS);
	}

	@Test
	void otherCycleIsLeftToSpringBoot(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> start(List.of(EarlyUser.class, OtherCycle.class)));
		assertThat(output).contains("form a cycle").doesNotContain(ANALYSIS);
	}

	@Test
	void beanThatDependsOnTheInitializationTakesLocks() {
		assertThat(start(List.of(Afterwards.class))).isOne();
	}

	@Test
	void initializerMayHaveALazyManager() {
		assertThat(start(List.of(WithLazyManager.class, Afterwards.class))).isOne();
	}

	@ParameterizedTest
	@MethodSource("initializers")
	void initializerTakesLocksInRedisAlthoughTransactionsAreFenced(Class<?> initializer) {
		try (RedisServer redis = RedisServer.shared()) {
			assertThat(start(List.of(initializer), "lock.nodes=" + redis.uri(), "lock.restart-guard=0",
					"lock.fence-transactions=true"))
				.isPositive();
		}
	}

	/** Returns how often the start has done its work. */
	private static int start(List<Class<?>> beans, String... properties) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(beans.toArray(Class<?>[]::new))
			.sources(Application.class)
			.web(WebApplicationType.NONE)
			.properties(TestTimeouts.properties())
			.properties("spring.flyway.locations=filesystem:src/test/resources/io/quorumlock/spring/autoconfigure/jdbc")
			.properties(properties)
			.run()) {
			assertThat(new JdbcTemplate(context.getBean(DataSource.class)).queryForList("select * from account"))
				.isEmpty();
			return context.getBean(AtomicInteger.class).get();
		}
	}

	@ImportAutoConfiguration({ AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DataSourceTransactionManagerAutoConfiguration.class, FlywayAutoConfiguration.class,
			LockFlywayAutoConfiguration.class, JdbcLockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			TransactionFenceAutoConfiguration.class, LockAutoConfiguration.class })
	static class Application {

		@Bean
		AtomicInteger runs() {
			return new AtomicInteger();
		}

	}

	static class Strategy {

		@Bean
		FlywayMigrationStrategy strategy(LockTemplate locks, AtomicInteger runs) {
			return (flyway) -> locks.run(SETUP, () -> runs.addAndGet(flyway.migrate().migrationsExecuted));
		}

	}

	static class Callback {

		@Bean
		BaseCallback callback(LockTemplate locks, AtomicInteger runs) {
			return new BaseCallback() {

				@Override
				public void handle(Event event, Context context) {
					locks.run(SETUP, runs::incrementAndGet);
				}

			};
		}

	}

	record Migration(LockTemplate locks, AtomicInteger runs) implements JavaMigration {

		@Override
		public MigrationVersion getVersion() {
			return MigrationVersion.fromVersion("2");
		}

		@Override
		public String getDescription() {
			return "setup";
		}

		@Override
		public Integer getChecksum() {
			return 0;
		}

		@Override
		public boolean canExecuteInTransaction() {
			return true;
		}

		@Override
		public void migrate(org.flywaydb.core.api.migration.Context context) {
			this.locks.run(SETUP, this.runs::incrementAndGet);
		}

	}

	static class Scripts {

		@Bean
		DataSourceScriptDatabaseInitializer scripts(DataSource database, LockTemplate locks, AtomicInteger runs) {
			return new DataSourceScriptDatabaseInitializer(database, new DatabaseInitializationSettings()) {

				@Override
				public boolean initializeDatabase() {
					return locks.tryRun(SETUP, runs::incrementAndGet);
				}

			};
		}

	}

	static class Annotated implements FlywayMigrationStrategy {

		private final AtomicInteger runs;

		Annotated(AtomicInteger runs) {
			this.runs = runs;
		}

		@Override
		@DistributedLock("setup")
		public void migrate(Flyway flyway) {
			this.runs.addAndGet(flyway.migrate().migrationsExecuted);
		}

	}

	static class WithManager {

		@Bean
		FlywayMigrationStrategy strategy(LockManager locks, AtomicInteger runs) {
			return (flyway) -> runs.addAndGet(flyway.migrate().migrationsExecuted);
		}

	}

	static class WithLazyManager {

		@Bean
		FlywayMigrationStrategy strategy(@Lazy LockManager locks) {
			return Flyway::migrate;
		}

	}

	record EarlyUser(LockManager locks) {
	}

	@DependsOnDatabaseInitialization
	record Afterwards(LockTemplate locks, AtomicInteger runs) implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.locks.run(SETUP, this.runs::incrementAndGet);
		}

	}

	static class OtherCycle {

		@Bean
		FlywayMigrationStrategy strategy(JdbcTemplate jdbc) {
			return Flyway::migrate;
		}

		@Bean
		JdbcTemplate jdbc(DataSource database) {
			return new JdbcTemplate(database);
		}

	}

}
