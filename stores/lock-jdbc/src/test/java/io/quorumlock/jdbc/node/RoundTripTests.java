package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.PostgresLeaseTables;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.ValueTableCheck;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.assertj.core.api.SoftAssertions;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The round trips for a full batch in each situation of a burst. Their number must not
 * depend on the number of names.
 */
@Tag("gate")
class RoundTripTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final SessionId BOB = new SessionId("bob");

	private static final SessionId EVE = new SessionId("eve");

	private static final SessionId JOE = new SessionId("joe");

	/** Has the characters that mean something in a line or in a regular expression. */
	private static final String ODD = "@runs:$1 (\\E|\r\n'ü😀";

	private final RecordedStatements statements = new RecordedStatements();

	private final SoftAssertions counts = new SoftAssertions();

	private long token;

	private Dialect dialect;

	private LeaseStore store;

	@Test
	void postgres() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			countOn(database.dataSource());
		}
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void mariaDb() throws SQLException {
		countOn(new MariaDbDataSource(SharedDatabases.mariaDb()));
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void mariaDbWithUnusualSettings() throws SQLException {
		countOn(new MariaDbDataSource(
				SharedDatabases.mariaDb() + "&sessionVariables=default_regex_flags='UNGREEDY,EXTENDED',"
						+ "sql_mode='ANSI,TRADITIONAL,NO_BACKSLASH_ESCAPES,SIMULTANEOUS_ASSIGNMENT'"));
	}

	@Test
	@Installed("mysqld")
	@Tag("slow")
	void mySql() throws SQLException {
		countOn(MySqlContractTests.dataSource(SharedDatabases.mySql() + "&useServerPrepStmts=true"));
	}

	@Test
	void h2() throws SQLException {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:round-trips");
		countOn(dataSource);
	}

	private void countOn(DataSource dataSource) throws SQLException {
		try (Connection connection = this.statements.of(dataSource).getConnection();
				Statement statement = connection.createStatement()) {
			this.dialect = Dialect.of(connection);
			Schema.run(connection, Schema.script(this.dialect, "lock_"));
			NodeRules rules = new NodeRules();
			SqlLeaseTables tables = SqlLeaseTables.on(connection, this.dialect, "lock_", rules, null);
			if (tables instanceof PostgresLeaseTables postgres) {
				assertThat(postgres.loggedValues().table().check()).isEqualTo(ValueTableCheck.State.USABLE);
			}
			this.store = new LeaseStore(tables, rules);
			this.store.run(List.of(new Operation.QueryStatus(TestTimeouts.LEASE_TIME.toMillis())), 1);
			for (SessionId session : List.of(ANN, BOB, EVE, JOE)) {
				this.store.run(List.of(new Operation.Open(session, TestTimeouts.LEASE_TIME.toMillis(), session.reveal(),
						session.reveal())), 1);
				if (this.dialect == Dialect.POSTGRESQL) {
					statement.execute(PostgresLeaseTables.listen(session.reveal()));
				}
			}
			this.token = Tokens.now();
			freeNames();
			fewNewNames();
			takenNames();
			mixedLoad();
			jobRun();
			valuesOfManyNames();
			statement.execute("update lock_session set expires_at = 1 where id = 'bob'");
			endedSession();
			statement.execute("delete from lock_node");
			this.store.run(List.of(new Operation.QueryStatus(TestTimeouts.LEASE_TIME.toMillis())), 1);
			expect("a quarantine", acquire(ANN, "a", false), Answer.Quarantined.class, 1, 2, 1);
			this.counts.assertAll();
		}
	}

	private void freeNames() throws SQLException {
		// The three numbers are those of PostgreSQL, of MySQL and MariaDB, and of H2
		expect("fresh names", acquire(ANN, "a", false), Answer.Granted.class, 1, 2, 4);
		expect("releases", release(ANN, "a"), Answer.Ok.class, 1, 1, 2);
		expect("releases without grants", release(ANN, "a"), Answer.Ok.class, 2, 2, 1);
		expect("releases of unknown names", release(ANN, "b"), Answer.Ok.class, 1, 2, 1);
		expect("known names", acquire(ANN, "a", false), Answer.Granted.class, 1, 1, 2);
		expect("a release and the next acquire", both(release(ANN, "a"), acquire(ANN, "a", false)), null, 2, 2, 2);
		expect("an acquire and its release", both(acquire(ANN, "c", false), release(ANN, "c")), null, 2, 3, 4);
		List<Operation> thrice = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			thrice.addAll(both(acquire(ANN, "c", false), release(ANN, "c")));
		}
		expect("the same three times", thrice, null, 4, 4, 2);
		expect("two sessions", both(acquire(ANN, "d", false).subList(0, 200), acquire(BOB, "e", false).subList(0, 200)),
				Answer.Granted.class, 2, 4, 8);
		long held = ++this.token;
		expect("regrants", each("f", (name) -> new Operation.Regrant(ANN, 1, name, held, held)), Answer.Granted.class,
				4, 4, 4);
	}

	private void fewNewNames() throws SQLException {
		List<Operation> acquires = acquire(ANN, "order", false);
		List<Operation> releases = release(ANN, "order");
		expect("a new name", acquires.subList(0, 1), Answer.Granted.class, 1, 1, 4);
		expect("its release and the next new name", List.of(releases.get(0), acquires.get(1)), null, 1, 1, 5);
		expect("a single release", releases.subList(1, 2), Answer.Ok.class, 1, 1, 2);
		expect("sixteen new names", acquires.subList(2, 18), Answer.Granted.class, 1, 1, 4);
	}

	private void takenNames() throws SQLException {
		expect("taken names", acquire(BOB, "a", false), Answer.Taken.class, 2, 3, 1);
		expect("half of them taken",
				both(acquire(BOB, "a", false).subList(0, 200), acquire(BOB, "g", false).subList(0, 200)), null, 3, 3,
				4);
		expect("joining queues", acquire(BOB, "a", true), Answer.Taken.class, 4, 4, 2);
		expect("joining behind others", acquire(EVE, "a", true), Answer.Taken.class, 4, 4, 2);
		expect("joining as the third", acquire(JOE, "a", true), Answer.Taken.class, 4, 4, 2);
		expect("leaving queues", release(JOE, "a"), Answer.Ok.class, 3, 4, 2);
		expect("releases with waiters", release(ANN, "a"), Answer.Ok.class, 5, 5, 3);
		assertThat(expect("queries", each("a", Operation.QueryOwner::new), Answer.Taken.class, 1, 1, 1))
			.allMatch((answer) -> ((Answer.Taken) answer).holder().equals("bob"));
	}

	/**
	 * What an application sends in ten seconds must take as many statements as what it
	 * sends in one. Otherwise, the batches for a slow database grow without end.
	 */
	private void mixedLoad() throws SQLException {
		this.counts.assertThat(statementsOfMixedLoad("n", 10))
			.as("ten seconds of a mixed load")
			.isEqualTo(statementsOfMixedLoad("m", 1));
	}

	private int statementsOfMixedLoad(String prefix, int seconds) throws SQLException {
		List<Operation> batch = new ArrayList<>();
		for (int second = 0; second < seconds; second++) {
			batch.addAll(acquire(ANN, prefix + second + "-", false).subList(0, 10));
			batch.add(new Operation.QueryStatus(TestTimeouts.LEASE_TIME.toMillis()));
			batch.add(new Operation.QueryOwner("a0"));
			batch.add(new Operation.QueryOwner("a1"));
			batch.add(new Operation.Announce("jobs", "second " + second));
			batch.addAll(acquire(ANN, prefix + second + "+", false).subList(0, 10));
		}
		// A run puts the listings last
		batch.addAll(Collections.nCopies(seconds, new Operation.ListHeld("none/", Operation.ListHeld.BEGINNING)));
		this.statements.clear();
		assertThat(this.store.run(batch, 1)).noneMatch(Answer.Missing.class::isInstance);
		return this.statements.executed().size();
	}

	private void jobRun() throws SQLException {
		this.store.run(acquire(ANN, "job", false).subList(0, 50), 1);
		List<Operation> reads = List.of(new Operation.QueryValue("job0", "a"),
				new Operation.ReadValue(ANN, 1, "job0", "A"), new Operation.QueryValue("pauses", "a"),
				new Operation.ReadValue(ANN, 1, "job0", "a.b"), new Operation.QueryValue("job0", ODD),
				new Operation.ReadValue(ANN, 1, "job0", "a-b"));
		expect("the reads of a run", reads, Answer.Saved.class, 1, 1, 1);
		expect("the start of a run", saves("job0", 9, "a", "A", "a-b", ODD), Answer.Ok.class, 1, 1, 2);
		SavedValue history = new SavedValue(this.token, 0, "a run\n".repeat(SavedValue.MAX_RUNS_BYTES / 6));
		expect("long values", Stream.of("b", "c", "d")
			.<Operation>map(
					(key) -> new Operation.SaveValue(ANN, 1, "job0", key, history, TestTimeouts.LEASE_TIME.toMillis()))
			.toList(), Answer.Ok.class, 1, 1, 2);
		expect("the end of a run", saves("job0", 10, "a", "a.b", ODD, "b"), Answer.Ok.class, 1, 1, 2);
		expect("an outdated save", saves("job0", 9, "a"), Answer.Ok.class, 2, 2, 1);
		assertThat(this.store.run(reads, 1)).map((answer) -> ((Answer.Saved) answer).value().value())
			.containsExactly("a10", "A9", "", "a.b10", ODD + 10, "a-b9");
		assertThat(this.store.run(List.of(new Operation.QueryValue("job0", "d")), 1))
			.map((answer) -> ((Answer.Saved) answer).value())
			.containsExactly(history);
		expect("a first refusal", acquire(EVE, "job", false).subList(0, 3), Answer.Taken.class, 2, 3, 1);
		for (int names = 1; names <= 3; names++) {
			expect("a further refusal", acquire(EVE, "job", false).subList(0, names), Answer.Taken.class, 1, 2, 1);
		}
		this.store.run(release(ANN, "job").subList(0, 2), 1);
		expect("a grant after a refusal", acquire(EVE, "job", false).subList(0, 1), Answer.Granted.class, 1, 1, 2);
		assertThat(expect("a grant beside a refusal", acquire(EVE, "job", false).subList(1, 3), null, 1, 2, 2))
			.hasExactlyElementsOfTypes(Answer.Granted.class, Answer.Taken.class);
		expect("a save of a former holder", saves("job0", 11, "a"), Answer.NotOwner.class, 2, 2, 1);
	}

	private void valuesOfManyNames() throws SQLException {
		expect("the saves of ten jobs",
				IntStream.range(10, 20).boxed().flatMap((i) -> saves("job" + i, 0, "0", "1").stream()).toList(),
				Answer.Ok.class, 1, 10, 11);
		assertThat(expect("the queries of an idle instance",
				IntStream.range(0, 350)
					.<Operation>mapToObj((i) -> new Operation.QueryValue("job" + i / 7, "" + i % 7))
					.toList(),
				Answer.Saved.class, 1, 1, 1))
			.filteredOn((answer) -> ((Answer.Saved) answer).value().exists())
			.hasSize(20);
	}

	private List<Operation> saves(String name, int revision, String... keys) {
		return Stream.of(keys)
			.<Operation>map((key) -> new Operation.SaveValue(ANN, 1, name, key,
					new SavedValue(this.token, revision, key + revision), TestTimeouts.LEASE_TIME.toMillis()))
			.toList();
	}

	private void endedSession() throws SQLException {
		expect("acquires of an ended session", acquire(BOB, "h", false), Answer.NoSession.class, 2, 2, 1);
		expect("names of an ended session", acquire(ANN, "a", false), Answer.Granted.class, 4, 4, 3);
		expect("releases of an ended session", release(BOB, "e"), Answer.Ok.class, 3, 3, 2);
	}

	/**
	 * Runs a batch, and compares its statements with the expected number.
	 * @param type the type of all answers, {@code null} if they differ
	 */
	private List<Answer> expect(String situation, List<Operation> batch, Class<? extends Answer> type, int postgres,
			int mySql, int h2) throws SQLException {
		this.statements.clear();
		List<Answer> answers = this.store.run(batch, 1);
		assertThat(answers).as(situation)
			.hasOnlyElementsOfTypes((type != null) ? new Class<?>[] { type }
					: new Class<?>[] { Answer.Granted.class, Answer.Ok.class, Answer.Taken.class });
		this.counts.assertThat(this.statements.executed().size()).as(situation).isEqualTo(switch (this.dialect) {
			case POSTGRESQL -> postgres;
			case MYSQL, MARIADB -> mySql;
			case H2 -> h2;
		});
		return answers;
	}

	private List<Operation> acquire(SessionId session, String prefix, boolean enqueue) {
		long next = ++this.token;
		return each(prefix, (name) -> new Operation.Acquire(session, 1, name, next, 1, enqueue));
	}

	private static List<Operation> release(SessionId session, String prefix) {
		return each(prefix, (name) -> new Operation.Release(session, 1, name));
	}

	private static List<Operation> each(String prefix, Function<String, Operation> operation) {
		return IntStream.range(0, LeaseStore.MAX_NAMES).mapToObj((i) -> operation.apply(prefix + i)).toList();
	}

	/** Interleaves two lists of the same length. */
	private static List<Operation> both(List<Operation> first, List<Operation> second) {
		List<Operation> both = new ArrayList<>();
		for (int i = 0; i < first.size(); i++) {
			both.add(first.get(i));
			both.add(second.get(i));
		}
		return both;
	}

}
