package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.reads.EarlierReads;
import io.quorumlock.spring.transaction.LeaseTransactionListener;
import io.quorumlock.spring.transaction.MissingFence;
import io.quorumlock.spring.transaction.NonJdbcFence;
import io.quorumlock.spring.transaction.SpringTransaction;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.spring.transaction.TransactionalActions;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Makes locks work together with transactions, if the application has Spring's
 * transaction support.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(TransactionExecutionListener.class)
@Import(EarlierReadsConfiguration.class)
class TransactionConfiguration {

	@Bean
	SpringTransaction lockTransaction(LockProperties properties, ObjectProvider<TransactionFence> fence,
			ObjectProvider<NonJdbcFence> furtherFence, MissingFence missingFence, ObjectProvider<EarlierReads> reads) {
		return new SpringTransaction(properties.transaction(), fence::getIfAvailable, furtherFence::getIfAvailable,
				missingFence, reads.getIfAvailable());
	}

	@Bean
	MissingFence lockMissingFence() {
		return new MissingFence();
	}

	@Bean
	TransactionalActions lockTransactionalActions(SpringTransaction transaction, LockProperties properties,
			ObjectProvider<EarlierReads> reads) {
		return new TransactionalActions(transaction, properties.transaction(), reads.getIfAvailable());
	}

	@Bean
	static ActionContextRegistrar lockActionContextRegistrar(ObjectProvider<TransactionalActions> actions) {
		return new ActionContextRegistrar(actions);
	}

	@Bean
	static LeaseTransactionListenerRegistrar lockLeaseTransactionListenerRegistrar(
			ObjectProvider<LeaseTransactionListener> listener, ObjectProvider<MissingFence> missingFence,
			ObjectProvider<EarlierReads> reads) {
		return new LeaseTransactionListenerRegistrar(listener, missingFence, reads);
	}

	@Bean
	LeaseTransactionListener lockLeaseTransactionListener(ObjectProvider<TransactionFence> fence) {
		return new LeaseTransactionListener(fence::getIfAvailable);
	}

}
