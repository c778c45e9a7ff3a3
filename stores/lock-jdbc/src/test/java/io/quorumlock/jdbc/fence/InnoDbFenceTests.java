package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.jdbc.fence.Fence.Outcome;
import io.quorumlock.jdbc.fence.Fence.State;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The statement that raises a token on MySQL and MariaDB. Its update count decides
 * whether a transaction may continue, and depends on the driver and its options.
 */
@Installed({ "mariadbd", "mysqld" })
@Tag("slow")
class InnoDbFenceTests {

	private final Fence fence = new Fence("lock_");

	private FenceTables tables;

	static Stream<String> urls() {
		return Stream.of("", "&useAffectedRows=true", "&useServerPrepStmts=true&sessionVariables=sql_mode=''")
			.flatMap((options) -> Stream.of(SharedDatabases.mariaDb() + options, SharedDatabases.mySql() + options));
	}

	@ParameterizedTest
	@MethodSource("urls")
	void newAndKnownKeysCostOneRoundTripAndTheSavepoint(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			PlainSql.execute(connection, "insert into lock_fence values ('of another', 1, '2020-01-01 12:00:00')");
			connection.commit();
			long token = 5;
			for (String name : List.of("new", "new", "of another")) {
				long before = requests(connection);
				assertThat(enter(connection, name, ++token)).isEqualTo(Outcome.ENTERED);
				// The query for the number counts itself
				assertThat(requests(connection) - before - 1).isEqualTo(2);
				connection.commit();
				assertThat(number(connection, "select token from lock_fence where name = '" + name
						+ "' and raised_at > current_timestamp - interval 1 day"))
					.isEqualTo(token);
			}
		}
	}

	@ParameterizedTest
	@MethodSource("urls")
	void onlyALowerTokenIsRefused(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			PlainSql.execute(connection, "insert into lock_fence values ('order', 5, '2020-01-01 12:00:00')");

			assertThat(enter(connection, "order", 4)).isEqualTo(Outcome.REFUSED);
			assertThat(number(connection, "select year(raised_at) from lock_fence where name = 'order' and token = 5"))
				.isEqualTo(2020);
			assertThat(enter(connection, "order", 5)).isEqualTo(Outcome.ENTERED);
			// The fence now knows that the row exists
			assertThat(enter(connection, "order", 4)).isEqualTo(Outcome.REFUSED);
		}
	}

	@ParameterizedTest
	@MethodSource("urls")
	void tokenOfANewKeyOutlastsTheRollbackOfTheWork(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			enter(connection, "order", 5);
			Fence.rollBackTheRest(connection);

			assertThat(enter(connection, "order", 4)).isEqualTo(Outcome.REFUSED);
		}
	}

	/** A table that was copied with {@code create table ... as select} has no key. */
	@ParameterizedTest
	@MethodSource("urls")
	void tableWithoutItsKeyLetsNoFormerHolderIn(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			PlainSql.execute(connection, "alter table lock_fence drop primary key");
			assertThat(enter(connection, "order", 5)).isEqualTo(Outcome.ENTERED);
			connection.commit();

			assertThat(enter(connection, "order", 4)).isEqualTo(Outcome.REFUSED);
		}
	}

	@ParameterizedTest
	@MethodSource("urls")
	void newKeyAlsoEntersTheOwnTableOfATenant(String url) throws SQLException {
		try (Connection connection = connect(url)) {
			String tenant = connection.getCatalog() + "_tenant";
			PlainSql.execute(connection, "create database " + tenant);
			PlainSql.execute(connection, "create table " + tenant + ".lock_fence like lock_fence");
			connection.setCatalog(tenant);
			PlainSql.execute(connection, "insert into lock_fence (name, token) values ('order', 5)");

			assertThat(enter(connection, "order", 4)).isEqualTo(Outcome.REFUSED);
		}
	}

	/** Returns a connection whose first transaction has looked the table up. */
	private Connection connect(String url) throws SQLException {
		Connection connection = DriverManager.getConnection(url);
		this.fence.createTable(connection);
		String schema = connection.getCatalog();
		this.tables = new FenceTables(this.fence, () -> schema);
		connection.setAutoCommit(false);
		enter(connection, "first", 1);
		connection.commit();
		return connection;
	}

	private Outcome enter(Connection connection, String name, long token) throws SQLException {
		return this.tables.open(connection, true, () -> 60).enter(State.NEW, name, token, List.of());
	}

	/** The server also counts the queries that the driver adds. */
	private static long requests(Connection connection) throws SQLException {
		return PlainSql.queryRow(connection, "show session status like 'Questions'", (row) -> row.getLong("Value"));
	}

	private static long number(Connection connection, String query) throws SQLException {
		return PlainSql.queryRow(connection, query, (row) -> row.getLong(1));
	}

}
