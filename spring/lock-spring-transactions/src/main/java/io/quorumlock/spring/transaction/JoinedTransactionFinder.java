package io.quorumlock.spring.transaction;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the transaction that a locked method joins, if that is not the innermost one.
 * That can only happen with several transaction managers. If it is unknown which
 * transaction the work uses, this class warns, once for each method or block.
 * <p>
 * The lock does not simply wait for the outermost transaction, because a batch step or a
 * Kafka transaction around many short transactions would then collect all their locks.
 * Thread-safe.
 */
final class JoinedTransactionFinder {

	private static final Logger logger = Loggers.get("io.quorumlock.unprotected.managers");

	private final OpenTransactions open;

	private final Supplier<Declarations> declarations;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	JoinedTransactionFinder(OpenTransactions open, BeanFactory beans) {
		this.open = open;
		this.declarations = SingletonSupplier.of(() -> new Declarations(beans));
	}

	/**
	 * Returns the transaction that has to keep the lease besides the innermost one. A
	 * transaction that only reads can lose no update, and need not keep it.
	 * @param acquired whether the call has taken a lock that the caller did not hold
	 */
	@Nullable OpenTransaction find(LockedWork work, SharedLease shared, boolean acquired) {
		Lease lease = shared.lease();
		if (!this.open.hasSeveralManagers() || lease == LeaseScope.unlocked()) {
			return null;
		}
		List<OpenTransaction> running = OpenTransactions.running();
		if (running.stream().allMatch(OpenTransaction::isInnermost)) {
			return null;
		}
		Declared declared = (work instanceof MethodCall method) ? this.declarations.get().of(method) : null;
		if (declared != null) {
			return running.stream()
				.filter((each) -> declared.joins() && each.mayWrite() && !each.isInnermost()
						&& each.isOf(declared.manager(), declared.manager().resourceKey()))
				.findFirst()
				.orElse(null);
		}
		if (acquired && lease.permits() == 1 && outerWriters(running).anyMatch((outer) -> endsBefore(shared, outer))) {
			warn(work, lease);
		}
		// An older lease is held longer only if its holder releases it within that
		// transaction
		return (shared.isBorrowed() && lease instanceof WatchedLease)
				? outerWriters(running).filter((outer) -> !endsBefore(shared, outer)).findFirst().orElse(null) : null;
	}

	private static Stream<OpenTransaction> outerWriters(List<OpenTransaction> running) {
		OpenTransaction last = running.get(running.size() - 1);
		return running.stream()
			.filter((each) -> each.mayWrite() && !each.isInnermost() && (each != last || each.hasSynchronizations()));
	}

	/** A lease that the caller has brought along may well enclose all transactions. */
	private static boolean endsBefore(SharedLease shared, OpenTransaction outer) {
		return !shared.isBorrowed() || (shared.lease() instanceof WatchedLease watched && watched.wasAcquiredIn(outer));
	}

	private void warn(LockedWork work, Lease lease) {
		if (!logger.isWarnEnabled()) {
			return;
		}
		String name = work.describe();
		if (lease.lock().isRole()) {
			this.warnOnce.about(name)
				.log("{} works for role '{}' within the transactions of several transaction managers, and the library "
						+ "cannot tell which of them it writes to. The role can be handed over before the outer "
						+ "transaction commits, so updates in that transaction can be lost. Start the work before the "
						+ "inner transaction begins. Or use a method with @LeaderOnly, and let its @Transactional name "
						+ "the manager of the outermost transaction to which it writes. If the work writes nothing in "
						+ "the outer transaction, you can also set 'logging.level.{}' to error", name,
						lease.lock().keys().get(0), logger.getName());
			return;
		}
		this.warnOnce.about(name)
			.log("{} takes lock '{}' within the transactions of several transaction managers, and the library cannot "
					+ "tell which of them it writes to. The lock is released before the outer transaction commits, "
					+ "so updates in that transaction can be lost. Take the lock before the inner transaction begins. "
					+ "Or lock a method with @DistributedLock, and let its @Transactional name the manager of the "
					+ "outermost transaction to which it writes. If the locked code writes nothing in the outer "
					+ "transaction, you can also set 'logging.level.{}' to error", name, lease.lock().name(),
					logger.getName());
	}

	/**
	 * What a method's {@code @Transactional} says.
	 *
	 * @param manager the tracker of its transaction manager
	 * @param joins whether the method takes part in a running transaction
	 */
	private record Declared(OpenTransactions.Tracker manager, boolean joins) {
	}

	/**
	 * Reads {@code @Transactional}. It extends Spring's class, because only subclasses
	 * may ask which transaction manager a method gets.
	 */
	private static final class Declarations extends TransactionAspectSupport {

		Declarations(BeanFactory beans) {
			setBeanFactory(beans);
			beans.getBeanProvider(TransactionInterceptor.class).ifUnique((interceptor) -> {
				setTransactionManager(interceptor.getTransactionManager());
				setTransactionAttributeSource(interceptor.getTransactionAttributeSource());
			});
		}

		/** Returns {@code null} if the method's transaction is unknown. */
		@Nullable Declared of(MethodCall method) {
			TransactionAttributeSource source = getTransactionAttributeSource();
			TransactionAttribute attribute = (source != null)
					? source.getTransactionAttribute(method.method(), method.targetClass()) : null;
			OpenTransactions.Tracker tracker = (attribute != null) ? trackerOf(attribute, method.targetClass()) : null;
			if (attribute == null || tracker == null) {
				return null;
			}
			int propagation = attribute.getPropagationBehavior();
			return new Declared(tracker,
					propagation != TransactionDefinition.PROPAGATION_REQUIRES_NEW
							&& propagation != TransactionDefinition.PROPAGATION_NOT_SUPPORTED
							&& propagation != TransactionDefinition.PROPAGATION_NEVER);
		}

		private OpenTransactions.@Nullable Tracker trackerOf(TransactionAttribute attribute, Class<?> type) {
			try {
				return TransactionListeners.trackerOf(determineTransactionManager(attribute, type));
			}
			catch (BeansException ex) {
				// The call meets the same failure, and Spring reports it
				return null;
			}
		}

	}

}
