package io.quorumlock.spring.reads;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

import javax.sql.DataSource;

import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Tells whether a transaction reads from a snapshot of its database, in which it does not
 * see what the previous holder of a lock has committed. Thread-safe.
 */
final class SnapshotIsolation {

	private static final Logger logger = Loggers.get(SnapshotIsolation.class);

	/**
	 * The package of the resource for a MongoDB transaction. Its class is not public, and
	 * so may get another name.
	 */
	private static final String MONGO_PACKAGE = "org.springframework.data.mongodb.";

	private static final boolean JDBC_PRESENT = ClassUtils
		.isPresent("org.springframework.jdbc.datasource.ConnectionHolder", SnapshotIsolation.class.getClassLoader());

	/**
	 * The default isolation level of each source of connections. It is kept because some
	 * drivers ask the server for it every time.
	 */
	private final Map<Object, Integer> defaults = Collections.synchronizedMap(new WeakHashMap<>());

	boolean isMongoTransaction(Object resource) {
		return resource.getClass().getName().startsWith(MONGO_PACKAGE);
	}

	/** Returns whether a resource of the thread is a JDBC transaction with a snapshot. */
	boolean isJdbcSnapshot(Object key, Object resource) {
		if (JDBC_PRESENT && key instanceof DataSource dataSource && resource instanceof ConnectionHolder holder
				&& holder.getConnectionHandle() != null) {
			return hasSnapshot(dataSource, holder.getConnection());
		}
		return false;
	}

	/** Returns whether a connection may have a snapshot. */
	boolean hasSnapshot(Object source, Connection connection) {
		try {
			return !connection.getAutoCommit()
					&& isolation(source, connection) >= Connection.TRANSACTION_REPEATABLE_READ;
		}
		catch (SQLException ex) {
			// The method will meet the same failure, and report it
			logger.debug("Could not read the isolation level of the caller's transaction", ex);
			return false;
		}
	}

	private int isolation(Object source, Connection connection) throws SQLException {
		Integer level = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
		if (level == null) {
			level = this.defaults.get(source);
		}
		if (level == null) {
			level = connection.getTransactionIsolation();
			this.defaults.put(source, level);
		}
		return level;
	}

}
