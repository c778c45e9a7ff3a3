package io.quorumlock.testkit;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A database on a real PostgreSQL server.
 */
public interface PostgresDatabase extends AutoCloseable {

	/**
	 * Creates an empty database on the server that all tests of this JVM share. A test
	 * that stops the server, or changes its settings, starts a {@link PostgresServer}.
	 * @return the database, which is dropped when it is closed
	 */
	static PostgresDatabase create() {
		return SharedPostgres.createDatabase();
	}

	/**
	 * Returns the port of the server on 127.0.0.1.
	 * @return the port, also while the server is down
	 */
	int port();

	/**
	 * Returns the name of the database.
	 * @return the name
	 */
	String name();

	/**
	 * Returns the address for the driver. The user {@code postgres} needs no password.
	 * @return the URL
	 */
	default String url() {
		return "jdbc:postgresql://127.0.0.1:" + port() + "/" + name() + "?user=postgres";
	}

	/**
	 * Returns a data source without a pool.
	 * @return a data source that opens a new connection for each call
	 */
	default DataSource dataSource() {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(url());
		return dataSource;
	}

	/**
	 * Runs SQL as the administrator.
	 * @param sql one or several statements
	 */
	default void execute(String sql) {
		try (Connection connection = dataSource().getConnection(); Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Runs a query as the administrator.
	 * @param sql the query
	 * @return the first column as strings, with {@code null} for no value
	 */
	default List<@Nullable String> query(String sql) {
		try (Connection connection = dataSource().getConnection();
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery(sql)) {
			List<@Nullable String> result = new ArrayList<>();
			while (rows.next()) {
				result.add(rows.getString(1));
			}
			return result;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	void close();

}
