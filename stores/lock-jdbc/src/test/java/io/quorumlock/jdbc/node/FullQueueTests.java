package io.quorumlock.jdbc.node;

import java.sql.SQLException;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What a waiter costs that finds no place in the queue of a name. */
class FullQueueTests {

	private static final int PLACES = 32;

	private static final String QUEUE = "select queue from lock_name where name = 'report'";

	@Test
	void statementsDoNotGrowWithTheQueue() throws SQLException {
		RecordedStatements statements = new RecordedStatements();
		try (PostgresDatabase database = PostgresDatabase.create();
				DatabaseClient client = new DatabaseClient(statements.of(database.dataSource())).connected()) {
			client.answers(new Operation.QueryStatus(0));
			assertThat(ask(client, "holder")).isEqualTo(new Answer.Granted());
			for (int i = 0; i < PLACES; i++) {
				ask(client, "waiter-" + i);
			}
			statements.clear();
			assertThat(ask(client, "latecomer")).isInstanceOf(Answer.Taken.class);
			assertThat(statements.executed()).hasSizeLessThan(12);
			assertThat(database.query(QUEUE).get(0)).contains("waiter-20").doesNotContain("latecomer");
			database.execute("delete from lock_session where id = 'session-of-waiter-20'");
			ask(client, "successor");
			assertThat(database.query(QUEUE).get(0)).contains("waiter-21", "successor").doesNotContain("waiter-20");
		}
	}

	private static Answer ask(DatabaseClient client, String instance) {
		SessionId session = new SessionId("session-of-" + instance);
		client.answers(new Operation.Open(session, TestTimeouts.LEASE_TIME.toMillis(), instance, "replies"));
		return client.answers(new Operation.Acquire(session, 1, "report", Tokens.now(), 1, true)).get(0);
	}

}
