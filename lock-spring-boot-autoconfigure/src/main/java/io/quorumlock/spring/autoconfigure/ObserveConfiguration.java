package io.quorumlock.spring.autoconfigure;

import java.util.Locale;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.event.StartupEventPublisher;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;
import io.quorumlock.spring.lock.advice.WouldHaveBlockedReporter;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Configures observe mode. It publishes an application event for each call that a lock
 * would have blocked, and counts these calls if the application has Micrometer.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSetting(value = "lock.mode", having = "observe")
class ObserveConfiguration {

	// Not lazy, because this bean logs at startup that locks are not enforced.
	@Bean("io.quorumlock.lockBlockReports")
	@Lazy(false)
	WouldHaveBlockedReporter lockBlockReports(ConfigurableApplicationContext context, TimeSource time) {
		return new WouldHaveBlockedReporter(new StartupEventPublisher(context)::publishEvent, time);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterRegistry.class)
	static class Metrics {

		private final ObjectProvider<MeterRegistry> registry;

		Metrics(ObjectProvider<MeterRegistry> registry) {
			this.registry = registry;
		}

		// Runs first, so that a failing listener cannot keep the call from being counted.
		@EventListener
		@Order(Ordered.HIGHEST_PRECEDENCE)
		void count(LockWouldHaveBlocked block) {
			this.registry.ifUnique(
					(meters) -> meters
						.counter("lock.observed", "name", block.lock().name(), "outcome",
								block.reason().name().toLowerCase(Locale.ROOT))
						.increment());
		}

	}

}
