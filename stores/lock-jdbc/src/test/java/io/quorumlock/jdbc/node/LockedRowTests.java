package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.LockedRowTracker;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A colleague leaves a transaction open that has locked, inserted, changed or deleted the
 * row of one name.
 */
@Tag("gate")
class LockedRowTests {

	private static final SessionId SESSION = new SessionId("session-of-a-holder");

	@Test
	void postgres() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			onlyThatNameFails(database.dataSource());
		}
	}

	@Test
	@Installed("pgbouncer")
	@Tag("slow")
	void pgBouncer() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create();
				InstalledServer pooler = InstalledServer.pgBouncer(database)) {
			RecordedStatements network = new RecordedStatements();
			network.loseCancelRequests();
			onlyThatNameFails(network.of(PgBouncerTests.withTables(database, pooler)));
		}
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void mariaDb() throws SQLException {
		onlyThatNameFails(new MariaDbDataSource(SharedDatabases.mariaDb()));
	}

	@Test
	@Installed("mysqld")
	@Tag("slow")
	void mySql() throws SQLException {
		onlyThatNameFails(MySqlContractTests.dataSource(SharedDatabases.mySql()));
	}

	@Test
	void h2() throws SQLException {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:locked-row");
		onlyThatNameFails(dataSource);
	}

	@Test
	void lockedTableOnlyDelaysABatch() throws SQLException {
		RecordedStatements statements = new RecordedStatements();
		try (PostgresDatabase database = PostgresDatabase.create();
				DatabaseClient client = new DatabaseClient(statements.of(database.dataSource())).connected();
				Connection colleague = database.dataSource().getConnection();
				Statement statement = colleague.createStatement()) {
			client.answers(new Operation.QueryStatus(0),
					new Operation.Open(SESSION, TestTimeouts.LEASE_TIME.toMillis(), "holder", "replies"));
			colleague.setAutoCommit(false);
			statement.execute("lock table lock_name");
			statements.clear();
			CompletableFuture<BatchResult> result = new CompletableFuture<>();
			client.on((node) -> node.submit(List.of(acquire(1, "a"), acquire(1, "b")), result::complete));
			Await.until("several statements have timed out", () -> statements.failures().size() > 3 || result.isDone());
			colleague.rollback();
			assertThat(result.join())
				.isEqualTo(new BatchResult.Answered(List.of(new Answer.Granted(), new Answer.Granted())));
		}
	}

	private static void onlyThatNameFails(DataSource dataSource) throws SQLException {
		RecordedStatements statements = new RecordedStatements();
		try (DatabaseClient client = new DatabaseClient(statements.of(dataSource)).connected();
				Connection colleague = dataSource.getConnection();
				Statement statement = colleague.createStatement()) {
			assertThat(client.answers(new Operation.QueryStatus(0),
					new Operation.Open(SESSION, TestTimeouts.LEASE_TIME.toMillis(), "holder", "replies"),
					acquire(1, "locked"), new Operation.Release(SESSION, 1, "locked")))
				.endsWith(new Answer.Granted(), new Answer.Ok());
			statement.execute("insert into lock_name (name, fence, fence_kept_until, queue_kept_until, "
					+ "kept_until, version) values ('unused', 0, 0, 0, 0, 0)");
			colleague.setAutoCommit(false);
			statement.execute("select * from lock_name where name = 'locked' for update");

			statements.clear();
			for (int i = 10; i < 40; i++) {
				assertThat(client.answers(acquire(i, "a" + i), acquire(i, "locked"), acquire(i, "z" + i),
						new Operation.Renew(SESSION, TestTimeouts.LEASE_TIME.toMillis())))
					.containsExactly(new Answer.Granted(), LockedRowTracker.REFUSAL, new Answer.Granted(),
							new Answer.Ok());
			}
			assertThat(statements.failures()).filteredOn(LockedRowTracker::isTimeout)
				.as("only the first one waits")
				.hasSize(1);

			statements.clear();
			Operation[] owed = IntStream.range(0, 500)
				.mapToObj((i) -> new Operation.Release(SESSION, i, "locked"))
				.toArray(Operation[]::new);
			assertThat(client.answers(owed)).containsOnly(LockedRowTracker.REFUSAL);
			assertThat(statements.executed()).as("one check serves all").hasSizeLessThan(10);

			client.node.ask((connection) -> connection.purge("")).toCompletableFuture().join();
			colleague.rollback();
			assertThat(statement.executeQuery("select 1 from lock_name where name = 'unused'").next()).isFalse();
			// With the snapshot of that query, MariaDB 11.8 would refuse the changes
			// below
			colleague.rollback();
			assertThat(client.answers(acquire(40, "locked"))).containsExactly(new Answer.Granted());

			assertThat(client.answers(acquire(1, "m-changed"), acquire(1, "m-deleted")))
				.containsOnly(new Answer.Granted());
			statement.execute("insert into lock_name (name, fence, fence_kept_until, queue_kept_until, "
					+ "kept_until, version) values ('m-inserted', 0, 0, 0, 0, 0)");
			statement.execute("update lock_name set fence = 0 where name = 'm-changed'");
			statement.execute("delete from lock_name where name = 'm-deleted'");
			othersGoOn(client, statements, "first", 50);
			othersGoOn(client, statements, "second", 10);
			assertThat(statements.failures()).as("only the check of the insert fails, and that does not wait")
				.hasSize(1);
			colleague.rollback();
			assertThat(client.answers(acquire(1, "m-inserted"), new Operation.Release(SESSION, 1, "m-changed")))
				.containsExactly(new Answer.Granted(), new Answer.Ok());

			// InnoDB locks the gap in which this name would be; other databases lock
			// nothing
			statement.execute("delete from lock_name where name = 'n-absent'");
			List<Answer> answers = client.answers(acquire(1, "c"), acquire(1, "n-absent"), acquire(1, "zz"));
			assertThat(List.of(answers.get(0), answers.get(2))).containsOnly(new Answer.Granted());
			assertThat(answers.get(1)).isIn(LockedRowTracker.REFUSAL, new Answer.Granted());
			colleague.rollback();
		}
	}

	/** Asks for many fresh names, on both sides of the three that are blocked. */
	private static void othersGoOn(DatabaseClient client, RecordedStatements statements, String suffix, int most) {
		List<Operation> batch = new ArrayList<>(List.of(acquire(1, "m-inserted"),
				new Operation.Release(SESSION, 1, "m-changed"), new Operation.Release(SESSION, 1, "m-deleted")));
		for (int i = 0; i < 100; i++) {
			batch.add(acquire(1, "b" + i + suffix));
			batch.add(acquire(1, "y" + i + suffix));
		}
		statements.clear();
		List<Answer> answers = client.answers(batch.toArray(Operation[]::new));
		assertThat(answers.subList(0, 3)).containsOnly(LockedRowTracker.REFUSAL);
		assertThat(answers.subList(3, answers.size())).containsOnly(new Answer.Granted());
		assertThat(statements.executed().size()).isLessThan(most);
	}

	private static Operation acquire(long lease, String name) {
		return new Operation.Acquire(SESSION, lease, name, Tokens.now(), 1, false);
	}

}
