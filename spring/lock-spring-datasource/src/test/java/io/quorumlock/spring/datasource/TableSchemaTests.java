package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.jdbc.store.AmbiguousTablesException;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** All instances of a deployment choose the same tables, or refuse to choose. */
class TableSchemaTests {

	private static final RegisteredLockManager SELF = RegisteredLockManager.ofApplication("shop", "shop-1",
			TestTimeouts.LEASE_TIME);

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

	private final SingleConnectionDataSource admin = new SingleConnectionDataSource(this.url, true);

	private final HikariDataSource pool = new HikariDataSource();

	@BeforeEach
	void createSchemas() throws SQLException {
		SessionSql.run(this.admin.getConnection(), "create schema t1; create schema t2");
		this.pool.setJdbcUrl(this.url);
		this.pool.setMaximumPoolSize(2);
		this.pool.setConnectionTimeout(TestTimeouts.MILLIS);
	}

	@AfterEach
	void close() {
		this.pool.close();
		this.admin.destroy();
	}

	@ParameterizedTest
	@EnumSource(names = { "CUSTOM", "ROUTING", "AOP" })
	void poolBehindAnUnknownWrapperDecides(Wrapper wrapper) throws SQLException {
		leaveIn("T1", "T1");
		requireChoice(wrapper.around(this.pool), "PUBLIC");
	}

	@ParameterizedTest
	@CsvSource({ "T1, T2, NONE, refused", "T1, T1, RUNNING, refused", "T1, T1, USED, T1" })
	void unknownPoolIsRefusedInDoubt(String one, String other, Tables inT2, String expected) throws SQLException {
		create("T2", inT2);
		leaveIn(one, other);
		requireChoice(new AbstractDataSource() {
			@Override
			public Connection getConnection() throws SQLException {
				return TableSchemaTests.this.pool.getConnection();
			}

			@Override
			public Connection getConnection(String username, String password) {
				throw new UnsupportedOperationException();
			}
		}, expected);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			NONE,    NONE,    T1
			NONE,    EMPTY,   PUBLIC
			EMPTY,   USED,    PUBLIC
			EMPTY,   RUNNING, PUBLIC
			EMPTY,   EMPTY,   T1
			USED,    FOREIGN, T1
			RUNNING, USED,    T1
			RUNNING, RUNNING, refused
			""")
	void tablesOfTheLegacySettingsNeedEvidence(Tables own, Tables legacy, String expected) throws SQLException {
		create("T1", own);
		create("PUBLIC", legacy);
		this.pool.setSchema("T1");
		requireChoice(Wrapper.DECORATOR.around(this.pool), expected);
	}

	/** Version 0.3 took its connections from a router, in whichever schema they were. */
	@ParameterizedTest
	@CsvSource({ "NONE, RUNNING, T1", "NONE, EMPTY, refused", "EMPTY, RUNNING, refused", "EMPTY, EMPTY, PUBLIC" })
	void tablesOfABorrowedConnectionNeedEvidence(Tables own, Tables lent, String expected) throws SQLException {
		create("PUBLIC", own);
		create("T1", lent);
		leaveIn("T1", "T1");
		requireChoice(Wrapper.ROUTING.around(this.pool), expected);
	}

	@Test
	@SuppressWarnings("try")
	void exhaustedPoolDoesNotHoldUpTheFirstConnectionToExistingTables() throws SQLException {
		create("PUBLIC", Tables.EMPTY);
		this.pool.setMaximumPoolSize(1);
		try (Connection only = this.pool.getConnection()) {
			this.pool.setConnectionTimeout(250);
			requireChoice(this.pool, "PUBLIC");
		}
	}

	private void leaveIn(String first, String second) throws SQLException {
		try (Connection one = this.pool.getConnection(); Connection other = this.pool.getConnection()) {
			SessionSql.run(one, "set schema " + first);
			SessionSql.run(other, "set schema " + second);
		}
	}

	private void create(String schema, Tables tables) throws SQLException {
		Connection connection = this.admin.getConnection();
		connection.setSchema(schema);
		if (tables != Tables.NONE) {
			Schema.run(connection, Schema.script(Dialect.H2, "lock_"));
		}
		if (tables == Tables.USED || tables == Tables.FOREIGN) {
			SessionSql.run(connection,
					"insert into lock_name (name, fence, fence_kept_until, queue_kept_until, kept_until, "
							+ "version) values ('" + ((tables == Tables.USED) ? "shop" : "mail")
							+ "/x', 0, 0, 0, 0, 0)");
		}
		if (tables == Tables.RUNNING) {
			SessionSql.run(connection, "insert into lock_instance (namespace, instance, format, expires_at) "
					+ "values ('shop', 'shop-2/03', '1', " + Long.MAX_VALUE + ")");
		}
	}

	private static void requireChoice(DataSource dataSource, String expected) throws SQLException {
		LockConnections connections = LockConnections.toKeep(dataSource, "lock_", SELF, TestTimeouts.LIMIT);
		if (expected.equals("refused")) {
			assertThatExceptionOfType(AmbiguousTablesException.class).isThrownBy(connections::getConnection)
				.withMessageContaining("lock.jdbc.table-prefix");
			LockConnections.toKeep(dataSource, "t1.lock_", SELF, TestTimeouts.LIMIT).getConnection().close();
			return;
		}
		try (Connection connection = connections.getConnection()) {
			assertThat(SessionSql.value(connection, "select current_schema")).isEqualTo(expected);
		}
	}

	/** What a schema has. Foreign tables were used by another namespace only. */
	enum Tables {

		NONE, EMPTY, FOREIGN, USED, RUNNING

	}

}
