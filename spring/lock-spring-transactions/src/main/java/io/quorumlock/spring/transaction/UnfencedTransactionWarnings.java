package io.quorumlock.spring.transaction;

import javax.sql.DataSource;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.slf4j.Logger;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of database transactions that run under a lock but are not fenced. Each warning
 * is logged only once.
 */
final class UnfencedTransactionWarnings {

	private static final Logger logger = Loggers.get(TransactionFence.class);

	private static final String WITHOUT_CONNECTION = "Transactions under a lock are not fenced, because their "
			+ "transaction manager does not expose a JDBC connection. Give the JpaTransactionManager the DataSource "
			+ "and the JpaDialect of its EntityManagerFactory, or set 'lock.fence-transactions' to false to accept "
			+ "that. That setting turns off fencing for all transactions";

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/**
	 * Warns of a transaction on a {@code DataSource} that is not known to lead to the
	 * database of the locks, and so may have no fence table.
	 */
	void onOther(DataSource dataSource) {
		warn("Transactions under a lock are not fenced on a " + dataSource.getClass().getName()
				+ ", because it is not known to lead to the database of the locks. Set 'lock.fence-transactions' to "
				+ "true to fence the transactions of every DataSource");
	}

	/**
	 * Warns of a router, which may lead to databases without the fence table, and so is
	 * fenced only on request.
	 */
	void onRouter() {
		warn("Transactions under a lock are not fenced, because their DataSource routes to several "
				+ "databases. Set 'lock.fence-transactions' to true to fence them, or to false to accept that");
	}

	/**
	 * Warns of a transaction that a router has led to a database without a fence table.
	 * @param missing says which table is missing where, and how to create it
	 */
	void onOtherDatabase(String missing) {
		warn("Transactions under a lock are not fenced in a database to which their DataSource routes. " + missing
				+ ". Set 'lock.fence-transactions' to true to refuse such transactions, or to false to turn off "
				+ "fencing in all databases");
	}

	/**
	 * Warns of a database that cannot be fenced.
	 * @param obstacle the reason, as a part of a sentence
	 */
	void onObstacle(String obstacle) {
		warn("Transactions under a lock run without fencing in one database, because " + obstacle + ". An instance "
				+ "that has lost its lock could still commit there, so compare the fencing token in your statements. "
				+ "If no other database needs fencing, set 'lock.fence-transactions' to false");
	}

	/**
	 * Warns if a new transaction belongs to JTA, or if its transaction manager exposes no
	 * JDBC connection.
	 */
	void checkNew(TransactionExecution transaction) {
		if (transaction instanceof DefaultTransactionStatus status && status.hasTransaction()) {
			Object object = status.getTransaction();
			if (object instanceof JdbcTransactionObjectSupport jdbc && !jdbc.hasConnectionHolder()) {
				warn(WITHOUT_CONNECTION);
			}
			else if (isFrom(object, "org.springframework.transaction.jta.")) {
				warn("JTA transactions under a lock are not fenced. Compare the fencing token in your statements, and "
						+ "set 'lock.fence-transactions' to false to accept that. That setting turns off fencing for "
						+ "all transactions");
			}
		}
	}

	/** Warns if the thread has a running JPA transaction, but no JDBC connection. */
	void checkRunning() {
		boolean hasEntityManager = false;
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			if (resource instanceof ConnectionHolder) {
				return;
			}
			hasEntityManager |= isFrom(resource, "org.springframework.orm.");
		}
		if (hasEntityManager) {
			warn(WITHOUT_CONNECTION);
		}
	}

	/**
	 * Returns whether an object's class is in a package. This method compares names,
	 * because JPA and JTA may be missing from the class path.
	 */
	private static boolean isFrom(Object object, String packagePrefix) {
		return object.getClass().getName().startsWith(packagePrefix);
	}

	private void warn(String message) {
		this.warnOnce.about(message).log(message);
	}

}
