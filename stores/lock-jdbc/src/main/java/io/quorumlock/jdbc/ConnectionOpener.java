package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.sql.DataSource;

import io.quorumlock.time.Daemons;

/**
 * Opens connections with a timeout. Most drivers wait forever if a server or a pooler
 * accepts a connection and then does not respond.
 */
final class ConnectionOpener {

	private static final String NO_CONNECTION = "08001";

	private ConnectionOpener() {
	}

	/** Opens a connection in auto-commit mode. */
	static Connection open(DataSource dataSource, Duration readTimeout) throws SQLException {
		CompletableFuture<Connection> result = new CompletableFuture<>();
		Daemons.thread(() -> {
			try {
				Connection opened = prepare(dataSource.getConnection(), readTimeout);
				if (!result.complete(opened)) {
					opened.close();
				}
			}
			catch (SQLException | RuntimeException | LinkageError ex) {
				result.completeExceptionally(ex);
			}
		}, "lock-connect").start();
		return await(result, readTimeout);
	}

	/** Tests a connection, and waits as long as for any other answer. */
	static boolean isValid(Connection connection, Duration readTimeout) throws SQLException {
		return connection.isValid((int) Math.max(1, readTimeout.toSeconds()));
	}

	private static Connection prepare(Connection opened, Duration readTimeout) throws SQLException {
		try {
			opened.setNetworkTimeout(Runnable::run, (int) readTimeout.toMillis());
			if (!opened.getAutoCommit()) {
				opened.setAutoCommit(true);
			}
			return opened;
		}
		catch (SQLException | RuntimeException ex) {
			opened.close();
			throw ex;
		}
	}

	static Connection await(CompletableFuture<Connection> result, Duration readTimeout) throws SQLException {
		try {
			return result.get(readTimeout.toMillis(), TimeUnit.MILLISECONDS);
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
			if (result.completeExceptionally(failure)) {
				throw failure;
			}
			// The attempt has ended in the meantime
			try {
				return result.join();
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
