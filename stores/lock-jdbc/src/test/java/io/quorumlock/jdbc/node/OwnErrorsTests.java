package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Failures that no caller sees leave a trace in the log, and their messages do not. */
@Tag("gate")
class OwnErrorsTests {

	private static final String SECRET = "jdbc:h2:mem:shop;password=p1anted";

	private final RecordedStatements statements = new RecordedStatements();

	@Test
	void runtimeExceptionIsLoggedAndNotBlamedOnTheDataSource() {
		try (DatabaseClient client = new DatabaseClient(dataSource("own-error")).connected();
				RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName())) {
			client.answers(new Operation.QueryStatus(0));
			this.statements.failNext("now_micros", new IllegalStateException(SECRET));
			assertThat(client.run(new Operation.QueryOwner("a"))).isEqualTo(
					new Answer.Unanswered("an unexpected IllegalStateException in the lock library or the driver; "
							+ "the log has its stack trace. Please report this as a bug"));
			Await.until("the node is connected again", client.node::connected);
			client.answers(new Operation.QueryStatus(0));
			assertThat(log.lines())
				.contains("ERROR Unexpected error while running lock operations (store 'database', occurrence 1). "
						+ "Please report this as a bug")
				.noneMatch((line) -> line.contains("p1anted"));
		}
	}

	@Test
	void firstConnectionIsNoNews() {
		try (RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName());
				DatabaseClient client = new DatabaseClient(dataSource("first")).connected()) {
			client.answers(new Operation.QueryStatus(0));
			assertThat(log.lines()).filteredOn((line) -> line.contains("Connected to"))
				.containsExactly("DEBUG Connected to the lock store 'database'");
		}
	}

	@Test
	void failedPurgeIsLogged() {
		try (DatabaseClient client = new DatabaseClient(dataSource("failed-purge")).connected();
				RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName())) {
			client.answers(new Operation.QueryStatus(0));
			this.statements.failNext("last_name", new SQLException(SECRET, "42501"));
			client.beginCleanup();
			assertThat(client.answers(new Operation.QueryOwner("a"))).hasOnlyElementsOfType(Answer.Free.class);
			assertThat(log.lines()).anyMatch((line) -> line
				.startsWith("WARN Failure while removing unused records (store 'database', occurrence 1). "));
		}
	}

	@Test
	void purgeThatMeetsALockIsAWarningOnlyIfThatLasts() {
		try (DatabaseClient client = new DatabaseClient(dataSource("locked-purge")).connected();
				RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName())) {
			client.answers(new Operation.QueryStatus(0));
			for (int round = 1; round <= 10; round++) {
				assertThat(log.lines()).noneMatch((line) -> line.startsWith("WARN"));
				this.statements.failNext("last_name", new SQLException(SECRET, "55P03"));
				client.beginCleanup();
				client.answers(new Operation.QueryOwner("a"));
			}
			assertThat(log.lines()).anyMatch((line) -> line.startsWith("WARN Failure while removing unused records"));
		}
	}

	@Test
	void listingThatMeetsALockIsNoWarning() {
		try (DatabaseClient client = new DatabaseClient(dataSource("locked-listing")).connected();
				RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName())) {
			client.answers(new Operation.QueryStatus(0));
			RegisteredLockManager member = RegisteredLockManager.madeByHand("shop", "client", TestTimeouts.LEASE_TIME);
			client.node.ask((connection) -> {
				this.statements.failNext("lock_instance", new SQLException(SECRET, "55P03"));
				return connection.members(member);
			}).toCompletableFuture().join();
			assertThat(log.lines()).anyMatch((line) -> line.startsWith("DEBUG Failure while listing the instances"));
		}
	}

	@Test
	void purgeThatMeetsAnOutageLeavesItToTheStatus() {
		try (DatabaseClient client = new DatabaseClient(dataSource("purge-in-outage")).connected();
				RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName())) {
			client.answers(new Operation.QueryStatus(0));
			this.statements.failNext("last_name", new SQLException(SECRET, "08006"));
			client.beginCleanup();
			client.run(new Operation.QueryOwner("a"));
			assertThat(log.lines()).anyMatch((line) -> line
				.startsWith("DEBUG Failure while removing unused records (store 'database', occurrence 1). "));
		}
	}

	@Test
	void refusedOperationIsFoundWithoutAStatementForEachOfTheOthers() {
		try (DatabaseClient client = new DatabaseClient(dataSource("refused")).connected()) {
			client.answers(new Operation.QueryStatus(0));
			Operation[] batch = IntStream.range(0, 256)
				.mapToObj((i) -> new Operation.QueryOwner((i == 77) ? "poison" : "name" + i))
				.toArray(Operation[]::new);
			this.statements.failAll("poison", new SQLException(SECRET, "22001"));
			this.statements.clear();
			List<Answer> answers = client.answers(batch);
			assertThat(answers.get(77)).isEqualTo(new Answer.Failed(
					"refused: SQL state 22001. Look up that state in the manual of the database, and read its log"));
			assertThat(answers).filteredOn(Answer.Free.class::isInstance).hasSize(255);
			assertThat(this.statements.executed().size()).isEqualTo(17);
		}
	}

	private DataSource dataSource(String name) {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:" + name);
		return this.statements.of(dataSource);
	}

}
