package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.Nemesis;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The statement for many names, on PostgreSQL, in CI on each server that is installed,
 * and on the empty database of {@code -Durl}. {@code -Dminutes} says how long batches
 * overlap.
 */
class MergedStatementTests {

	private static final NodeRules RULES = new NodeRules();

	private static final String UNUSUAL = "&useAffectedRows=true&useServerPrepStmts=true";

	private static final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private static final List<String> urls = new ArrayList<>();

	private static final AtomicInteger prefixes = new AtomicInteger();

	@BeforeAll
	static void start() {
		PostgresDatabase postgres = open(PostgresDatabase.create());
		urls.add(postgres.url());
		Programs.find("pgbouncer").ifPresent((found) -> urls.add(open(InstalledServer.pgBouncer(postgres)).url()));
		Programs.find("mariadbd")
			.map((found) -> SharedDatabases.mariaDb())
			.ifPresent((url) -> Collections.addAll(urls, url,
					url + UNUSUAL + "&sessionVariables=sql_mode=SIMULTANEOUS_ASSIGNMENT",
					url.replace("jdbc:mariadb", "jdbc:mysql")));
		Programs.find("mysqld")
			.map((found) -> SharedDatabases.mySql())
			.ifPresent((url) -> Collections.addAll(urls, url, url + UNUSUAL));
		Optional.ofNullable(System.getProperty("url")).ifPresent(urls::add);
	}

	@AfterAll
	static void stop() throws Exception {
		while (!opened.isEmpty()) {
			opened.pop().close();
		}
	}

	private static <T extends AutoCloseable> T open(T resource) {
		opened.push(resource);
		return resource;
	}

	static List<String> urls() {
		return urls;
	}

	@ParameterizedTest
	@MethodSource("urls")
	void randomBatchesAreAnsweredAsTheRulesDo(String url) throws SQLException {
		SqlRunner runner = tables(url, create(url)).runner;
		LeaseStore merged = storeOn(runner);
		String h2 = "jdbc:h2:mem:rules";
		LeaseStore ruled = new LeaseStore(tables(h2, create(h2)), RULES);
		List<SessionId> sessions = List.of(new SessionId("ann"), new SessionId("bob"), new SessionId("never"));
		for (SessionId session : sessions.subList(0, 2)) {
			begin(merged, session);
			begin(ruled, session);
		}
		SplittableRandom random = new SplittableRandom(37);
		long first = Tokens.now();
		Set<String> kinds = new HashSet<>();
		for (int i = 0; i < 150; i++) {
			// A new store takes all names for new ones, although they may have rows
			merged = (i % 3 == 0) ? storeOn(runner) : merged;
			long token = first + 2L * i;
			List<Operation> batch = Stream.generate(() -> any(random, sessions.get(random.nextInt(9) / 4), token))
				.limit(1 + random.nextInt(8))
				.toList();
			long connection = (i < 100) ? 1 : 1 + random.nextInt(2);
			List<Answer> expected = new ArrayList<>();
			for (Operation operation : batch) {
				expected.addAll(ruled.run(List.of(operation), connection));
			}
			assertThat(withoutTimes(merged.run(batch, connection))).as("batch %d: %s", i, batch)
				.isEqualTo(withoutTimes(expected));
			expected.forEach((answer) -> kinds.add(answer.getClass().getSimpleName()));
		}
		assertThat(kinds).contains("Granted", "Taken", "Stale", "Ahead", "NoSession", "Free");
	}

	private static LeaseStore storeOn(SqlRunner runner) throws SQLException {
		return new LeaseStore(SqlLeaseTables.on(runner.connection, runner.dialect, runner.prefix, RULES, null), RULES);
	}

	private static Operation any(SplittableRandom random, SessionId session, long token) {
		String name = List.of("a", "A", "ä😀", "a ", "b'\\?{,", "x".repeat(800)).get(random.nextInt(6));
		int kind = random.nextInt(20);
		if (kind < 7) {
			return new Operation.Acquire(session, random.nextInt(2), name,
					token + ((kind == 0) ? 1L << 40 : random.nextInt(30)), 1 + random.nextInt(20), false);
		}
		return (kind < 18) ? new Operation.Release(session, random.nextInt(2), name) : new Operation.QueryOwner(name);
	}

	private static String withoutTimes(List<Answer> answers) {
		return answers.toString().replaceAll("(Millis|Micros)=\\d+", "");
	}

	@ParameterizedTest
	@MethodSource("urls")
	void nameThatSomebodyWaitsForIsLeftToTheRules(String url) throws SQLException {
		SqlLeaseTables tables = tables(url, create(url));
		LeaseStore store = new LeaseStore(tables, RULES);
		SessionId ann = new SessionId("ann");
		begin(store, ann);
		long token = Tokens.now();
		assertThat(tables.acquireOrRelease(List.of(new Operation.Acquire(ann, 1, "a", token, 1, true),
				new Operation.Acquire(ann, 1, "b", token, 1, true)), 1))
			.isEmpty();
		store.run(List.of(new Operation.Acquire(ann, 2, "a", token + 1, 1, true)), 1);
		assertThat(tables.acquireOrRelease(List.of(new Operation.Release(ann, 1, "a"),
				new Operation.Release(ann, 1, "b"), new Operation.Acquire(ann, 1, "c", token, 1, true)), 1))
			.containsExactly(new Operation.Release(ann, 1, "a"));
	}

	@ParameterizedTest
	@MethodSource("urls")
	void newNamesDoNotHideOneThatIsRefused(String url) throws SQLException {
		String prefix = create(url);
		LeaseStore others = new LeaseStore(tables(url, prefix), RULES);
		SessionId ann = new SessionId("ann");
		SessionId bob = new SessionId("bob");
		begin(others, ann);
		begin(others, bob);
		long token = Tokens.now();
		others.run(List.of(new Operation.Acquire(bob, 1, "taken", token, 1, false),
				new Operation.Acquire(bob, 1, "stale", token + 5, 1, false), new Operation.Release(bob, 1, "stale")),
				1);
		SqlLeaseTables tables = tables(url, prefix);

		for (Operation refused : List.of(new Operation.Acquire(ann, 1, "taken", token + 1, 1, false),
				new Operation.Acquire(ann, 1, "stale", token + 1, 1, false),
				new Operation.Acquire(ann, 1, "too far ahead", token + (1L << 40), 1, false))) {
			Operation fresh = new Operation.Acquire(ann, 1, "new beside " + refused.name(), token, 1, false);
			assertThat(tables.acquireOrRelease(List.of(fresh, refused), 1)).containsExactly(refused);
		}
	}

	@ParameterizedTest
	@MethodSource("urls")
	void waiterThatAsksAgainDoesNotDisturbTheRelease(String url) throws SQLException {
		SqlLeaseTables tables = tables(url, create(url));
		LeaseStore store = new LeaseStore(tables, RULES);
		SessionId ann = new SessionId("ann");
		begin(store, ann);
		long token = Tokens.now();
		Operation waiter = new Operation.Acquire(ann, 2, "a", token + 1, 1, true);
		store.run(List.of(new Operation.Acquire(ann, 1, "a", token, 1, true), waiter), 1);
		StoredState before = tables.read("a", ann);
		Await.until("the clock has moved", () -> Tokens.now(), (seen) -> seen > before.nowMicros() + 2000);
		assertThat(store.run(List.of(waiter), 1)).singleElement().isInstanceOf(Answer.Taken.class);
		assertThat(tables.read("a", ann).name()).isEqualTo(before.name());
	}

	@ParameterizedTest
	@CsvSource({ "nothing happens, 4", "it keeps no more, 2", "it loses them, 1" })
	@Installed("mariadbd")
	void mariaDbKeepsTheStatementsOfALoneCallerIfItCan(String event, int callsByName) throws SQLException {
		String url = SharedDatabases.mariaDb() + "&useResetConnection=true";
		SqlLeaseTables tables = tables(url, create(url));
		SessionId ann = new SessionId("ann");
		begin(new LeaseStore(tables, RULES), ann);
		Operation a = new Operation.Acquire(ann, 1, "a", Tokens.now(), 1, true);
		Operation b = new Operation.Acquire(ann, 1, "b", Tokens.now(), 1, true);
		Operation c = new Operation.Acquire(ann, 1, "c", Tokens.now(), 1, true);
		assertThat(tables.acquireOrRelease(List.of(a), 1)).isEmpty();
		try (Statement statement = tables.runner.connection.createStatement()) {
			switch (event) {
				case "it keeps no more" -> statement.execute("set global max_prepared_stmt_count = 0");
				case "it loses them" -> tables.runner.connection.unwrap(org.mariadb.jdbc.Connection.class).reset();
				default -> statement.execute("do 0");
			}
			assertThat(tables.acquireOrRelease(List.of(b), 1)).isEmpty();
			assertThat(tables.acquireOrRelease(List.of(new Operation.Release(ann, 1, "a"), c), 1)).isEmpty();
			assertThat(tables.acquireOrRelease(List.of(new Operation.Release(ann, 1, "b")), 1)).isEmpty();
			ResultSet status = statement.executeQuery("show session status like 'Com_execute_sql'");
			assertThat(status.next()).isTrue();
			assertThat(status.getInt("Value")).isEqualTo(callsByName);
		}
		finally {
			try (Statement statement = tables.runner.connection.createStatement()) {
				statement.execute("set global max_prepared_stmt_count = default");
			}
		}
	}

	/** Nothing is repeated here, so a deadlock would end the test with its exception. */
	@ParameterizedTest
	@MethodSource("urls")
	@RealTime
	@OpenEnded
	void overlappingBatchesNeitherDeadlockNorGrantTwice(String url) throws Exception {
		String prefix = create(url);
		Nemesis nemesis = new Nemesis(Duration.ofSeconds(1));
		Set<String> held = ConcurrentHashMap.newKeySet();
		LongAdder grants = new LongAdder();
		List<Callable<Void>> instances = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			LeaseStore store = new LeaseStore(tables(url, prefix), RULES);
			SessionId session = new SessionId("instance" + i);
			begin(store, session);
			Nemesis.Dice dice = nemesis.dice();
			instances.add(() -> {
				grants.add(compete(store, session, dice, held));
				return null;
			});
		}
		nemesis.strike(instances);
		System.out.println(grants + " grants in overlapping batches with " + nemesis);
		assertThat(grants.sum()).isPositive();
	}

	private static long compete(LeaseStore store, SessionId session, Nemesis.Dice dice, Set<String> held)
			throws Exception {
		List<String> names = IntStream.range(0, 60).mapToObj((i) -> "name" + i).toList();
		Set<String> own = new HashSet<>();
		long grants = 0;
		int batches = 0;
		do {
			List<Operation> batch = new ArrayList<>();
			// Two names have a statement of their own
			for (String name : (batches++ % 2 == 0) ? dice.shuffled(names).subList(0, 40)
					: dice.shuffled(names.subList(0, 2))) {
				batch.add((own.remove(name) && held.remove(name)) ? new Operation.Release(session, 1, name)
						: new Operation.Acquire(session, 1, name, Tokens.now(), 1, false));
			}
			List<Answer> answers = store.run(batch, 1);
			for (int i = 0; i < batch.size(); i++) {
				if (answers.get(i) instanceof Answer.Granted) {
					assertThat(held.add(batch.get(i).name())).as("nobody else holds it").isTrue();
					own.add(batch.get(i).name());
					grants++;
				}
			}
		}
		while (dice.await(0, 1));
		return grants;
	}

	/**
	 * The statement that changes many rows by their versions, while another instance
	 * changes some of them.
	 */
	@ParameterizedTest
	@MethodSource("urlsAndH2")
	void changeOfManyRowsSkipsThoseThatHaveChangedOrNeedAnAskerThatIsGone(String url) throws SQLException {
		SqlLeaseTables tables = tables(url, create(url));
		LeaseStore store = new LeaseStore(tables, RULES);
		SessionId ann = new SessionId("ann");
		begin(store, ann);
		List<String> names = List.of("a", "b", "c");
		tables.addAll(names);
		tables.addAll(names);
		List<StoredState> read = tables.readAll(names, ann);
		NameRecord next = new NameRecord(7, null, Long.MAX_VALUE, List.of(), 0, Map.of());
		List<NameChange> changes = IntStream.range(0, 3)
			.mapToObj((i) -> new NameChange(names.get(i), read.get(i).name(), next, null, i == 1))
			.toList();
		long token = Tokens.now();
		store.run(List.of(new Operation.Acquire(ann, 1, "a", token, 1, false)), 2);
		assertThat(tables.changeAll(changes, new LeaseTables.Asker(ann, 1))).isSubsetOf(changes.get(2));
		List<StoredState> after = tables.readAll(names, ann);
		assertThat(after).extracting((state) -> state.name().record().highestToken()).containsExactly(token, 0L, 7L);
		assertThat(changes.get(2).hasLedTo(after.get(2).name())).isTrue();
	}

	static Stream<String> urlsAndH2() {
		return Stream.concat(urls.stream(), Stream.of("jdbc:h2:mem:many", "jdbc:h2:mem:many-oracle;MODE=Oracle"));
	}

	private static String create(String url) throws SQLException {
		String prefix = "m" + prefixes.incrementAndGet() + "_";
		Connection connection = open(
				DriverManager.getConnection(url.contains("postgresql") ? url + "&prepareThreshold=0" : url));
		Schema.run(connection, Schema.script(Dialect.of(connection), prefix));
		// Behind a pooler, new tables would wait for a lease time
		new LeaseStore(new SqlLeaseTables(connection, Dialect.of(connection), prefix), RULES)
			.run(List.of(new Operation.QueryStatus(1000)), 1);
		return prefix;
	}

	private static SqlLeaseTables tables(String url, String prefix) throws SQLException {
		Connection connection = open(DriverManager.getConnection(url));
		return SqlLeaseTables.on(connection, Dialect.of(connection), prefix, RULES, null);
	}

	private static void begin(LeaseStore store, SessionId session) throws SQLException {
		store.run(List.of(new Operation.Open(session, 3_600_000, session.reveal(), "channel")), 1);
	}

}
