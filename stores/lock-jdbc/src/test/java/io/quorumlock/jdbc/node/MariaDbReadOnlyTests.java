package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A MariaDB that another server has replaced, and that refuses writes since.
 */
@Installed("mariadbd")
class MariaDbReadOnlyTests {

	@Test
	void connectionToAFormerPrimaryIsGivenUp() throws SQLException {
		try (InstalledServer server = InstalledServer.mariaDb();
				Connection root = new MariaDbDataSource(server.url()).getConnection();
				Statement statement = root.createStatement()) {
			statement.execute("create user app");
			statement.execute("grant all on locks.* to app");
			String url = server.url().replace("user=root", "user=app");
			try (DatabaseClient client = new DatabaseClient(new MariaDbDataSource(url)).connected()) {
				assertThat(client.answers(new Operation.QueryStatus(1)))
					.hasOnlyElementsOfType(Answer.VotingStatus.class);
				statement.execute("set global read_only = on");
				assertThat(client.run(new Operation.QueryStatus(60_000)))
					.isInstanceOfSatisfying(Answer.Unanswered.class, (answer) -> assertThat(answer.reason())
						.startsWith("the database is read-only (The MariaDB server is running with the --read-only"));
				statement.execute("set global read_only = off");
				Await.until("the node is connected", client.node::connected);
				assertThat(client.answers(new Operation.QueryStatus(60_000)))
					.hasOnlyElementsOfType(Answer.VotingStatus.class);
			}
		}
	}

}
