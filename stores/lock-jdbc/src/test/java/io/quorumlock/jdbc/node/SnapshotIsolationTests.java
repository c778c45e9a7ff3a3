package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With {@code innodb_snapshot_isolation} and the isolation level {@code SERIALIZABLE},
 * MariaDB rolls back even a single statement if another instance changes its row first.
 */
@Installed("mariadbd")
@RealTime
class SnapshotIsolationTests {

	private static final int CHANGED_SINCE_SNAPSHOT = 1020;

	private static final SessionId SESSION = new SessionId("session-of-a-holder");

	/** A statement that waits for too long ends with a timeout instead. */
	@Test
	void statementThatLosesARaceIsRepeatedAsItWas() {
		Scenario.repeatUntil("a statement meets a conflict", () -> {
			String url = SharedDatabases.mariaDb();
			RecordedStatements statements = new RecordedStatements();
			try (DatabaseClient client = new DatabaseClient(statements.of(Databases
				.dataSource(url + "&transactionIsolation=SERIALIZABLE&sessionVariables=innodb_snapshot_isolation=1")))
				.connected();
					Connection rival = Databases.dataSource(url).getConnection();
					Statement statement = rival.createStatement()) {
				client.answers(new Operation.QueryStatus(0),
						new Operation.Open(SESSION, TestTimeouts.LEASE_TIME.toMillis(), "holder", "replies"),
						acquire(1), new Operation.Release(SESSION, 1, "job"));
				rival.setAutoCommit(false);
				statement.execute("update lock_name set version = version + 1 where name = 'job'");
				statements.clear();
				CompletableFuture<BatchResult> result = new CompletableFuture<>();
				client.on((node) -> node.submit(List.of(acquire(2)), result::complete));
				Await.until("the statement waits for the row", () -> result.isDone() || isWaiting(statement));
				rival.commit();
				result.join();
				if (!statements.failures()
					.stream()
					.map(SQLException::getErrorCode)
					.toList()
					.equals(List.of(CHANGED_SINCE_SNAPSHOT))) {
					return false;
				}
				assertThat(result.join()).isEqualTo(new BatchResult.Answered(List.of(new Answer.Granted())));
				assertThat(statements.executed()).filteredOn((text) -> text.contains("execute quorum_"))
					.as("the prepared statement and its repetition")
					.hasSize(2);
				return true;
			}
		});
	}

	private static boolean isWaiting(Statement statement) {
		try (ResultSet row = statement.executeQuery("show global status like 'innodb_row_lock_current_waits'")) {
			return row.next() && row.getInt(2) > 0;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Operation acquire(long lease) {
		return new Operation.Acquire(SESSION, lease, "job", Tokens.now(), 1, false);
	}

}
