package io.quorumlock.spring.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.spring.autoconfigure.actuate.LockAuditAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.metrics.binder.AuditMetrics;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.audit.InMemoryAuditEventRepository;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AuditMetricsConfiguration}.
 */
class AuditMetricsConfigurationTests {

	private static final String METER = "lock.audit.broken";

	@TempDir
	private Path directory;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class, LockAutoConfiguration.class,
				RedisLockAutoConfiguration.class, LockAuditAutoConfiguration.class))
		.withPropertyValues("lock.nodes=redis://127.0.0.1:" + FreePorts.next(), "lock.startup-check=none")
		.withBean(MeterRegistry.class, SimpleMeterRegistry::new);

	@Test
	void logThatWasChangedIsShown() throws IOException {
		Path file = Files.writeString(this.directory.resolve("locks.audit"), "not an event\n");
		this.runner.withPropertyValues("lock.audit.type=file", "lock.audit.file=" + file).run((context) -> {
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			Await.until("the log is checked", () -> registry.get(METER).gauge().value(), (seen) -> seen == 1);
		});
	}

	@Test
	void repositoryOfTheApplicationIsNotSearched() {
		this.runner.withPropertyValues("lock.audit.type=file", "lock.audit.file=" + this.directory.resolve("a"))
			.withBean(InMemoryAuditEventRepository.class)
			.run((context) -> assertThat(context.getBean(MeterRegistry.class).find(METER).gauge()).isNull());
	}

	@Test
	void needsNoMicrometer() {
		new ApplicationContextRunner().withClassLoader(new FilteredClassLoader("io.micrometer.core"))
			.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
					LockAuditAutoConfiguration.class))
			.withPropertyValues("lock.nodes=redis://127.0.0.1:" + FreePorts.next(), "lock.startup-check=none",
					"lock.audit.type=memory")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(AuditMetrics.class));
	}

}
