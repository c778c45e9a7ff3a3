package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/** What the fence knows about the database that keeps the locks. */
@FunctionalInterface
public interface LockTableLocator {

	/**
	 * Returns the schema in which a {@code DataSource} has the tables of the locks, or
	 * {@code null} if it has none.
	 */
	@Nullable String schemaIn(DataSource dataSource);

	/** Returns whether a connection is known to have another address than the locks. */
	default boolean isLeftBy(Connection connection) throws SQLException {
		return false;
	}

}
