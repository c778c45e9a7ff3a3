package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.node.NodeProblem;
import org.h2.jdbcx.JdbcDataSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** What tests do with a database of any product, given its URL. */
final class Databases {

	private Databases() {
	}

	static DataSource dataSource(String url) throws SQLException {
		if (url.startsWith("jdbc:postgresql:")) {
			PGSimpleDataSource postgres = new PGSimpleDataSource();
			postgres.setUrl(url);
			return postgres;
		}
		if (url.startsWith("jdbc:h2:")) {
			JdbcDataSource h2 = new JdbcDataSource();
			h2.setURL(url);
			return h2;
		}
		return url.startsWith("jdbc:mysql:") ? MySqlContractTests.dataSource(url) : new MariaDbDataSource(url);
	}

	static void execute(String url, String... statements) throws SQLException {
		try (Connection connection = dataSource(url).getConnection();
				Statement statement = connection.createStatement()) {
			for (String each : statements) {
				statement.execute(each);
			}
		}
	}

	/** Returns the first column of a query. */
	static List<String> query(String url, String query) throws SQLException {
		try (Connection connection = dataSource(url).getConnection();
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery(query)) {
			List<String> values = new ArrayList<>();
			while (rows.next()) {
				values.add(rows.getString(1));
			}
			return values;
		}
	}

	/** Returns why a node's first attempt to connect fails. */
	static NodeProblem problem(String url) throws SQLException {
		try (DatabaseClient client = new DatabaseClient(dataSource(url))) {
			client.node.start().toCompletableFuture().join();
			return client.node.problem().orElseThrow(() -> new AssertionError("The node is connected"));
		}
	}

}
