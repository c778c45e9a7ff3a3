package io.quorumlock.shedlock.autoconfigure;

import io.quorumlock.LockManager;
import io.quorumlock.shedlock.QuorumLockProvider;
import io.quorumlock.shedlock.ShedLockJobRegistrar;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Defines a lock provider that also runs scheduled methods once for all instances. It
 * applies if the application has the starter's auto-configuration and has enabled
 * ShedLock's annotations.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({ JobCoordinator.class, ExtendedLockConfigurationExtractor.class })
@ConditionalOnBean({ JobCoordinator.class, ExtendedLockConfigurationExtractor.class })
@ConditionalOnMissingBean(LockProvider.class)
class ScheduledTaskConfiguration {

	@Bean("io.quorumlock.shedLockScheduledTasks")
	ShedLockJobRegistrar shedLockScheduledTasks(ConfigurableListableBeanFactory beanFactory,
			ExtendedLockConfigurationExtractor annotations, JobCoordinator coordinator) {
		return new ShedLockJobRegistrar(beanFactory, annotations, coordinator, false);
	}

	@Bean("io.quorumlock.quorumLockProvider")
	QuorumLockProvider quorumLockProvider(LockManager lockManager, ShedLockJobRegistrar tasks) {
		return tasks.lockProvider(lockManager);
	}

}
