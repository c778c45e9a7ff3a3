package io.quorumlock.jdbc.node;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import com.mysql.cj.jdbc.MysqlDataSource;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A driver that reconnects by itself must not hide a restart in which the server may have
 * lost its last commits.
 */
@Tag("slow")
class ReconnectingDriverTests {

	private static final String NOT_DURABLE = "--innodb-flush-log-at-trx-commit=2";

	private static final Operation STATUS = new Operation.QueryStatus(TestTimeouts.LEASE_TIME.toMillis());

	@Test
	@Installed("mariadbd")
	void failoverModeOfMariaDb() throws SQLException {
		try (InstalledServer server = InstalledServer.mariaDb(NOT_DURABLE)) {
			requireQuarantine(server, server.url("locks").replace("mariadb:", "mariadb:sequential:"));
		}
	}

	@Test
	@Installed("mysqld")
	void autoReconnectAndFailoverOfMySql() throws SQLException {
		try (InstalledServer server = InstalledServer.mySql(NOT_DURABLE)) {
			requireQuarantine(server, server.url("one") + "&autoReconnect=true");
			requireQuarantine(server, server.url("two").replaceFirst("//([^/]+)/", "//$1,$1/")
					+ "&autoReconnect=true&failOverReadOnly=false");
		}
	}

	/** After any failed statement, this driver reconnects without an exception. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Installed("mysqld")
	void connectionThatMySqlHasRestoredAfterAFailedStatementIsReplaced(boolean isInUrl) throws SQLException {
		try (InstalledServer server = InstalledServer.mySql(NOT_DURABLE)) {
			String url = server.url("locks");
			List<Connection> opened = new CopyOnWriteArrayList<>();
			MysqlDataSource driver = new MysqlDataSource();
			driver.setUrl(isInUrl ? url + "&autoReconnect=true" : url);
			if (!isInUrl) {
				driver.setAutoReconnect(true);
			}
			DataSource source = recording(driver, opened);
			try (DatabaseClient client = new DatabaseClient(source).connected()) {
				status(client);
				int before = opened.size();
				Databases.execute(url, "kill " + failAStatement(opened.get(before - 1)));
				Await.until("the node answers", () -> client.run(STATUS) instanceof BatchResult.Answered);
				assertThat(opened).hasSizeGreaterThan(before);
			}
		}
	}

	/** Lets a statement fail, as a locked row would, and returns the connection's id. */
	private static long failAStatement(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select connection_id()")) {
			row.next();
			long id = row.getLong(1);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.execute("select nothing"));
			return id;
		}
	}

	private static DataSource recording(DataSource source, List<Connection> opened) {
		return (DataSource) Proxy.newProxyInstance(ReconnectingDriverTests.class.getClassLoader(),
				new Class<?>[] { DataSource.class }, (proxy, method, arguments) -> {
					Object result = method.invoke(source, arguments);
					if (result instanceof Connection connection) {
						opened.add(connection);
					}
					return result;
				});
	}

	private static void requireQuarantine(InstalledServer server, String url) throws SQLException {
		try (DatabaseClient client = new DatabaseClient(Databases.dataSource(url)).connected()) {
			assertThat(status(client).remainingMillis()).isZero();
			server.restart();
			Await.until("the node answers", () -> client.run(STATUS) instanceof BatchResult.Answered batch
					&& batch.answers().get(0) instanceof Answer.VotingStatus);
			assertThat(status(client).remainingMillis()).isPositive();
		}
	}

	private static Answer.VotingStatus status(DatabaseClient client) {
		return (Answer.VotingStatus) client.answers(STATUS).get(0);
	}

}
