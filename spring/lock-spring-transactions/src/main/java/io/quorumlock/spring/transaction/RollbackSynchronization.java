package io.quorumlock.spring.transaction;

import javax.sql.DataSource;

import io.quorumlock.LeaseLostException;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Tracks the transactions of an outermost locked call, to decide
 * {@link LeaseLostException#isRolledBack()}. A rollback counts only if it has ended the
 * only transaction of the call, and if that was never suspended. Statements in
 * auto-commit mode cannot be seen, so the transaction of an annotated method must also
 * have enclosed the whole method. A block cannot declare a transaction, so only the fate
 * of its transaction is reported. Only the thread of the call uses an object.
 */
final class RollbackSynchronization implements TransactionSynchronization {

	private static final ThreadLocal<@Nullable RollbackSynchronization> CURRENT = new ThreadLocal<>();

	/** Ends the search in a chain of causes that has a cycle. */
	private static final int MAX_CAUSES = 20;

	private final @Nullable MethodCall method;

	/** The name of the call's first transaction, once that has begun. */
	private @Nullable String name;

	/** How many data sources were bound to the thread when that transaction began. */
	private int dataSources;

	private boolean mayHaveWrittenElsewhere;

	private boolean rolledBack;

	private RollbackSynchronization(@Nullable MethodCall method) {
		this.method = method;
	}

	/**
	 * Begins to track a locked call, which must {@linkplain #end end} on the same thread.
	 * @param method the annotated method, or {@code null} for a block
	 * @return {@code null} if the call runs within a transaction or another locked call
	 */
	static @Nullable RollbackSynchronization begin(@Nullable MethodCall method) {
		if (CURRENT.get() != null || LeaseScope.depth() > 0
				|| TransactionSynchronizationManager.isActualTransactionActive()) {
			return null;
		}
		RollbackSynchronization synchronization = new RollbackSynchronization(method);
		CURRENT.set(synchronization);
		return synchronization;
	}

	/** Ends the call, and tells its exception whether it was rolled back. */
	void end(@Nullable Throwable failure) {
		// Keeps the entry, which the next call would have to allocate again
		CURRENT.set(null);
		Throwable cause = (failure instanceof Exception) ? failure : null;
		for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
			if (cause instanceof LeaseLostException lost) {
				boolean isOnlyTransaction = this.rolledBack && !this.mayHaveWrittenElsewhere;
				lost.setRolledBack(isOnlyTransaction && this.method != null && encloses(this.method));
				lost.setTransactionRolledBack(isOnlyTransaction && this.method == null);
			}
			cause = cause.getCause();
		}
	}

	/** Records that a transaction has begun on this thread. */
	static void begun(TransactionExecution transaction) {
		RollbackSynchronization synchronization = CURRENT.get();
		if (synchronization == null || transaction.isNested()) {
			return;
		}
		if (synchronization.method == null && transaction.isReadOnly()) {
			// Such as that of a repository's query, which says nothing about the block's
			// writes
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
