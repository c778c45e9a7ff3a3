package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The limits that keep a locked fence table from holding up the application. */
@Tag("gate")
class LockedFenceTests {

	private final Fence fence = new Fence("lock_");

	@Test
	void startDoesNotWaitOnPostgres() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			assertThat(startWhileLocked(database.url(), "lock table lock_fence")).isEqualTo("public");
		}
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void startDoesNotWaitOnMariaDb() throws SQLException {
		assertThat(startWhileLocked(SharedDatabases.mariaDb(), "lock tables lock_fence write")).startsWith("test_");
	}

	@Test
	@Installed("mysqld")
	@Tag("slow")
	void startDoesNotWaitOnMySql() throws SQLException {
		assertThat(startWhileLocked(SharedDatabases.mySql(), "lock tables lock_fence write")).startsWith("test_");
	}

	private String startWhileLocked(String url, String obstacle) throws SQLException {
		RecordedStatements network = new RecordedStatements();
		if (url.startsWith("jdbc:postgresql:")) {
			network.loseCancelRequests();
		}
		try (Connection application = network.of(Databases.dataSource(url)).getConnection();
				Connection operator = Databases.dataSource(url).getConnection();
				Statement statement = operator.createStatement()) {
			this.fence.createTable(operator);
			operator.setAutoCommit(false);
			statement.execute(obstacle);
			this.fence.createTable(application);
			return this.fence.schemaOfTable(application);
		}
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void waitEndsOnAServerThatAcceptsNoMoreConnections() throws SQLException {
		String url = SharedDatabases.mariaDb();
		Databases.execute(url, "create or replace user narrow@'127.0.0.1' with max_user_connections 1",
				"grant all on *.* to narrow@'127.0.0.1'");
		try (Connection application = Databases.dataSource(url.replace("user=root", "user=narrow")).getConnection();
				Connection former = Databases.dataSource(url).getConnection()) {
			this.fence.createTable(former);
			former.setAutoCommit(false);
			this.fence.enter(former, Fence.State.NEW, "shop/a", 1, 0);
			application.setAutoCommit(false);
			assertThatExceptionOfType(SQLTimeoutException.class)
				.isThrownBy(() -> this.fence.enter(application, Fence.State.NEW, "shop/a", 2, 1));
		}
	}

	/** Each of these options changes how the driver sends a limit with its statement. */
	@ParameterizedTest
	@ValueSource(
			strings = { "prepareThreshold=-1", "preferQueryMode=simple", "autosave=always", "defaultRowFetchSize=1" })
	@SuppressWarnings("try")
	void limitsWorkWithTheOptionsOfTheDriver(String option) throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create();
				Connection connection = Databases.dataSource(database.url() + "&" + option).getConnection()) {
			Schema.run(connection, Schema.script(Dialect.POSTGRESQL, "lock_"));
			this.fence.createTable(connection);
			database.execute("insert into lock_fence values ('shop/old', 1, now() - interval '8 days')");
			assertThat(new FenceSweep(this.fence, null).step(connection).state()).isEqualTo(FenceSweep.State.COMPLETE);
			assertThat(database.query("select name from lock_fence")).doesNotContain("shop/old");
			InstanceRows instances = new InstanceRows(connection, Dialect.POSTGRESQL, "lock_");
			try (InstanceRows.Restorer ignored = instances.limitWaits(300)) {
				assertThat(instances.residents("")).containsOnlyKeys("tables");
			}
		}
	}

}
