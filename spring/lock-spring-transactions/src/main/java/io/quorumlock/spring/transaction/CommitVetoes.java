package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps a running JDBC transaction from committing, even if the application has caught
 * the exception that says why.
 * <p>
 * {@link LeaseTransactionListener} asks this class before each commit. A synchronization
 * alone would not be enough. Spring gives it to the innermost transaction, which may be
 * that of another database, and does not call it if the commit has already begun. A
 * synchronization is still registered, for a transaction manager that is not a bean and
 * so has no listener.
 */
final class CommitVetoes {

	/** The keys are weak, because only a listener reports the end of a transaction. */
	private static final ThreadLocal<@Nullable Map<ConnectionHolder, List<Veto>>> VETOES = new ThreadLocal<>();

	private CommitVetoes() {
	}

	/**
	 * Lets the commit of a transaction of this thread fail with the given reason.
	 * @param applies is asked just before the commit
	 */
	static void add(ConnectionHolder transaction, Throwable reason, BooleanSupplier applies) {
		add(transaction, () -> {
			if (applies.getAsBoolean()) {
				ReflectionUtils.rethrowRuntimeException(reason);
			}
		});
	}

	/**
	 * Runs a check, possibly twice, before a transaction of this thread commits. If the
	 * check throws an exception, the commit fails.
	 */
	static void add(ConnectionHolder transaction, Runnable check) {
		Map<ConnectionHolder, List<Veto>> vetoes = VETOES.get();
		if (vetoes == null) {
			vetoes = new WeakHashMap<>();
			VETOES.set(vetoes);
		}
		Veto veto = new Veto(check);
		vetoes.computeIfAbsent(transaction, (key) -> new ArrayList<>()).add(veto);
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(veto);
		}
	}

	/** Throws the reason if a transaction must not commit. */
	static void check(TransactionExecution transaction) {
		Map<ConnectionHolder, List<Veto>> vetoes = VETOES.get();
		if (vetoes != null && !transaction.isNested()) {
			vetoes.getOrDefault(BoundConnections.holderOf(transaction), List.of())
				.forEach((veto) -> veto.check().run());
		}
	}

	/** Forgets a transaction that has ended. */
	static void forget(TransactionExecution transaction) {
		Map<ConnectionHolder, List<Veto>> vetoes = VETOES.get();
		if (vetoes != null && !transaction.isNested()) {
			vetoes.remove(BoundConnections.holderOf(transaction));
			if (vetoes.isEmpty()) {
				VETOES.remove();
			}
		}
	}

	private record Veto(Runnable check) implements TransactionSynchronization {

		@Override
		public void beforeCommit(boolean readOnly) {
			this.check.run();
		}

	}

}
