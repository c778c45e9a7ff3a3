package io.quorumlock.spring.autoconfigure;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.listener.UnlockedContainers;
import io.quorumlock.spring.schedule.item.UnlockedJobs;
import io.quorumlock.template.LockTemplate;
import org.slf4j.Logger;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for applications in which locks are
 * switched off. It logs a warning, and provides replacements that work without locks for
 * the template, the jobs and the listener containers.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnMissingBean(LockAutoConfiguration.class)
@Import(FormerBeanNames.class)
public final class LocksDisabledAutoConfiguration {

	private static final Logger logger = Loggers.get(LocksDisabledAutoConfiguration.class);

	@Bean("io.quorumlock.quorumLockTemplate")
	@ConditionalOnMissingBean
	LockTemplate quorumLockTemplate() {
		return LockTemplate.withoutLocks();
	}

	@Bean("io.quorumlock.lockJobs")
	UnlockedJobs lockJobs(ConfigurableApplicationContext context) {
		return new UnlockedJobs(context, SchedulingCheck.ofDynamicJobs(context));
	}

	@Bean("io.quorumlock.lockLeaderContainers")
	UnlockedContainers lockLeaderContainers() {
		return new UnlockedContainers();
	}

	@Bean("io.quorumlock.locksDisabledNotice")
	SmartInitializingSingleton locksDisabledNotice(Environment environment) {
		boolean isSwitchedOff = Boolean.FALSE
			.equals(Binder.get(environment).bind("lock.enabled", Boolean.class).orElse(null));
		return () -> logger.warn(
				"Locks are off, because {}. Methods with @DistributedLock or @LeaderOnly run on every instance, "
						+ "even at the same time. So do the blocks of LockTemplate, and the library provides no "
						+ "LockManager. In production, remove that setting",
				isSwitchedOff ? "'lock.enabled' is false" : "LockAutoConfiguration is excluded");
	}

}
