package io.quorumlock.jdbc.node;

import java.sql.SQLException;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A database that is running, but refuses the instance, says why. */
class RefusalTests {

	@Test
	void onPostgres() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			String url = database.url();
			String user = database.name() + "_user";
			String asUser = url.replace("user=postgres", "password=p1anted&user=" + user);
			requireRefusal(asUser, Kind.CREDENTIALS, "role \"" + user + "\" does not exist");
			database.execute("create user " + user + " connection limit 0");
			requireRefusal(asUser, Kind.REFUSED, "too many connections for role");
			database.execute("alter user " + user + " connection limit 5; revoke connect on database " + database.name()
					+ " from public");
			requireRefusal(asUser, Kind.PERMISSION, "permission denied for database");
			requireRefusal(url.replace("?", "&password=p1anted?"), Kind.REFUSED, "does not exist", "URL");
			requireRefusal(url + "&options=-c%20no_such=1", Kind.REFUSED, "unrecognized configuration parameter");
		}
	}

	@Test
	@Installed("mariadbd")
	void onMariaDb() throws SQLException {
		requireRefusals(SharedDatabases.mariaDb());
	}

	@Test
	@Installed("mysqld")
	void onMySql() throws SQLException {
		requireRefusals(SharedDatabases.mySql());
	}

	private static void requireRefusals(String url) throws SQLException {
		String asUser = url.replace("user=root", "user=refused") + "&password=p1anted";
		Databases.execute(url, "create user refused@'127.0.0.1' identified by 'p1anted' account lock");
		requireRefusal(asUser, Kind.CREDENTIALS, "is locked");
		Databases.execute(url, "alter user refused@'127.0.0.1' account unlock");
		requireRefusal(asUser + "2", Kind.CREDENTIALS, "Access denied for user");
		requireRefusal(asUser, Kind.PERMISSION, "to database");
		requireRefusal(url.replace("?", "_other?").replace("createDatabaseIfNotExist=true", "a=b"), Kind.REFUSED,
				"Unknown database", "URL");
		requireRefusal(url + "&sessionVariables=no_such=1", Kind.REFUSED, "Unknown system variable");
	}

	private static void requireRefusal(String url, Kind kind, String... words) throws SQLException {
		NodeProblem problem = Databases.problem(url);
		assertThat(problem.reason()).contains(words).doesNotContain("p1anted");
		assertThat(problem.kind()).isEqualTo(kind);
	}

	/** The trigger stands for any layer that changes what our statements store. */
	@Test
	void tablesThatDoNotKeepWhatIsWrittenAreNotRewritten() {
		try (PostgresDatabase database = PostgresDatabase.create();
				DatabaseClient client = new DatabaseClient(database.dataSource()).connected()) {
			database.execute("create function spoil() returns trigger language plpgsql as "
					+ "$$begin new.written_by = '1'; return new; end$$; create trigger spoil before insert on "
					+ "lock_node for each row execute function spoil()");
			assertThat(client.run(new Operation.QueryStatus(0))).isInstanceOfSatisfying(Answer.Unanswered.class,
					(answer) -> assertThat(answer.reason()).contains("lock.jdbc.url"));
			assertThat(database.query("select id from lock_node")).isEmpty();
			database.execute("drop trigger spoil on lock_node");
			Await.until("the node is connected", client.node::connected);
			assertThat(client.answers(new Operation.QueryStatus(0))).hasOnlyElementsOfType(Answer.VotingStatus.class);
		}
	}

}
