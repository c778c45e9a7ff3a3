package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockHealthContributorAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applications that have no store on which locks work.
 */
class UnsupportedStoreTests {

	private static final String[] ADVICE = { "Redis", "PostgreSQL", "MySQL", "MariaDB", "H2", "lock.enabled=false",
			"lock-portable-jdbc", "'portable-jdbc'" };

	private final AtomicReference<BeanFactory> beans = new AtomicReference<>();

	private final ApplicationContextRunner withoutRedis = new ApplicationContextRunner()
		.withInitializer((context) -> this.beans.set(context.getBeanFactory()))
		.withConfiguration(AutoConfigurations.of(JdbcLockAutoConfiguration.class, LockAutoConfiguration.class,
				LockHealthContributorAutoConfiguration.class))
		.withPropertyValues(TestTimeouts.properties());

	private final ApplicationContextRunner hsql = this.withoutRedis
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, RedisLockAutoConfiguration.class))
		.withPropertyValues("spring.datasource.url=jdbc:hsqldb:mem:unsupported");

	@ParameterizedTest
	@ValueSource(classes = { Locked.class, Led.class })
	void annotatedMethodStopsTheStart(Class<?> bean) {
		assertThat(analysis(this.hsql.withBean(bean))).contains("do not work on HSQL Database Engine")
			.contains(ADVICE)
			.doesNotContain("lock.startup-check");
	}

	@Test
	void injectedLockManagerStopsTheStart() {
		assertThat(analysis(withUserOfLockManager(this.hsql))).contains("do not work on HSQL Database Engine");
	}

	@Test
	void applicationThatTakesNoLockStartsWithOneWarning() {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			this.hsql.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).singleElement().asString().contains(ADVICE);
		}
	}

	@Test
	void missingNameIsWarnedOfOnlyIfOthersCanUseTheDatabase() {
		try (Warnings warnings = new Warnings(LockSettings.class)) {
			this.hsql.withPropertyValues("spring.datasource.url=jdbc:h2:mem:unnamed")
				.run((context) -> assertThat(context).hasNotFailed());
			this.hsql.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:unnamed-by-url")
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).isEmpty();
			this.hsql
				.withPropertyValues("spring.datasource.url=jdbc:postgresql://127.0.0.1:" + FreePorts.next() + "/down")
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).singleElement().asString().contains("has no name", "Stop all instances");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.startup-check=none", "lock.mode=observe" })
	void applicationThatAsksForItStarts(String property) {
		this.hsql.withBean(Locked.class)
			.withPropertyValues(property)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void databaseThatIsDownIsNotUnsupported() {
		this.hsql.withBean(Locked.class)
			.withPropertyValues("spring.datasource.url=jdbc:postgresql://127.0.0.1:" + FreePorts.next() + "/down")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void missingStoreIsExplained() {
		assertThat(analysis(this.withoutRedis.withConfiguration(AutoConfigurations.of(RedisLockAutoConfiguration.class))
			.withBean(Locked.class))).contains(ADVICE)
			.containsSubsequence("For locks in Redis", "For locks in a store of your own", "For locks in a database")
			.doesNotContain("light starter");
	}

	@Test
	void missingStoreIsExplainedWithoutTheClientForRedis() {
		assertThat(analysis(withUserOfLockManager(this.withoutRedis))).contains("no store for locks").contains(ADVICE);
		assertThat(analysis(this.withoutRedis.withBean(Locked.class))).contains(ADVICE);
	}

	@Test
	void applicationWithoutLettuceIsFirstToldOfTheStoresThatItCanUse() {
		AtomicReference<String> advice = new AtomicReference<>();
		new ApplicationContextRunner().withClassLoader(new FilteredClassLoader("io.lettuce."))
			.run((context) -> advice.set(NoStorePolicy.advice()));
		assertThat(advice.get()).contains(ADVICE)
			.containsSubsequence("For locks in a database", "For locks in Redis", "Use 'lock-spring-boot-starter'");
	}

	/** The beans of this package would count as those of the library. */
	@SuppressWarnings("rawtypes")
	private static ApplicationContextRunner withUserOfLockManager(ApplicationContextRunner runner) {
		return runner.withBean("user", AtomicReference.class, (Supplier<AtomicReference>) null,
				(definition) -> definition.getConstructorArgumentValues()
					.addGenericArgumentValue(new RuntimeBeanReference(LockManager.class)));
	}

	private String analysis(ApplicationContextRunner runner) {
		AtomicReference<String> text = new AtomicReference<>();
		runner.run((context) -> text.set(Analysis.of(context.getStartupFailure(), this.beans.get())));
		return text.get();
	}

	static class Locked {

		@DistributedLock("report")
		public void report() {
		}

	}

	static class Led {

		@LeaderOnly("reports")
		public void report() {
		}

	}

}
