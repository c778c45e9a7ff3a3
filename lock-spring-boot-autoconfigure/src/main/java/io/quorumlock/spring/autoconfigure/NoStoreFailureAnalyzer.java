package io.quorumlock.spring.autoconfigure;

import java.util.List;

import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.spring.boot.BeanNames;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Explains that a lock manager is missing because the application has no store, although
 * locks are enabled. It runs before Spring Boot's own analyzer, which would advise the
 * user to define the bean.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class NoStoreFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

	private static final List<Class<?>> ABSENT = List.of(LockManager.class, LeaderElection.class);

	private final @Nullable BeanFactory beans;

	private final @Nullable Environment environment;

	NoStoreFailureAnalyzer(@Nullable BeanFactory beans, @Nullable Environment environment) {
		this.beans = beans;
		this.environment = environment;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
		Class<?> type = cause.getBeanType();
		if (type == null || !ABSENT.contains(type) || cause.getNumberOfBeansFound() > 0
				|| !has(LockAutoConfiguration.class) || has(LeaseNodes.class) || has(LockManager.class)) {
			return null;
		}
		return new FailureAnalysis(
				"There is no " + type.getSimpleName() + ", because the application has no store for locks.",
				NoStorePolicy.advice(this.beans, this.environment) + ".", cause);
	}

	private boolean has(Class<?> type) {
		return this.beans instanceof ListableBeanFactory listable && BeanNames.hasLocal(listable, type);
	}

}
