package io.quorumlock.jdbc.node;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How the tables of version 0.4 get the table of logged values. */
class ValueTableTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final long LONG = TestTimeouts.LEASE_TIME.toMillis();

	private final PostgresDatabase database = PostgresDatabase.create();

	private final RecordedLog log = new RecordedLog(ValueTableProblemLogger.class.getName());

	private final PGSimpleDataSource dataSource = (PGSimpleDataSource) this.database.dataSource();

	@BeforeEach
	void createLegacyTables() {
		this.database.execute(Schema.script(Dialect.POSTGRESQL, "lock_").replace(Schema.valuesScript("lock_"), ""));
	}

	@AfterEach
	void close() {
		this.log.close();
		this.database.close();
	}

	@Test
	void upgradeCopiesEarlierValuesIntoTheSchemaOfTheOtherTables() {
		connectAndSave(false).close();
		this.database.execute("create schema first");
		this.dataSource.setCurrentSchema("first,public");
		try (DatabaseClient client = new DatabaseClient(this.dataSource).connected()) {
			assertThat(client.node.losesValuesIn()).isEmpty();
			assertThat(this.database.query("select name from public.lock_text")).contains("job");
		}
	}

	@Test
	void ownerOfTheSchemaIsToldOnceAndNeedsNoRestart() {
		try (DatabaseClient client = connectAndSave(false)) {
			cleanUp(client);
			assertThat(client.node.losesValuesIn()).get().asString().contains(Schema.VALUES_FILE);
			this.database.execute(Schema.valuesScript("lock_"));
			cleanUp(client);
			assertThat(client.node.losesValuesIn()).isEmpty();
			assertThat(this.database.query("select name from lock_text")).contains("job");
			assertToldOnce("run " + Schema.VALUES_FILE);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void userWithThePrivilegesOfTheLegacyVersionKeepsWorking(boolean tableExists) {
		String user = this.database.name() + "_narrow";
		this.database.execute("create user " + user + "; revoke create on schema public from public; "
				+ "grant all on all tables in schema public to " + user + ";\n"
				+ (tableExists ? Schema.valuesScript("lock_") : ""));
		this.dataSource.setUser(user);
		connectAndSave(true).close();
		assertToldOnce(tableExists ? "grant this user" : "run " + Schema.VALUES_FILE);
	}

	@Test
	void upgradeAddsNoTableBesideThoseOfAnotherOwner() {
		useOtherUser();
		connectAndSave(true).close();
		assertThat(this.database.query("select to_regclass('lock_text')")).containsOnlyNulls();
		assertToldOnce("as the owner of lock_name");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void revokedPrivilegesAreReportedOnce(boolean cleanupNoticesFirst) {
		this.database.execute(Schema.valuesScript("lock_"));
		String user = useOtherUser();
		try (DatabaseClient client = connectAndSave(true)) {
			this.database.execute("revoke all on lock_text from " + user);
			if (cleanupNoticesFirst) {
				cleanUp(client);
			}
			Await.until("values can be read", () -> client.run(new Operation.QueryValue("job", "page")),
					BatchResult.Answered.class::isInstance);
			assertToldOnce("grant this user");
			cleanUp(client);
			assertToldOnce("grant this user");
		}
	}

	@Test
	void upgradeAddsNoTableToAPublication() {
		this.database.execute("create publication everything for all tables");
		connectAndSave(true).close();
		assertThat(this.database.query("select to_regclass('lock_text')")).containsOnlyNulls();
		assertToldOnce("first on the subscribers");
	}

	@Test
	void tableOfTheApplicationIsLeftAlone() {
		this.database.execute("create table lock_text (name text)");
		connectAndSave(true).close();
		assertThat(this.database.query("select name from lock_text")).isEmpty();
		assertToldOnce("rename the table lock_text");
		assertToldOnce("stop all instances and choose another");
	}

	private String useOtherUser() {
		String user = this.database.name() + "_other";
		this.database.execute("create user " + user + "; grant all on schema public to " + user
				+ "; grant all on all tables in schema public to " + user);
		this.dataSource.setUser(user);
		return user;
	}

	private void assertToldOnce(String remedy) {
		assertThat(this.log.lines()).filteredOn((line) -> line.contains("loses checkpoints"))
			.singleElement()
			.asString()
			.contains(remedy);
	}

	private static void cleanUp(DatabaseClient client) {
		client.node.ask((connection) -> connection.purge("")).toCompletableFuture().join();
	}

	private DatabaseClient connectAndSave(boolean createTables) {
		DatabaseClient client = new DatabaseClient(this.dataSource, Managers.PATIENT.withTables("lock_", createTables))
			.connected();
		long token = Tokens.now();
		assertThat(client.answers(new Operation.Open(ANN, LONG, "ann", "replies"),
				new Operation.Acquire(ANN, 1, "job", token, 1, false),
				new Operation.SaveValue(ANN, 1, "job", "page", new SavedValue(token, 0, "17"), LONG)))
			.containsExactly(new Answer.Ok(), new Answer.Granted(), new Answer.Ok());
		return client;
	}

}
