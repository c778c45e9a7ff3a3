package io.quorumlock.spring.autoconfigure;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorumlock.spring.metrics.AuditMetrics;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Checks the audit log that {@code lock.audit.type} chooses, if the application has
 * Micrometer.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({ MeterBinder.class, AuditEventRepository.class })
@ConditionalOnProperty("lock.audit.type")
class AuditMetricsConfiguration {

	// Not a repository of the application, which may be slow to search
	@Bean
	AuditMetrics lockAuditMetrics(
			@Qualifier("lockAuditEventRepository") ObjectProvider<AuditEventRepository> repository, TimeSource time) {
		SimpleAsyncTaskExecutor reader = new SimpleAsyncTaskExecutor("lock-audit-");
		reader.setDaemon(true);
		return new AuditMetrics(repository::getIfAvailable, reader, time);
	}

}
