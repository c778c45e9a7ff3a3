package io.quorumlock.shedlock.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.shedlock.ShedLockJobRegistrar;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/**
 * With {@code lock.shedlock.also}, defines a primary {@link LockProvider} that takes both
 * this library's lock and the lock of the application's own provider.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({ JobCoordinator.class, ExtendedLockConfigurationExtractor.class })

class BothLocksConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(BothLocksConfiguration.class);

	/**
	 * Registers the jobs without catching up missed runs, because an old instance may
	 * have done a run without saving it.
	 */
	@Bean
	@ConditionalOnSetting("lock.shedlock.also")
	ShedLockJobRegistrar shedLockScheduledTasks(ConfigurableListableBeanFactory beanFactory,
			ObjectProvider<ExtendedLockConfigurationExtractor> annotations, JobCoordinator coordinator) {
		return new ShedLockJobRegistrar(beanFactory, annotations.getIfAvailable(() -> {
			throw refused("ShedLock's annotations are not enabled");
		}), coordinator, OnMissed.SKIP);
	}

	@Bean
	@ConditionalOnSetting("lock.shedlock.also")
	@Primary
	LockProvider bothLocksProvider(LockManager lockManager, ShedLockJobRegistrar tasks, ListableBeanFactory beans) {
		List<String> former = Stream.of(beans.getBeanNamesForType(LockProvider.class))
			.filter((name) -> !name.equals("bothLocksProvider"))
			.toList();
		if (former.size() != 1) {
			throw refused("the application has " + former.size() + " beans of the type LockProvider");
		}
		logger.info("Scheduled methods also take their locks from '{}'. Remove that bean and 'lock.shedlock.also' once "
				+ "no instance runs without this library", former.get(0));
		return tasks.lockProvider(lockManager, beans.getBean(former.get(0), LockProvider.class));
	}

	private static InvalidLockPropertyException refused(String reason) {
		return new InvalidLockPropertyException("lock.shedlock.also", true, reason,
				"Keep @EnableSchedulerLock and the one LockProvider of the old instances, or remove the property");
	}

}
