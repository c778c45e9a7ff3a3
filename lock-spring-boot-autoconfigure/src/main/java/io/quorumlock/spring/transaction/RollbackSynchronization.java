package io.quorumlock.spring.transaction;

import javax.sql.DataSource;

import io.quorumlock.LeaseLostException;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Tracks the transactions of an outermost locked call, to decide
 * {@link LeaseLostException#isRolledBack()}. Statements in auto-commit mode cannot be
 * seen, so a rollback counts only if its transaction has enclosed the whole method and
 * was never suspended. Only the thread of the call uses an object.
 */
final class RollbackSynchronization implements TransactionSynchronization {

	private static final ThreadLocal<@Nullable RollbackSynchronization> CURRENT = new ThreadLocal<>();

	/** Ends the search in a chain of causes that has a cycle. */
	private static final int MAX_CAUSES = 20;

	/** The name of the call's first transaction, once that has begun. */
	private @Nullable String name;

	/** How many data sources were bound to the thread when that transaction began. */
	private int dataSources;

	private boolean mayHaveWrittenElsewhere;

	private boolean rolledBack;

	private RollbackSynchronization() {
	}

	/** Runs a locked call, and tells its exception whether it was rolled back. */
	static @Nullable Object around(LockedWork work, AmbientTransaction.LockedCall call) throws Throwable {
		if (CURRENT.get() != null || LeaseScope.depth() > 0
				|| TransactionSynchronizationManager.isActualTransactionActive()) {
			return call.run();
		}
		RollbackSynchronization synchronization = new RollbackSynchronization();
		CURRENT.set(synchronization);
		try {
			return call.run();
		}
		catch (Exception ex) {
			Throwable cause = ex;
			for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
				if (cause instanceof LeaseLostException lost) {
					lost.setRolledBack(synchronization.rolledBack && !synchronization.mayHaveWrittenElsewhere
							&& work instanceof MethodCall method && synchronization.encloses(method));
				}
				cause = cause.getCause();
			}
			throw ex;
		}
		finally {
			// Keeps the entry, which the next call would have to allocate again
			CURRENT.set(null);
		}
	}

	/** Records that a transaction has begun on this thread. */
	static void begun(TransactionExecution transaction) {
		RollbackSynchronization synchronization = CURRENT.get();
		if (synchronization == null || transaction.isNested()) {
			return;
		}
		if (synchronization.name != null || !TransactionSynchronizationManager.isSynchronizationActive()) {
			synchronization.mayHaveWrittenElsewhere = true;
			return;
		}
		synchronization.name = transaction.getTransactionName();
		synchronization.dataSources = boundDataSources();
		TransactionSynchronizationManager.registerSynchronization(synchronization);
	}

	/** Spring names a transaction after its method, which may be overloaded. */
	private boolean encloses(MethodCall call) {
		return ClassUtils.getQualifiedMethodName(call.method(), call.targetClass()).equals(this.name)
				&& DeclaredTransaction.of(call) != null;
	}

	private static int boundDataSources() {
		int count = 0;
		for (Object key : TransactionSynchronizationManager.getResourceMap().keySet()) {
			count += (key instanceof DataSource) ? 1 : 0;
		}
		return count;
	}

	/** Comes first, while the connections of other data sources are still bound. */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void suspend() {
		this.mayHaveWrittenElsewhere = true;
	}

	@Override
	public void beforeCompletion() {
		this.mayHaveWrittenElsewhere |= boundDataSources() > this.dataSources;
	}

	@Override
	public void afterCompletion(int status) {
		this.rolledBack = status == STATUS_ROLLED_BACK;
	}

}
