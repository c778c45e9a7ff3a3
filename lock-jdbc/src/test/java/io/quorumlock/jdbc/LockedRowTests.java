package io.quorumlock.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.LockedRows;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.time.Ticker;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.mariadb.jdbc.MariaDbDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A colleague leaves a transaction open that has locked the row of one name.
 */
@Tag("once")
class LockedRowTests {

	private static final SessionId SESSION = new SessionId("session-of-a-holder");

	@Test
	void postgres() throws SQLException {
		try (PostgresServer server = PostgresServer.start()) {
			onlyThatNameFails(server.dataSource());
		}
	}

	@Test
	@Tag("slow")
	@EnabledIf("io.quorumlock.jdbc.PgBouncerTests#isInstalled")
	void pgBouncer() throws SQLException {
		try (PostgresServer server = PostgresServer.start();
				InstalledServer pooler = InstalledServer.pgBouncer(server)) {
			onlyThatNameFails(PgBouncerTests.withTables(server, pooler));
		}
	}

	@Test
	@Tag("slow")
	@EnabledIf("io.quorumlock.jdbc.MariaDbContractTests#isInstalled")
	void mariaDb() throws SQLException {
		try (InstalledServer server = InstalledServer.mariaDb()) {
			onlyThatNameFails(new MariaDbDataSource(server.url()));
		}
	}

	@Test
	@Tag("slow")
	@EnabledIf("io.quorumlock.jdbc.MySqlContractTests#isInstalled")
	void mySql() throws SQLException {
		try (InstalledServer server = InstalledServer.mySql()) {
			onlyThatNameFails(MySqlContractTests.dataSource(server.url()));
		}
	}

	@Test
	@Tag("slow")
	void h2() throws SQLException {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:locked-row");
		onlyThatNameFails(dataSource);
	}

	private static void onlyThatNameFails(DataSource dataSource) throws SQLException {
		AtomicInteger queries = new AtomicInteger();
		try (DatabaseClient client = new DatabaseClient(counting(DataSource.class, dataSource, queries)).connected();
				Connection colleague = dataSource.getConnection();
				Statement statement = colleague.createStatement()) {
			assertThat(client.answers(new Operation.QueryStatus(0),
					new Operation.Open(SESSION, 60_000, "holder", "replies"), acquire(1, "locked"),
					new Operation.Release(SESSION, 1, "locked")))
				.endsWith(new Answer.Granted(), new Answer.Ok());
			statement.execute("insert into lock_name (name, fence, fence_kept_until, queue_kept_until, "
					+ "kept_until, version) values ('unused', 0, 0, 0, 0, 0)");
			colleague.setAutoCommit(false);
			statement.execute("select * from lock_name where name = 'locked' for update");

			long start = System.nanoTime();
			for (int i = 10; i < 40; i++) {
				assertThat(client.answers(acquire(i, "a" + i), acquire(i, "locked"), acquire(i, "z" + i),
						new Operation.Renew(SESSION, 60_000)))
					.containsExactly(new Answer.Granted(), LockedRows.REFUSAL, new Answer.Granted(), new Answer.Ok());
			}
			assertThat(Duration.ofNanos(System.nanoTime() - start)).as("not each of them waits")
				.isLessThan(Duration.ofSeconds(20));

			queries.set(0);
			Operation[] owed = IntStream.range(0, 500)
				.mapToObj((i) -> new Operation.Release(SESSION, i, "locked"))
				.toArray(Operation[]::new);
			assertThat(client.answers(owed)).containsOnly(LockedRows.REFUSAL);
			assertThat(queries).as("one look serves all").hasValueLessThan(10);

			client.node.ask((connection) -> connection.purge("")).toCompletableFuture().join();
			colleague.rollback();
			assertThat(statement.executeQuery("select 1 from lock_name where name = 'unused'").next()).isFalse();
			assertThat(client.answers(acquire(40, "locked"))).containsExactly(new Answer.Granted());
		}
	}

	private static <T> T counting(Class<T> type, Object target, AtomicInteger queries) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
				queries.addAndGet(method.getName().equals("executeQuery") ? 1 : 0);
				try {
					Object result = method.invoke(target, arguments);
					Class<?> returned = method.getReturnType();
					return (returned == Connection.class || returned == PreparedStatement.class)
							? counting(returned, result, queries) : result;
				}
				catch (InvocationTargetException ex) {
					throw ex.getCause();
				}
			}));
	}

	private static Operation acquire(long lease, String name) {
		return new Operation.Acquire(SESSION, lease, name, Ticker.system().wallMicros(), 1, false);
	}

}
