package io.quorumlock.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.spring.reads.EarlierReads;
import io.quorumlock.spring.transaction.LeaseTransactionListener;
import io.quorumlock.spring.transaction.MissingFence;
import io.quorumlock.spring.transaction.RefreshListener;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Adds the {@link LeaseTransactionListener} to every transaction manager, including those
 * that the application defines itself. The listener is placed first, because it may
 * commit before any other work in the transaction begins. The {@link RefreshListener} is
 * placed last, because the application's own listeners may choose the tenant whose data
 * it reads.
 */
record LeaseTransactionListenerRegistrar(ObjectProvider<LeaseTransactionListener> listener,
		ObjectProvider<MissingFence> missingFence, ObjectProvider<EarlierReads> reads) implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof ConfigurableTransactionManager manager) {
			LeaseTransactionListener first = this.listener.getObject();
			List<TransactionExecutionListener> all = new ArrayList<>(manager.getTransactionExecutionListeners());
			all.removeIf(LeaseTransactionListener.class::isInstance);
			AbstractPlatformTransactionManager owner = (manager instanceof AbstractPlatformTransactionManager blocking)
					? blocking : null;
			all.add(0, (owner != null) ? first.boundTo(owner) : first);
			all.removeIf(MissingFence.class::isInstance);
			all.add(this.missingFence.getObject());
			this.reads.ifAvailable((found) -> {
				all.removeIf(RefreshListener.class::isInstance);
				all.add(new RefreshListener(found, owner));
			});
			manager.setTransactionExecutionListeners(all);
		}
		return bean;
	}

}
