package io.quorumlock.shedlock.autoconfigure;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.quorumlock.Lease;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testing.RecordedLog;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.LockProviderToUse;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link BothLocksConfiguration}. On Spring Boot 3.5, they run with ShedLock 6.
 */
class BothLocksConfigurationTests {

	private static final ClassLoader WITHOUT_ANNOTATIONS = new FilteredClassLoader("net.javacrumbs.shedlock.spring");

	private final List<String> taken = new ArrayList<>();

	private final LockManager manager = mock();

	private final RecordedLog log = new RecordedLog("io.quorumlock.shedlock");

	private final ApplicationContextRunner withoutStore = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ShedLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withPropertyValues("lock.shedlock.also=true");

	private final ApplicationContextRunner runner = this.withoutStore.withBean(LockManager.class, () -> this.manager);

	@BeforeEach
	void grantLeases() throws InterruptedException {
		given(this.manager.tryAcquire(any())).willAnswer((call) -> {
			this.taken.add("lease");
			return Optional.of(mock(Lease.class));
		});
	}

	@AfterEach
	void closeLog() {
		this.log.close();
	}

	@Test
	void annotatedMethodsTakeBothLocks() {
		withFormer(this.runner).withUserConfiguration(Enabled.class).withBean(Reports.class).run((context) -> {
			context.getBean(Reports.class).write();
			context.getBean(Reports.class).writeWithNamedProvider();
			assertThat(this.taken).containsExactly("lease", "former", "lease", "former");
			assertThat(this.log.warnings()).isEmpty();
		});
	}

	@ParameterizedTest
	@CsvSource({ "true, false", "true, true", "false, false", "false, true" })
	void codeTakesBothLocks(boolean hasShedLockSpring, boolean isPrimary) {
		this.runner.withClassLoader(hasShedLockSpring ? getClass().getClassLoader() : WITHOUT_ANNOTATIONS)
			.withBean("former", Former.class, () -> new Former(this.taken), (bean) -> bean.setPrimary(isPrimary))
			.run((context) -> {
				lock(context);
				assertThat(this.taken).containsExactly("lease", "former");
				assertThat(this.log.warnings()).isEmpty();
			});
	}

	@Test
	void beanThatBypassesTheLeaseIsReported() {
		withFormer(this.runner).withBean("direct", Direct.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(this.log.warnings()).singleElement().asString().contains("The beans [direct] use 'former' directly");
	}

	@Test
	void annotationsNeedExactlyOneFormerProvider() {
		this.runner.withUserConfiguration(Enabled.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("has 0 beans"));
	}

	@Test
	void codeWithoutAFormerProviderStartsWithAWarning() {
		this.runner.withClassLoader(WITHOUT_ANNOTATIONS).run(BothLocksConfigurationTests::lock);
		assertThat(this.taken).containsExactly("lease");
		assertThat(this.log.warnings()).singleElement()
			.asString()
			.contains("has no effect, because the application has 0 beans");
	}

	@Test
	void codeWithSeveralProvidersStartsWithAWarning() {
		withFormer(this.runner).withClassLoader(WITHOUT_ANNOTATIONS)
			.withBean("other", LockProvider.class, () -> mock())
			.run((context) -> assertThat(context).getBeans(LockProvider.class).containsOnlyKeys("former", "other"));
		assertThat(this.log.warnings()).singleElement()
			.asString()
			.contains("has no effect, because the application has 2 beans");
	}

	@Test
	void codeWithoutAStoreStartsWithAWarning() {
		withFormer(this.withoutStore).withClassLoader(WITHOUT_ANNOTATIONS)
			.withConfiguration(AutoConfigurations.of(RedisLockAutoConfiguration.class))
			.run(BothLocksConfigurationTests::lock);
		assertThat(this.taken).containsExactly("former");
		assertThat(this.log.warnings()).singleElement()
			.asString()
			.contains("has no effect, because this library has no store");
	}

	private ApplicationContextRunner withFormer(ApplicationContextRunner runner) {
		return runner.withBean("former", Former.class, () -> new Former(this.taken));
	}

	private static void lock(ApplicationContext context) {
		LockConfiguration report = new LockConfiguration(Instant.EPOCH, "report", Duration.ofHours(1), Duration.ZERO);
		context.getBean(LockProvider.class).lock(report).orElseThrow().unlock();
	}

	record Former(List<String> taken) implements LockProvider {

		@Override
		public Optional<SimpleLock> lock(LockConfiguration configuration) {
			this.taken.add("former");
			return Optional.of(() -> {
			});
		}

	}

	record Direct(Former provider) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableSchedulerLock(defaultLockAtMostFor = "1h")
	static class Enabled {

	}

	static class Reports {

		@SchedulerLock(name = "report")
		public void write() {
		}

		@SchedulerLock(name = "report")
		@LockProviderToUse("former")
		public void writeWithNamedProvider() {
		}

	}

}
