package io.quorumlock.spring.autoconfigure;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.transaction.TransactionalActions;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Connects every lock manager to Spring's transactions, including a lock manager that the
 * application defines itself.
 */
record ActionContextRegistrar(ObjectProvider<TransactionalActions> actions) implements BeanPostProcessor {

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof QuorumLockManager locks) {
			locks.executeIn(this.actions.getObject());
		}
		return bean;
	}

}
