package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The round trip on PostgreSQL for names that an instance expects to be taken. */
class TakenNameTests {

	private static final NodeRules RULES = new NodeRules();

	private static final SessionId HOLDER = new SessionId("holder");

	private static final SessionId ASKER = new SessionId("asker");

	private static final String RELEASE = "update lock_name set session_id = null, lease = null where name = 'a'";

	private final PostgresDatabase database = PostgresDatabase.create();

	private Connection own;

	private Connection other;

	private SqlLeaseTables tables;

	@BeforeEach
	void takeTwoNames() throws SQLException {
		this.own = this.database.dataSource().getConnection();
		this.other = this.database.dataSource().getConnection();
		this.other.setAutoCommit(false);
		Schema.run(this.own, Schema.script(Dialect.POSTGRESQL, "lock_"));
		this.tables = SqlLeaseTables.on(this.own, Dialect.POSTGRESQL, "lock_", RULES, null);
		LeaseStore store = new LeaseStore(this.tables, RULES);
		for (SessionId session : List.of(HOLDER, ASKER)) {
			store.run(List.of(new Operation.Open(session, 3_600_000, session.reveal(), "channel")), 1);
		}
		assertThat(this.tables.acquireOrRelease(acquires(HOLDER, "a", "b"), 1)).isEmpty();
	}

	@AfterEach
	void close() throws SQLException {
		this.other.close();
		this.own.close();
		this.database.close();
	}

	/** Only the read uses {@code pg_locks}, so a lock on that view holds it up. */
	@Test
	void rowIsNotLockedWhileItIsRead() throws Exception {
		PlainSql.execute(this.other, "lock table pg_locks");
		FutureTask<List<StoredState>> states = askUntilBlocked("a");
		assertThat(this.database.query("select name from lock_name where name = 'a' for update skip locked"))
			.containsExactly("a");
		this.other.commit();
		assertThat(owners(states.get())).containsExactly(HOLDER);
	}

	@Test
	void nameThatIsReleasedMeanwhileIsGranted() throws Exception {
		PlainSql.execute(this.other, RELEASE);
		FutureTask<List<StoredState>> states = askUntilBlocked("a");
		this.other.commit();
		assertThat(states.get()).isEmpty();
		assertThat(owners(this.tables.readAll(List.of("a"), ASKER))).containsExactly(ASKER);
	}

	@Test
	void statesOfSeveralNamesShowWhichOneWasGranted() throws Exception {
		PlainSql.execute(this.other, RELEASE);
		FutureTask<List<StoredState>> states = askUntilBlocked("a", "b");
		this.other.commit();
		assertThat(owners(states.get())).containsExactly(ASKER, HOLDER);
	}

	private FutureTask<List<StoredState>> askUntilBlocked(String... names) {
		FutureTask<List<StoredState>> states = new FutureTask<>(
				() -> this.tables.acquireOrRead(acquires(ASKER, names), 1));
		new Thread(states).start();
		Await.until("the statement waits", () -> !this.database
			.query("select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
			.isEmpty());
		return states;
	}

	private static List<Operation> acquires(SessionId session, String... names) {
		long token = Tokens.now() + (session.equals(ASKER) ? 1 : 0);
		return Stream.of(names)
			.<Operation>map((name) -> new Operation.Acquire(session, 1, name, token, 1, false))
			.toList();
	}

	private static List<SessionId> owners(List<StoredState> states) {
		return states.stream().map((state) -> state.name().record().grant().session()).toList();
	}

}
