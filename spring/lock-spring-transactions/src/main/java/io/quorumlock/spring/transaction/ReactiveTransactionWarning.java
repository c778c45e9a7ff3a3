package io.quorumlock.spring.transaction;

import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.core.MethodClassKey;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionContext;

/**
 * Warns once for each method that takes a lock within its caller's reactive transaction,
 * and therefore releases the lock before the commit.
 * <p>
 * Such a transaction cannot keep the lock as a blocking transaction does, because it may
 * make several calls at once, as with {@code flatMap}. These calls would either wait for
 * their own transaction, or share the lock and no longer exclude each other.
 */
final class ReactiveTransactionWarning {

	private static final Logger logger = Loggers.get(ReactiveTransactionWarning.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	void check(MethodCall call, Lease lease, Function<Class<?>, @Nullable Object> context) {
		if (context.apply(TransactionContext.class) instanceof TransactionContext transaction && mayWrite(transaction)
				&& !lease.lock().isRole() && lease.permits() == 1
				&& this.warnOnce.claim(new MethodClassKey(call.method(), call.targetClass()))
				&& !suspendsTransaction(call)) {
			logger.warn(
					"{}.{} takes lock '{}' within its caller's reactive transaction, and releases it before the "
							+ "commit, so updates can be lost. Take the lock first: put @DistributedLock on the method "
							+ "that begins the transaction. If the work of the locked method may commit by itself, "
							+ "you can give it @Transactional(propagation = REQUIRES_NEW) instead",
					call.targetClass().getName(), call.method().getName(), lease.lock().name());
		}
	}

	private static boolean mayWrite(TransactionContext transaction) {
		// Spring removes the synchronizations before it reports the completion to them
		return transaction.isActualTransactionActive() && !transaction.isCurrentTransactionReadOnly()
				&& transaction.getSynchronizations() != null;
	}

	/**
	 * Returns whether the method's writes are independent of the caller's transaction.
	 */
	private static boolean suspendsTransaction(MethodCall call) {
		TransactionDefinition own = DeclaredTransaction.of(call);
		return own != null && (own.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
				|| own.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
	}

}
