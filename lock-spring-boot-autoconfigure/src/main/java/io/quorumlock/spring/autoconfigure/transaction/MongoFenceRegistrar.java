package io.quorumlock.spring.autoconfigure.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.quorumlock.spring.transaction.CommitRefusal;
import io.quorumlock.spring.transaction.MongoTransactionFence;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.util.function.SingletonSupplier;

/** Reports the new transactions of each {@link MongoTransactionManager} to the fence. */
record MongoFenceRegistrar(ObjectProvider<MongoTransactionFence> fence) implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof MongoTransactionManager manager) {
			// First, because another listener might run the first statement
			List<TransactionExecutionListener> all = new ArrayList<>(manager.getTransactionExecutionListeners());
			all.add(0, new Listener(manager, SingletonSupplier.of(this.fence::getObject)));
			manager.setTransactionExecutionListeners(all);
		}
		return bean;
	}

	private record Listener(MongoTransactionManager manager,
			Supplier<MongoTransactionFence> fence) implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
			if (beginFailure == null) {
				CommitRefusal refusal = this.fence.get().begin(this.manager.getResourceFactory(), transaction);
				if (refusal != null && transaction instanceof DefaultTransactionStatus status) {
					refusal.abort(this.manager, this, status);
				}
			}
		}

	}

}
