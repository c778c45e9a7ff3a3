package io.quorumlock.jdbc.store;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SupportedDatabases}, on connections that only report a version. All
 * tests on real servers show that those are accepted.
 */
class SupportedDatabasesTests {

	private final SQLException syntax = new SQLException("syntax", "42000");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			PostgreSQL | CockroachDB CCL v24.1.0 (x86_64-pc-linux-gnu)          | CockroachDB
			PostgreSQL | PostgreSQL 15.2-YB-2.25.0.0-b0 on x86_64-pc-linux-gnu  | YugabyteDB
			PostgreSQL | PostgreSQL 8.0.2 on i686-pc-linux-gnu, Redshift 1.0.77 | Amazon Redshift
			PostgreSQL | PostgreSQL 12.22 on x86_64-pc-linux-gnu                | PostgreSQL 12.22
			MySQL      | 8.0.11-TiDB-v8.5.0                                     | TiDB
			MySQL      | 5.7.25-OceanBase_CE-v4.3.5.0                           | OceanBase
			MySQL      | 5.7.44-log                                             | MySQL 5.7
			MySQL      | 5.5.5-10.5.27-MariaDB                                  | MariaDB 10.5
			MariaDB    | 10.4.34-MariaDB-log                                    | MariaDB 10.4
			Oracle     | Oracle Database 23ai                                   | Oracle
			""")
	void productIsNamed(String driver, String version, String product) {
		assertThatExceptionOfType(UnsupportedDatabaseException.class)
			.isThrownBy(() -> SupportedDatabases.require(connection(driver, version, this.syntax)))
			.withMessageStartingWith("Locks do not work on " + product + ", only on PostgreSQL 13 or later");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			PostgreSQL | PostgreSQL 13.0 on x86_64-pc-linux-gnu | POSTGRESQL
			PostgreSQL | PostgreSQL 19beta1                     | POSTGRESQL
			MySQL      | 8.0.11                                 | MYSQL
			MySQL      | 5.5.5-10.6.0-MariaDB                   | MARIADB
			MariaDB    | 11.4.2-MariaDB                         | MARIADB
			""")
	void recentVersionIsAccepted(String driver, String version, Dialect dialect) throws SQLException {
		assertThat(SupportedDatabases.require(connection(driver, version, this.syntax))).isEqualTo(dialect);
	}

	@Test
	void oldVersionThatAProxyReportsDoesNotCount() throws SQLException {
		assertThat(SupportedDatabases.require(connection("MySQL", "5.5.30", true))).isEqualTo(Dialect.MYSQL);
	}

	@Test
	void lostConnectionProvesNothing() {
		SQLException lost = new SQLException("lost", "08S01");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> SupportedDatabases.require(connection("MySQL", "5.5.30", lost)))
			.isSameAs(lost);
	}

	private static Connection connection(String driver, String version, Object afterSkipLocked) {
		ResultSet row = stub(ResultSet.class, Map.of("next", true, "getString", version));
		return stub(Connection.class, Map.of("getMetaData",
				stub(DatabaseMetaData.class,
						Map.of("getDatabaseProductName", driver, "getDatabaseProductVersion", version)),
				"createStatement", stub(Statement.class, Map.of("executeQuery", row, "execute", afterSkipLocked))));
	}

	private static <T> T stub(Class<T> type, Map<String, Object> answers) {
		return type.cast(Proxy.newProxyInstance(SupportedDatabasesTests.class.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> {
					if (answers.get(method.getName()) instanceof SQLException failure) {
						throw failure;
					}
					return answers.get(method.getName());
				}));
	}

}
