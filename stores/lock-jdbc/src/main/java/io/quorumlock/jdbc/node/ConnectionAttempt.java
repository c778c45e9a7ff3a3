package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.TracingSuppression;
import io.quorumlock.time.Waits;

/**
 * Opens a connection on a thread of its own, so that the caller can stop waiting. Most
 * drivers wait forever if a server or a pooler accepts a connection and then does not
 * respond, and so do some exhausted pools. A connection that arrives too late is closed.
 * Internal: may change in any version.
 */
public final class ConnectionAttempt {

	private static final String NO_CONNECTION = "08001";

	private final CompletableFuture<Connection> result;

	ConnectionAttempt(CompletableFuture<Connection> result) {
		this.result = result;
	}

	/**
	 * Starts an attempt. Its thread inherits no thread-local values, such as a tenant.
	 * @param threadName the name of the thread
	 * @param opener opens the connection
	 * @return the attempt, which the caller must await
	 */
	public static ConnectionAttempt start(String threadName, Callable<Connection> opener) {
		ConnectionAttempt attempt = new ConnectionAttempt(new CompletableFuture<>());
		DaemonThreads.threadWithoutContext(TracingSuppression.task(() -> attempt.run(opener)), threadName).start();
		return attempt;
	}

	private void run(Callable<Connection> opener) {
		try {
			Connection opened = opener.call();
			if (!this.result.complete(opened)) {
				opened.close();
			}
		}
		catch (Exception | LinkageError ex) {
			this.result.completeExceptionally(ex);
		}
	}

	/**
	 * Waits for the connection.
	 * @param timeout how long to wait
	 * @return the connection
	 * @throws SQLException if the attempt has failed or has not ended in time
	 */
	public Connection await(Duration timeout) throws SQLException {
		try {
			return Waits.get(this.result, timeout);
		}
		catch (ExecutionException ex) {
			throw causeOf(ex);
		}
		catch (TimeoutException | InterruptedException ex) {
			if (ex instanceof InterruptedException) {
				Thread.currentThread().interrupt();
			}
			SQLException failure = new SQLTimeoutException(
					"The database did not provide a connection for locks in time", NO_CONNECTION, ex);
			if (this.result.completeExceptionally(failure)) {
				throw failure;
			}
			// The attempt has ended in the meantime
			try {
				return Waits.join(this.result);
			}
			catch (CompletionException late) {
				throw causeOf(late);
			}
		}
	}

	private static SQLException causeOf(Exception wrapper) {
		return (wrapper.getCause() instanceof SQLException failure) ? failure : new SQLException(wrapper.getCause());
	}

}
