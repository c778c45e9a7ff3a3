package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.springframework.jdbc.support.JdbcUtils;

/**
 * Takes connections from the application's {@code DataSource}. It waits only for a
 * limited time, even if an exhausted pool would wait forever. It asks on a new thread, so
 * that the caller's transaction or tenant does not decide which connection it gets.
 */
final class Borrower {

	/** Limits the threads that are left waiting for a pool. */
	private final Semaphore requests = new Semaphore(4);

	private final Opener opener;

	Borrower(Opener opener) {
		this.opener = opener;
	}

	Connection borrow(Duration timeout) throws SQLException {
		if (!this.requests.tryAcquire()) {
			throw timeout();
		}
		CompletableFuture<Connection> result = new CompletableFuture<>();
		start(result);
		try {
			return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof SQLException failure) ? failure : new SQLException(ex.getCause());
		}
		catch (TimeoutException | InterruptedException ex) {
			if (ex instanceof InterruptedException) {
				Thread.currentThread().interrupt();
			}
			if (!result.cancel(false) && !result.isCompletedExceptionally()) {
				return result.join();
			}
			throw timeout();
		}
	}

	/**
	 * Takes a connection and returns it, in the background. A pool that has just grown
	 * then opens a connection for the callers that were already waiting.
	 */
	void prompt() {
		if (this.requests.tryAcquire()) {
			start(CompletableFuture.failedFuture(timeout()));
		}
	}

	private void start(CompletableFuture<Connection> result) {
		Thread thread = new Thread(null, () -> request(result), "lock-borrow", 0, false);
		thread.setDaemon(true);
		thread.start();
	}

	private void request(CompletableFuture<Connection> result) {
		Connection connection = null;
		try {
			connection = this.opener.open();
			// Makes a lazy proxy fetch its connection
			connection.getMetaData();
			if (result.complete(connection)) {
				connection = null;
			}
		}
		catch (SQLException | RuntimeException | LinkageError ex) {
			result.completeExceptionally(ex);
		}
		finally {
			JdbcUtils.closeConnection(connection);
			this.requests.release();
		}
	}

	private static SQLException timeout() {
		return new SQLTimeoutException("The DataSource has not provided a connection in time", "08001");
	}

}
