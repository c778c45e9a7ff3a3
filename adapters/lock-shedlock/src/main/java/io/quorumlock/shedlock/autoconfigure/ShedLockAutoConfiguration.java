package io.quorumlock.shedlock.autoconfigure;

import io.quorumlock.LockManager;
import io.quorumlock.shedlock.QuorumLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** {@link EnableAutoConfiguration Auto-configuration} for {@link QuorumLockProvider}. */
@AutoConfiguration(afterName = "io.quorumlock.spring.autoconfigure.LockAutoConfiguration")
@ConditionalOnSingleCandidate(LockManager.class)
@Import({ BothLocksConfiguration.class, ScheduledTaskConfiguration.class, FormerBeanName.class })
public final class ShedLockAutoConfiguration {

	@Bean("io.quorumlock.quorumLockProvider")
	@ConditionalOnMissingBean(LockProvider.class)
	QuorumLockProvider quorumLockProvider(LockManager lockManager) {
		return new QuorumLockProvider(lockManager);
	}

}
