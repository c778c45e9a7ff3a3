package io.quorumlock.verification.aot;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;

import org.springframework.aot.AotDetector;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.AotApplicationContextInitializer;
import org.springframework.core.SpringProperties;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/** The application of {@link ReflectionHintsTests}. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class ProcessedShop {

	@Bean
	Orders orders() {
		return new Orders();
	}

	/** Starts the generated code, and uses each kind of lock once. */
	static void run(String initializer, String[] properties) {
		SpringProperties.setFlag(AotDetector.AOT_ENABLED);
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(ProcessedShop.class)
			.web(WebApplicationType.NONE)
			.registerShutdownHook(false)
			.initializers(AotApplicationContextInitializer.forInitializerClasses(initializer))
			.properties(properties)
			.run()) {
			Voters.awaitAll(context.getBean(LockManager.class));
			Orders orders = context.getBean(Orders.class);
			assertThat(orders.pay(new Order(42))).isEqualTo("orders/42");
			assertThat(orders.ship(new Order(42))).contains("42");
			context.getBean(LockTemplate.class).run(LeaseRequest.of("stock"), Lease::current);
			Await.until("the job has run", orders::hasReported);
			context.getBeansOfType(HealthIndicator.class).values().forEach(HealthIndicator::health);
			if (context.containsBean("redisConnectionFactory")) {
				// JedisCheckAutoConfiguration reads this name instead of using reflection
				assertThat(context.getBeanFactory().getBeanDefinition("redisConnectionFactory").getFactoryBeanName())
					.endsWith(".LettuceConnectionConfiguration");
			}
		}
	}

	static class Orders {

		private volatile boolean hasReported;

		@Transactional
		@DistributedLock(name = "orders", key = "#order.id")
		public String pay(Order order) {
			return Lease.current().lock().toString();
		}

		@DistributedLock(name = "parcels", key = "#order")
		public String ship(Order order) {
			return Lease.current().lock().toString();
		}

		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		public void report() {
			this.hasReported = true;
		}

		public boolean hasReported() {
			return this.hasReported;
		}

	}

	public record Order(long id) {
	}

}
