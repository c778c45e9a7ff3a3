package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.HeldName;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.WorkerNode.Question;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** The cleanup and the listing, on tables that have more than one page. */
@Tag("gate")
class CleanupTests {

	private static final SessionId SESSION = new SessionId("session-of-a-holder");

	private static final Duration LONG = Duration.ofHours(1);

	private final RecordedStatements statements = new RecordedStatements();

	private String url = "";

	@Test
	void postgres() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			checkOn(database.url());
		}
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void mariaDb() throws SQLException {
		checkOn(SharedDatabases.mariaDb());
	}

	@Test
	@Installed("mysqld")
	@Tag("slow")
	void mySql() throws SQLException {
		checkOn(SharedDatabases.mySql());
	}

	@Test
	void h2() throws SQLException {
		checkOn("jdbc:h2:mem:cleanup");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Oracle", "MySQL", "PostgreSQL", "MSSQLServer" })
	@Tag("slow")
	void h2InAnotherMode(String mode) throws SQLException {
		checkOn("jdbc:h2:mem:cleanup-" + mode + ";MODE=" + mode);
	}

	@Test
	void bookmarkIsNotAddedToATableWithoutItsKey() {
		try (PostgresDatabase database = PostgresDatabase.create();
				DatabaseClient client = new DatabaseClient(database.dataSource()).connected()) {
			database.execute("alter table lock_session drop constraint lock_session_pkey");
			assertThatException().isThrownBy(() -> claim(client));
			assertThat(database.query("select id from lock_session")).doesNotContain("@cleanup");
		}
	}

	private void checkOn(String database) throws SQLException {
		this.url = database;
		try (DatabaseClient client = new DatabaseClient(this.statements.of(Databases.dataSource(database)))
			.connected()) {
			client.answers(new Operation.QueryStatus(0),
					new Operation.Open(SESSION, TestTimeouts.LEASE_TIME.toMillis(), "holder", "replies"));
			lockedRowsAreSkipped(client);
			expiredSessionsGoAPageAtATime(client);
			oneInstanceAtATimeHasTheBookmark(client);
			newInstanceGoesOnFromTheBookmark(client);
			listingLooksAtAPartOfTheNamesAtATime(client);
		}
	}

	private void lockedRowsAreSkipped(DatabaseClient client) throws SQLException {
		addExpiredSessions(3);
		addNames("old", 3, 0);
		try (Connection colleague = Databases.dataSource(this.url).getConnection();
				Statement statement = colleague.createStatement()) {
			colleague.setAutoCommit(false);
			statement.execute("select * from lock_session where id = 'gone1' for update");
			statement.execute("select * from lock_name where name = 'old100001' for update");
			ask(client, (connection) -> connection.purge(""));
			colleague.rollback();
		}
		assertThat(query("select id from lock_session where expires_at = 1")).containsExactly("gone1");
		assertThat(query("select name from lock_name where kept_until = 0")).containsExactly("old100001");
		ask(client, (connection) -> connection.purge(""));
	}

	private void expiredSessionsGoAPageAtATime(DatabaseClient client) throws SQLException {
		addExpiredSessions(510);
		this.statements.clear();
		ask(client, (connection) -> connection.purge(""));
		assertThat(this.statements.executed()).hasSizeLessThan(20);
		assertThat(query("select id from lock_session where expires_at = 1")).hasSize(10);
	}

	private void oneInstanceAtATimeHasTheBookmark(DatabaseClient client) throws SQLException {
		assertThat(claim(client)).contains("");
		assertThat(claim(client)).isEmpty();
		leaveBookmark(client, "a".repeat(249) + "😀 and more");
		assertThat(claim(client)).contains("a".repeat(249));
		leaveBookmark(client, "");
		assertThat(claim(client)).contains("");
	}

	private void newInstanceGoesOnFromTheBookmark(DatabaseClient former) throws SQLException {
		addNames("a", 600, Long.MAX_VALUE);
		addNames("b", 1, 0);
		addNames("c", 600, Long.MAX_VALUE);
		addNames("d", 600, 0);
		leaveBookmark(former, "c100050");
		try (DatabaseClient next = new DatabaseClient(Databases.dataSource(this.url)).connected()) {
			next.beginCleanup();
			Await.sparinglyUntil("the pass has ended",
					() -> query("select holder from lock_session where id = '@cleanup'").get(0).strip().equals("1"));
		}
		assertThat(query("select name from lock_name where kept_until = 0")).containsExactly("b100000");
	}

	private void listingLooksAtAPartOfTheNamesAtATime(DatabaseClient client) throws SQLException {
		addNames("shop/m", 10_000, Long.MAX_VALUE);
		// The first page of the listing ends among these
		List<String> held = IntStream.range(8790, 8810).mapToObj((i) -> "shop/m" + (100_000 + i) + "x").toList();
		long token = Tokens.now();
		assertThat(client.answers(held.stream()
			.map((name) -> new Operation.Acquire(SESSION, 1, name, token, 1, false))
			.toArray(Operation[]::new))).containsOnly(new Answer.Granted());
		Answer.Held first = list(client, Operation.ListHeld.BEGINNING);
		assertThat(first.names()).isNotEmpty().hasSizeLessThan(held.size());
		Answer.Held second = list(client, first.next());
		assertThat(second.next()).isEqualTo(Operation.ListHeld.BEGINNING);
		List<HeldName> found = new ArrayList<>(first.names());
		found.addAll(second.names());
		assertThat(found).map(HeldName::name).containsExactlyInAnyOrderElementsOf(held);
	}

	private static Answer.Held list(DatabaseClient client, String cursor) {
		return (Answer.Held) client.answers(new Operation.ListHeld("shop/", cursor)).get(0);
	}

	private static Optional<String> claim(DatabaseClient client) {
		return ask(client, (connection) -> connection.claimBookmark(LONG));
	}

	/** Leaves a bookmark whose claim has ended. */
	private static void leaveBookmark(DatabaseClient client, String next) {
		ask(client, (connection) -> {
			connection.moveBookmark(next, LONG.negated());
			return next;
		});
	}

	private static <T> T ask(DatabaseClient client, Question<T> question) {
		return client.node.ask(question).toCompletableFuture().join();
	}

	private void addExpiredSessions(int count) throws SQLException {
		insert("lock_session (id, holder, expires_at, reply_channel, incarnation, connection_number)",
				IntStream.range(0, count).mapToObj((i) -> "('gone" + i + "', 'a', 1, 'a', 1, 1)").toList());
	}

	/** Adds names with a saved value, which are unused from the given time on. */
	private void addNames(String prefix, int count, long keptUntil) throws SQLException {
		insert("lock_name (name, fence, fence_kept_until, queue_kept_until, texts, kept_until, version)",
				IntStream.range(100_000, 100_000 + count)
					.mapToObj((i) -> "('%s%d', 1, 0, 0, 'key 1 1 %3$d text', %3$d, 1)".formatted(prefix, i, keptUntil))
					.toList());
	}

	private void insert(String table, List<String> rows) throws SQLException {
		Databases.execute(this.url, "insert into " + table + " values " + String.join(", ", rows));
	}

	private List<String> query(String sql) {
		try {
			return Databases.query(this.url, sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
