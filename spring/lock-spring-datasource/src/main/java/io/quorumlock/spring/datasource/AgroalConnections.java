package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * Aborts a connection of the pool Agroal, whose own {@code abort()} harms the
 * application. Version 2.8 leaves the connection open and never takes it back. Version
 * 3.2 takes it back, and hands it to the next caller although it is closed.
 */
final class AgroalConnections {

	static final String HANDLE = "io.agroal.pool.wrapper.ConnectionWrapper";

	static final String HANDLER = "io.agroal.pool.ConnectionHandler";

	private AgroalConnections() {
	}

	/**
	 * Aborts the driver's connection, and makes the pool drop it when it is closed.
	 * @return {@code false} if the connection is not from a known version of Agroal
	 */
	static boolean abort(Connection borrowed) throws SQLException {
		try {
			ReflectiveObject handle = PoolHandles.find(borrowed, Set.of(HANDLE));
			if (handle == null) {
				return false;
			}
			ReflectiveObject handler = handle.get("getHandler");
			handler.call("setFlushOnly");
			handler.get("rawConnection").as(Connection.class).abort(Runnable::run);
			return true;
		}
		catch (RuntimeException ex) {
			ReflectiveObject.warnIfMissing(ex, "The pool may lose a connection that was aborted, or hand it out again");
			return false;
		}
	}

}
