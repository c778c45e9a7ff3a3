package io.quorumlock.spring.autoconfigure;

import java.util.Map;

import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.TransactionFenceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.lock.advice.WouldHaveBlockedReporter;
import io.quorumlock.spring.transaction.TransactionFence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConditionalOnSetting}, with the values that people write in
 * environment variables and YAML.
 */
class SettingTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				RedisLockAutoConfiguration.class, LockAutoConfiguration.class, LocksDisabledAutoConfiguration.class,
				TransactionFenceAutoConfiguration.class))
		.withInitializer(Unhurried.withoutWaitingForNodes());

	@ParameterizedTest
	@ValueSource(strings = { "yes", "on", "1", "", "true ", "TRUE" })
	void locksAreOn(String value) {
		try (Warnings warnings = new Warnings(LocksDisabledAutoConfiguration.class)) {
			this.runner.withPropertyValues("lock.enabled=" + value, "lock.fence-transactions=" + value)
				.run((context) -> {
					assertThat(context).hasSingleBean(LockManager.class).hasSingleBean(TransactionFence.class);
					assertThat(warnings.messages()).isEmpty();
				});
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "no", "off", "0", "false ", "False" })
	void locksAreOffAndTheLogSaysSo(String value) {
		try (Warnings warnings = new Warnings(LocksDisabledAutoConfiguration.class)) {
			this.runner.withPropertyValues("lock.enabled=" + value).run((context) -> {
				assertThat(context).doesNotHaveBean(LockManager.class);
				assertThat(warnings.messages()).singleElement().asString().contains("Locks are off");
			});
		}
	}

	@Test
	void logSaysSoIfTheAutoConfigurationIsExcluded() {
		try (Warnings warnings = new Warnings(LocksDisabledAutoConfiguration.class)) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(LocksDisabledAutoConfiguration.class))
				.run((context) -> assertThat(warnings.messages()).singleElement().asString().contains("is excluded"));
		}
	}

	@Test
	void blankBehindAValueDoesNotCount() {
		this.runner.withInitializer(new Variables(Map.of("LOCK_MODE", "Observe ", "LOCK_ENABLED", "true ")))
			.run((context) -> assertThat(context).hasSingleBean(WouldHaveBlockedReporter.class));
	}

}
