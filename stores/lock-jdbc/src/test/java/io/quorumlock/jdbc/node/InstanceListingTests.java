package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;

import javax.sql.DataSource;

import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the console's query for the instances does not cost the connection for
 * locks.
 */
class InstanceListingTests {

	private static final RegisteredLockManager SELF = new RegisteredLockManager("shop", "console/0a",
			TestTimeouts.LEASE_TIME);

	@ParameterizedTest
	@ValueSource(strings = { "lock table lock_instance", "alter table lock_instance rename to other; commit" })
	void postgres(String obstacle) throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			connectionSurvives(database.dataSource(), obstacle);
		}
	}

	@Test
	@Installed("mariadbd")
	void mariaDb() throws SQLException {
		connectionSurvives(new MariaDbDataSource(SharedDatabases.mariaDb()), "lock tables lock_instance write");
	}

	@Test
	@Installed("mysqld")
	void mySql() throws SQLException {
		connectionSurvives(MySqlContractTests.dataSource(SharedDatabases.mySql()), "lock tables lock_instance write");
	}

	private static void connectionSurvives(DataSource dataSource, String obstacle) throws SQLException {
		try (DatabaseClient client = new DatabaseClient(dataSource).connected();
				Connection colleague = dataSource.getConnection();
				Statement statement = colleague.createStatement()) {
			long before = connectionNumber(client);
			colleague.setAutoCommit(false);
			statement.execute(obstacle);
			assertThat(members(client)).isEmpty();
			assertThat(connectionNumber(client)).isEqualTo(before);
		}
	}

	private static Optional<Map<String, RegistryEntry>> members(DatabaseClient client) {
		return client.node.ask((connection) -> connection.members(SELF)).toCompletableFuture().join();
	}

	private static long connectionNumber(DatabaseClient client) {
		return client.node.ask((connection) -> ((JdbcConnection) connection).number()).toCompletableFuture().join();
	}

}
