package io.quorumlock.spring.autoconfigure;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.store.LockUsage;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.reads.jpa.PersistenceContexts;
import io.quorumlock.spring.transaction.SpringTransaction;
import io.quorumlock.spring.transaction.TransactionListeners;
import io.quorumlock.spring.transaction.TransactionalActionContext;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects every lock manager, transaction manager and entity manager factory to the
 * library's support for transactions, including those that the application defines
 * itself.
 */
final class TransactionRegistrar implements BeanPostProcessor, SmartInitializingSingleton {

	private final ConfigurableListableBeanFactory beans;

	private final BooleanSupplier refreshesEntities;

	private final Supplier<TransactionalActionContext> actions = SingletonSupplier.of(this::createActions);

	TransactionRegistrar(ConfigurableListableBeanFactory beans, BooleanSupplier refreshesEntities) {
		this.beans = beans;
		this.refreshesEntities = refreshesEntities;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof LockManager locks) {
			QuorumLockManager.internalsOf(locks).executeIn(this.actions);
		}
		return bean;
	}

	private TransactionalActionContext createActions() {
		return new TransactionalActionContext(
				this.beans.getBean("io.quorumlock.lockTransaction", SpringTransaction.class), listeners());
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof ConfigurableTransactionManager manager) {
			listeners().addTo(manager);
		}
		return bean;
	}

	private TransactionListeners listeners() {
		return this.beans.getBean("io.quorumlock.lockTransactionListeners", TransactionListeners.class);
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.refreshesEntities.getAsBoolean() && (LockUsage.locksInCode(this.beans)
				|| this.beans.getBean("io.quorumlock.lockAnnotatedMethodScanner", AnnotatedMethodScanner.class)
					.scan()
					.methods()
					.stream()
					.anyMatch(TransactionRegistrar::causesRefresh))) {
			PersistenceContexts.prepare(this.beans);
		}
	}

	private static boolean causesRefresh(LeasedMethod method) {
		DistributedLock lock = AnnotationLookup.find(DistributedLock.class, method.type(), method.method());
		return lock != null && lock.permits() == 1 && ReturnStyle.of(method.method()) != ReturnStyle.PUBLISHER;
	}

}
