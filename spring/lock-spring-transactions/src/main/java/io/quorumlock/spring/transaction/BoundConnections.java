package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.jdbc.fence.FenceSetupCommits.Work;
import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The JDBC connections that Spring has bound to the transactions of this thread. */
final class BoundConnections {

	private static final Logger logger = Loggers.get(TransactionFence.class);

	private BoundConnections() {
	}

	/** Returns the databases to which this thread has a connection. */
	static Stream<DataSource> dataSources() {
		return List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet())
			.stream()
			.filter(DataSource.class::isInstance)
			.map(DataSource.class::cast)
			.filter((dataSource) -> TransactionSynchronizationManager
				.getResource(dataSource) instanceof ConnectionHolder);
	}

	static ConnectionHolder holder(DataSource dataSource) {
		return (ConnectionHolder) Objects.requireNonNull(TransactionSynchronizationManager.getResource(dataSource));
	}

	/** Runs a full or partial rollback, unless the fencing is still postponed. */
	static void rollBack(DataSource dataSource, Work ending) {
		Connection connection = DataSourceUtils.getConnection(dataSource);
		try {
			if (!LazyConnectionFencing.isPostponed(connection)) {
				ending.run(connection);
			}
		}
		catch (SQLException | RuntimeException | Error ex) {
			// If this method threw, Spring would skip its own rollback
			logger.debug("Could not roll back a fenced transaction; the database may have done so already", ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, dataSource);
		}
	}

	/**
	 * Returns whether a transaction belongs to this database. A thread may have several
	 * transactions, each of another transaction manager.
	 */
	static boolean isOf(TransactionExecution transaction, DataSource dataSource) {
		ConnectionHolder holder = holderOf(transaction);
		return holder != null && holder == TransactionSynchronizationManager.getResource(dataSource);
	}

	/**
	 * Returns the transaction to which a connection belongs, if that is known and is not
	 * the one that has Spring's synchronizations. That takes several transaction
	 * managers.
	 */
	static @Nullable OpenTransaction outerOwnerOf(ConnectionHolder holder) {
		for (OpenTransaction open : OpenTransactions.all()) {
			TransactionExecution execution = open.execution();
			if (execution != null && !open.isInnermost() && holderOf(execution) == holder) {
				return open;
			}
		}
		return null;
	}

	/**
	 * Returns whether the transaction on a database is known to be ending, or to only
	 * read.
	 */
	static boolean takesNoWrites(DataSource dataSource) {
		OpenTransaction owner = outerOwnerOf(holder(dataSource));
		return ((owner != null) ? !owner.mayWrite() : EndedTransaction.mayOwn(holder(dataSource)))
				|| TransactionPhases.isEnding((transaction) -> isOf(transaction, dataSource));
	}

	/**
	 * Returns the holder of a transaction's connection, or {@code null} if it has none.
	 */
	static @Nullable ConnectionHolder holderOf(TransactionExecution transaction) {
		return (transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder())
						? jdbc.getConnectionHolder() : null;
	}

}
