package io.quorumlock.spring.autoconfigure.actuate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.actuate.audit.InMemoryAuditEventRepository;
import org.springframework.boot.actuate.audit.listener.AuditListener;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.core.StringRedisTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the events, the audit events and the metrics of an application on real Redis
 * servers.
 */
class LockAuditAutoConfigurationTests {

	private final RedisQuorum quorum = RedisQuorum.shared(3);

	@TempDir
	private Path directory;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class, LockAutoConfiguration.class,
				RedisLockAutoConfiguration.class, LockMetricsAutoConfiguration.class, LockAuditAutoConfiguration.class))
		.withInitializer(new Unhurried())
		.withPropertyValues("lock.nodes=" + String.join(",", this.quorum.uris()),
				"spring.data.redis.url=" + this.quorum.uris().get(0), "lock.instance-id=shop-1");

	@AfterEach
	void close() {
		this.quorum.close();
	}

	@Test
	void listenersOfTheApplicationAreToldOnAThreadOfTheirOwn() {
		this.runner.withBean(Listener.class).run((context) -> {
			assertThat(context).doesNotHaveBean(AuditEventRepository.class);
			context.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "42")).close();
			Listener listener = context.getBean(Listener.class);
			Await.until("it is told", () -> listener.released, (seen) -> seen.size() == 1);
			assertThat(listener.threads).containsOnly("lock-events");
		});
	}

	@Test
	void releaseDuringShutdownIsWrittenToTheFile() throws Exception {
		Path file = this.directory.resolve("locks.audit");
		this.runner.withPropertyValues("lock.audit.type=file", "lock.audit.file=" + file).run((context) -> {
			Lease lease = context.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "43"));
			// The shutdown waits for only two seconds, so the release is all that is left
			// to write
			Await.until("the acquisition is written",
					() -> !context.getBean(AuditEventRepository.class).find(null, null, "LOCK_ACQUIRED").isEmpty());
			context.getSourceApplicationContext(ConfigurableApplicationContext.class)
				.addApplicationListener((ContextClosedEvent event) -> lease.close());
		});
		List<String> lines = Files.readAllLines(file);
		assertThat(lines.get(lines.size() - 1)).contains("\tLOCK_RELEASED\tshop-1\tlock\torders/43\t");
	}

	@Test
	void fileNeedsAName() {
		this.runner.withPropertyValues("lock.audit.type=file")
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("lock.audit.file"));
	}

	@Test
	void eventsAreKeptWhereTheTypeSays() {
		for (String type : List.of("memory", "redis")) {
			this.runner.withPropertyValues("lock.audit.type=" + type, "lock.audit.stream=audit-1").run((context) -> {
				context.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "45")).close();
				AuditEventRepository repository = context.getBean(AuditEventRepository.class);
				Await.until("both are written", () -> repository.find("shop-1", null, null),
						(seen) -> seen.size() == 2);
				assertThat(repository.find(null, null, "LOCK_RELEASED")).hasSize(1);
			});
		}
	}

	@Test
	void repositoryOfTheApplicationIsUsed() {
		this.runner.withPropertyValues("lock.audit.type=file", "lock.audit.file=" + this.directory.resolve("a"))
			.withBean(InMemoryAuditEventRepository.class)
			.withBean(AuditListener.class)
			.run((context) -> {
				assertThat(context).hasSingleBean(AuditEventRepository.class);
				context.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "46")).close();
				Await.until("both are written",
						() -> context.getBean(AuditEventRepository.class).find(null, null, null),
						(seen) -> seen.size() == 2);
			});
	}

	@Test
	void streamNeedsSpringDataRedis() {
		this.runner.withClassLoader(new FilteredClassLoader(StringRedisTemplate.class))
			.withPropertyValues("lock.audit.type=redis")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("there is no StringRedisTemplate to write with"));
	}

	@Test
	void repositoryNeedsTheActuator() {
		this.runner.withClassLoader(new FilteredClassLoader(AuditEventRepository.class))
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(LockManager.class));
		this.runner.withClassLoader(new FilteredClassLoader(AuditEventRepository.class))
			.withPropertyValues("lock.audit.type=memory")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("Add 'spring-boot-starter-actuator'"));
	}

	@Test
	void metricsAreThereWithARegistry() {
		this.runner.withBean(MeterRegistry.class, SimpleMeterRegistry::new).run((context) -> {
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBeansOfType(MeterBinder.class).values().forEach((binder) -> binder.bindTo(registry));
			context.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "44")).close();
			assertThat(registry.get("lock.acquire").tags("name", "orders", "outcome", "acquired").timer().count())
				.isEqualTo(1);
			assertThat(registry.get("lock.nodes.voting").gauge().value()).isEqualTo(3);
		});
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(MeterBinder.class));
	}

	@Test
	void numbersOutOfRangeAreRefusedByName() {
		this.runner.withPropertyValues("lock.audit.type=memory", "lock.audit.max-records=0")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("lock.audit.max-records"));
	}

	/**
	 * Remembers what it is told.
	 */
	static class Listener {

		private final List<LeaseEvent.Released> released = new CopyOnWriteArrayList<>();

		private final List<String> threads = new CopyOnWriteArrayList<>();

		@EventListener
		void on(LeaseEvent.Released event) {
			this.threads.add(Thread.currentThread().getName());
			this.released.add(event);
		}

	}

}
