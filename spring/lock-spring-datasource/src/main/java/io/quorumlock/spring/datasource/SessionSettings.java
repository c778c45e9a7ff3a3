package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;

/**
 * The session settings that the library changes on a connection. They are saved so that a
 * borrowed connection can go back to any pool in its original state.
 */
final class SessionSettings {

	private final Connection connection;

	private final Dialect dialect;

	private final boolean autoCommit;

	private final int networkTimeout;

	private final List<String> values;

	private SessionSettings(Connection connection) throws SQLException {
		this.connection = connection;
		this.dialect = Dialect.of(connection);
		this.autoCommit = connection.getAutoCommit();
		this.networkTimeout = connection.getNetworkTimeout();
		connection.setAutoCommit(true);
		this.values = SessionSql.row(connection, switch (this.dialect) {
			case POSTGRESQL ->
				"select current_setting('lock_timeout'), current_setting('search_path'), " + "current_setting('role')";
			case MYSQL -> "select @@innodb_lock_wait_timeout, database(), @@information_schema_stats_expiry";
			case MARIADB -> "select @@innodb_lock_wait_timeout, database()";
			case H2 -> "select lock_timeout(), current_schema";
		});
	}

	/**
	 * Returns a view of the connection that restores its settings when it is closed.
	 * @param subscribes whether its user may listen for messages and take advisory locks
	 */
	static Connection restoredOnClose(Connection borrowed, boolean subscribes) throws SQLException {
		SessionSettings settings = new SessionSettings(borrowed);
		return ReleasingConnection.borrowed(borrowed, () -> {
			try (borrowed) {
				settings.restoreOrAbort(subscribes);
			}
		});
	}

	private void restoreOrAbort(boolean subscribes) throws SQLException {
		try {
			if (this.connection.isClosed()) {
				AgroalConnections.abort(this.connection);
			}
			else {
				restore(subscribes);
			}
		}
		catch (SQLException ex) {
			if (!AgroalConnections.abort(this.connection)) {
				this.connection.abort(Runnable::run);
			}
		}
	}

	private void restore(boolean subscribes) throws SQLException {
		if (!this.connection.getAutoCommit()) {
			this.connection.rollback();
			this.connection.setAutoCommit(true);
		}
		String wait = this.values.get(0);
		String schema = this.values.get(1);
		if (this.dialect == Dialect.POSTGRESQL) {
			if (subscribes) {
				SessionSql.run(this.connection, "unlisten *; select pg_advisory_unlock_all()");
			}
			SessionSql.row(this.connection,
					"select set_config(name, value, false) from (values ('lock_timeout', ?), "
							+ "('search_path', ?), ('role', ?)) as former(name, value) "
							+ "where current_setting(name) <> value",
					wait, schema, this.values.get(2));
		}
		else if (this.dialect == Dialect.H2) {
			SessionSql.run(this.connection, "set lock_timeout " + Long.parseLong(wait));
			this.connection.setSchema(schema);
		}
		else {
			if (subscribes) {
				SessionSql.run(this.connection, "do release_all_locks()");
			}
			SessionSql.run(this.connection,
					"set innodb_lock_wait_timeout = " + Long.parseLong(wait) + ((this.dialect == Dialect.MYSQL)
							? ", information_schema_stats_expiry = " + Long.parseLong(this.values.get(2)) : ""));
			if (!schema.isEmpty()) {
				TableSchema.use(this.connection, this.dialect, schema);
			}
		}
		this.connection.setNetworkTimeout(Runnable::run, this.networkTimeout);
		this.connection.setAutoCommit(this.autoCommit);
	}

}
