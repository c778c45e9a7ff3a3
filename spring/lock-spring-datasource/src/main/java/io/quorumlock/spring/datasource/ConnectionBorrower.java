package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.Semaphore;

import io.quorumlock.jdbc.node.ConnectionAttempt;
import io.quorumlock.jdbc.node.DriverBackedConnection;

import org.springframework.jdbc.support.JdbcUtils;

/**
 * Takes connections from the application's {@code DataSource}. It waits only for a
 * limited time, even if an exhausted pool would wait forever. It asks on a new thread, so
 * that the caller's transaction or tenant does not decide which connection it gets.
 */
final class ConnectionBorrower {

	/**
	 * How long to wait for a connection from the pool if the caller can do without it, or
	 * if the pool's own code has just failed to connect.
	 */
	static final Duration BRIEFLY = Duration.ofSeconds(2);

	/** Limits the threads that are left waiting for a pool. */
	private final Semaphore requests = new Semaphore(4);

	private final PhysicalConnectionOpener opener;

	ConnectionBorrower(PhysicalConnectionOpener opener) {
		this.opener = opener;
	}

	Connection borrow(Duration timeout) throws SQLException {
		if (!this.requests.tryAcquire()) {
			throw new SQLTimeoutException("The DataSource has not provided a connection in time", "08001");
		}
		return ConnectionAttempt.start("lock-borrow", this::request).await(timeout);
	}

	/**
	 * Takes a connection and returns it, in the background. A pool that has just grown
	 * then opens a connection for the callers that were already waiting.
	 */
	void prompt() {
		try {
			borrow(Duration.ZERO).close();
		}
		catch (SQLException ex) {
			// The attempt goes on, and returns the connection when it arrives
		}
	}

	private Connection request() throws SQLException {
		Connection connection = null;
		try {
			connection = this.opener.open();
			// Makes a lazy proxy fetch its connection
			connection.getMetaData();
			return DriverBackedConnection.ifNeeded(connection);
		}
		catch (SQLException | RuntimeException | LinkageError ex) {
			JdbcUtils.closeConnection(connection);
			throw ex;
		}
		finally {
			this.requests.release();
		}
	}

}
