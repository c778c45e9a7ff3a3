package io.quorumlock.spring.autoconfigure;

import java.util.stream.Stream;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorumlock.spring.metrics.binder.AuditMetrics;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Configures the metrics that check the audit log chosen by {@code lock.audit.type}, if
 * the application has Micrometer.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({ MeterBinder.class, AuditEventRepository.class })
@ConditionalOnProperty("lock.audit.type")
class AuditMetricsConfiguration {

	// Only the library's own repository is checked. A repository that the application
	// defines may be slow to search.
	@Bean("io.quorumlock.lockAuditMetrics")
	AuditMetrics lockAuditMetrics(BeanFactory beans, TimeSource time) {
		SimpleAsyncTaskExecutor reader = new SimpleAsyncTaskExecutor("lock-audit-");
		reader.setDaemon(true);
		return new AuditMetrics(() -> repository(beans), reader, time);
	}

	/**
	 * A repository of the application takes the place of ours if it has the former name.
	 */
	private static @Nullable AuditEventRepository repository(BeanFactory beans) {
		return Stream.of("io.quorumlock.lockAuditEventRepository", "lockAuditEventRepository")
			.filter((name) -> beans.containsBean(name) && beans.isTypeMatch(name, AuditEventRepository.class))
			.map((name) -> beans.getBean(name, AuditEventRepository.class))
			.findFirst()
			.orElse(null);
	}

}
