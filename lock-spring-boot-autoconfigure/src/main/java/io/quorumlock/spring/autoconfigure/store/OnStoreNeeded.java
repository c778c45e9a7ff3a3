package io.quorumlock.spring.autoconfigure.store;

import java.util.Objects;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.boot.BeanNames;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the application needs a store. That is the case if it defines no
 * {@link LockManager}. It is also the case if it has {@link LeaderOnly} methods but
 * defines neither a {@link LeaderElection} nor a {@link QuorumLockManager}, because
 * leader election needs more than the {@code LockManager} interface offers.
 */
public final class OnStoreNeeded extends SpringBootCondition implements ConfigurationCondition {

	@Override
	public ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
		if (!BeanNames.has(beans, LockManager.class)) {
			return ConditionOutcome.match("The application has no LockManager");
		}
		boolean lacksElection = !BeanNames.has(beans, QuorumLockManager.class)
				&& !BeanNames.has(beans, LeaderElection.class) && LockUsage.hasRoles(beans);
		return new ConditionOutcome(lacksElection,
				"The application has a LockManager" + (lacksElection ? ", but its roles have no LeaderElection" : ""));
	}

}
