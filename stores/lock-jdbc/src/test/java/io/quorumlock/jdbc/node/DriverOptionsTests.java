package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceTables;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.SessionOverrides;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Options of the drivers that change what a statement does or returns. */
class DriverOptionsTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final long LONG = TestTimeouts.LEASE_TIME.toMillis();

	private static final int NAMES = 5;

	@Test
	void automaticSavepoints() throws Exception {
		onPostgres("autosave=always&cleanupSavepoints=true");
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "autosave=always", "autosave=conservative&cleanupSavepoints=true",
			"preferQueryMode=simple", "preferQueryMode=extendedForPrepared", "preferQueryMode=extendedCacheEverything",
			"reWriteBatchedInserts=true", "stringtype=unspecified", "prepareThreshold=0", "prepareThreshold=1",
			"prepareThreshold=-1", "binaryTransfer=false", "defaultRowFetchSize=1", "disableColumnSanitiser=true",
			"readOnly=true&readOnlyMode=ignore", "options=-c%20default_transaction_isolation=serializable",
			"options=-c%20standard_conforming_strings=off", "options=-c%20transform_null_equals=on" })
	void onPostgres(String options) throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			requireAllWorks(database.url() + "&" + options);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "DATABASE_TO_UPPER=FALSE", "DATABASE_TO_LOWER=TRUE" })
	void onH2(String options) throws Exception {
		requireAllWorks("jdbc:h2:mem:options" + options.length() + ";DB_CLOSE_DELAY=-1;" + options);
	}

	static List<String> ofBothDrivers() {
		return List.of("useAffectedRows=true", "rewriteBatchedStatements=true&allowMultiQueries=true",
				"useServerPrepStmts=true&cachePrepStmts=true", "tinyInt1isBit=false", "defaultFetchSize=1",
				"jdbcCompliantTruncation=false", "sessionVariables=sql_mode='ANSI'",
				"sessionVariables=sql_mode='NO_BACKSLASH_ESCAPES'", "sessionVariables=sql_mode='TRADITIONAL'",
				"sessionVariables=sql_safe_updates=1", "sessionVariables=sql_select_limit=1",
				"sessionVariables=autocommit=0", "sessionVariables=time_zone='-09:00'",
				"sessionVariables=completion_type=1");
	}

	@Tag("slow")
	@Installed("mysqld")
	@ParameterizedTest
	@MethodSource("ofBothDrivers")
	@ValueSource(strings = { "maxRows=1", "autoReconnect=true", "useCursorFetch=true&defaultFetchSize=1",
			"useOldAliasMetadataBehavior=true", "useColumnNamesInFindColumn=true", "padCharsWithSpace=true",
			"useLocalSessionState=true&useLocalTransactionState=true", "connectionCollation=utf8mb4_unicode_ci",
			"databaseTerm=SCHEMA" })
	void onMySql(String options) throws Exception {
		requireAllWorks(SharedDatabases.mySql() + "&" + options);
	}

	@Tag("slow")
	@Installed("mariadbd")
	@ParameterizedTest
	@MethodSource("ofBothDrivers")
	@ValueSource(strings = { "useBulkStmts=true", "autocommit=false", "transactionIsolation=SERIALIZABLE",
			"useCatalogTerm=SCHEMA", "transactionReplay=true", "sessionVariables=sql_mode='ORACLE'",
			"sessionVariables=sql_mode='EMPTY_STRING_IS_NULL'", "sessionVariables=sql_mode='SIMULTANEOUS_ASSIGNMENT'" })
	void onMariaDb(String options) throws Exception {
		requireAllWorks(SharedDatabases.mariaDb() + "&" + options);
	}

	@Test
	@Installed("mariadbd")
	void failoverModeOfMariaDb() throws Exception {
		requireAllWorks(SharedDatabases.mariaDb().replace("mariadb:", "mariadb:sequential:"));
	}

	@Test
	@Installed("mysqld")
	void characterSetThatLosesCharactersIsNamed() throws SQLException {
		try (RecordedLog log = new RecordedLog(JdbcConnection.class.getName())) {
			new DatabaseClient(Databases.dataSource(SharedDatabases.mySql())).connected().close();
			new DatabaseClient(Databases.dataSource(SharedDatabases.mySql() + "&characterEncoding=latin1")).connected()
				.close();
			assertThat(log.lines()).singleElement().asString().contains("WARN", "latin1", "characterEncoding");
		}
	}

	@Test
	@Installed("mysqld")
	void sweepThatALostCharacterSendsBackSeveralPagesFails() throws SQLException {
		String url = SharedDatabases.mySql();
		Fence fence = new Fence("lock_");
		try (Connection connection = Databases.dataSource(url).getConnection()) {
			fence.createTable(connection);
		}
		// The driver sends the second letter as '?', which comes before the first
		for (String letter : List.of("a", "東")) {
			Databases.execute(url, "insert into lock_fence (name, token) with recursive n(i) as (select 100 union all "
					+ "select i + 1 from n where i < 249) select concat('" + letter + "', x.i, y.i), 1 from n x, n y");
		}
		FenceSweep sweep = new FenceSweep(fence, null);
		try (Connection connection = Databases.dataSource(url + "&characterEncoding=latin1").getConnection()) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> {
				for (int page = 0; page < 20; page++) {
					sweep.step(connection);
				}
			}).withMessageContaining("character set");
		}
	}

	@Test
	void borrowedConnectionGetsItsOptionBack() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create();
				Connection connection = Databases.dataSource(database.url() + "&autosave=always").getConnection()) {
			SessionOverrides.override(connection, Dialect.POSTGRESQL).close();
			assertThat(connection.unwrap(PGConnection.class).getAutosave()).isEqualTo(AutoSave.ALWAYS);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "transaction", "always" })
	void readOnlyConnectionIsRefused(String mode) throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			NodeProblem problem = Databases.problem(database.url() + "&readOnly=true&readOnlyMode=" + mode);
			assertThat(problem.kind()).isEqualTo(NodeProblem.Kind.REPLICA);
			assertThat(problem.reason()).contains("readOnly");
		}
	}

	private static void requireAllWorks(String url) throws Exception {
		DataSource dataSource = Databases.dataSource(url);
		requireBatchesWork(dataSource);
		try (QuorumLockManager ann = Managers.connect(dataSource);
				QuorumLockManager bob = Managers.connect(dataSource)) {
			Lease held = ann.acquire(LeaseRequest.of("city", "東京"));
			assertThat(bob.tryAcquire(LeaseRequest.of("city", "東京"))).isEmpty();
			CompletionStage<Lease> waiting = bob.acquireAsync(LeaseRequest.of("city", "東京"));
			bob.acquire(LeaseRequest.of("city", "大阪")).close();
			held.checkpoint("page").save("it's\\\n€ 😀", TestTimeouts.LEASE_TIME);
			held.close();
			try (Lease next = waiting.toCompletableFuture().join()) {
				assertThat(next.checkpoint("page").read()).map(Checkpoint.Saved::text).hasValue("it's\\\n€ 😀");
			}
		}
		requireFenceWorks(dataSource);
	}

	private static void requireBatchesWork(DataSource dataSource) throws SQLException {
		try (DatabaseClient client = new DatabaseClient(dataSource)) {
			client.node.start().toCompletableFuture().join();
			assertThat(client.node.problem()).isEmpty();
			assertThat(client.answers(new Operation.QueryStatus(LONG), new Operation.Open(ANN, LONG, "ann", "replies"),
					new Operation.Renew(ANN, LONG)))
				.noneMatch(Answer.Failed.class::isInstance);
			long token = Tokens.now();
			assertThat(forAll(client, (i) -> new Operation.Acquire(ANN, i + 1, "shop/" + i, token, 1, false)))
				.containsOnly(new Answer.Granted());
			assertThat(forAll(client, (i) -> new Operation.QueryOwner("shop/" + i)))
				.hasOnlyElementsOfType(Answer.Taken.class);
			Answer listed = client.answers(new Operation.ListHeld("shop", Operation.ListHeld.BEGINNING)).get(0);
			assertThat(((Answer.Held) listed).names()).hasSize(NAMES);
			assertThat(forAll(client, (i) -> new Operation.Release(ANN, i + 1, "shop/" + i)))
				.containsOnly(new Answer.Ok());
			assertThat(client.answers(new Operation.Close(ANN))).containsOnly(new Answer.Ok());
		}
	}

	private static List<Answer> forAll(DatabaseClient client, IntFunction<Operation> operation) {
		return client.answers(IntStream.range(0, NAMES).mapToObj(operation).toArray(Operation[]::new));
	}

	/** The token of a transaction stays if its work is rolled back. */
	private static void requireFenceWorks(DataSource dataSource) throws SQLException {
		try (Connection connection = dataSource.getConnection(); Statement work = connection.createStatement()) {
			Fence fence = new Fence("lock_");
			String schema = fence.schemaOfTable(connection);
			FenceTables tables = new FenceTables(fence, () -> schema);
			connection.setAutoCommit(false);
			for (long token = 2; token < 5; token++) {
				assertThat(tables.open(connection, true, () -> 0).enter(Fence.State.NEW, "job", token, List.of()))
					.isEqualTo(Fence.Outcome.ENTERED);
				work.execute("select 1");
				Fence.rollBackTheRest(connection);
				assertThat(tables.open(connection, true, () -> 0).enter(Fence.State.NEW, "job", token - 1, List.of()))
					.isEqualTo(Fence.Outcome.REFUSED);
				Fence.rollBack(connection);
			}
		}
	}

}
