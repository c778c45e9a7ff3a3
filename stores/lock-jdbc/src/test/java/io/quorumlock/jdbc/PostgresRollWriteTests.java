package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.RollWrite;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Attendance;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Roll;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.RollRecord;
import io.quorumlock.node.RollRecord.State;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The conditions of the statement that stores the roll, which the simulation only
 * imitates. Each test lets something happen between a read and its write.
 */
class PostgresRollWriteTests extends TimedPostgres {

	private SqlLeaseTables tables;

	/** Leaves a current roll of three, which only Cy has taken. */
	@BeforeEach
	void callRoll() throws SQLException {
		database.empty();
		this.tables = database.tables(RULES, TimedDatabase.participant("ann", true));
		beat("ann");
		database.advance(Duration.ofMillis(GUARD));
		for (String id : List.of("ann", "bob", "cy")) {
			beat(id);
		}
		assertThat(read("cy").roll().record()).returns(3, (record) -> record.roll().members())
			.returns(1, RollRecord::takers);
	}

	@Test
	void membersTakeARollAtOnceAndEachCountsOnce() throws SQLException {
		RollWrite ann = taking("ann", 9000);
		RollWrite bob = taking("bob", 1000);
		assertThat(List.of(store(ann), store(bob), store(bob))).containsExactly(true, true, false);
		assertThat(read("cy").roll().record()).returns(3, RollRecord::takers)
			.returns(ann.next().goodUntil(), RollRecord::goodUntil);
	}

	@Test
	void rollIsNotTakenOnceItIsOutdated() throws SQLException {
		RollWrite write = taking("ann", 0);
		database.execute("update lock_session set holder = replace(holder, 'current', 'outdated')");
		requireRefused(write);
	}

	@Test
	void rollIsNotTakenWithAnEntryThatHasExpired() throws SQLException {
		RollWrite write = taking("ann", 0);
		database.advance(Duration.ofMillis(2 * GUARD));
		requireRefused(write);
	}

	@Test
	void rollIsNotTakenAfterALoss() throws SQLException {
		RollWrite write = taking("ann", 0);
		database.execute("update lock_node set id = id");
		requireRefused(write);
	}

	@Test
	void rollIsNotReplacedAfterAMemberHasTakenIt() throws SQLException {
		RollWrite write = replacing("ann");
		beat("bob");
		requireRefused(write);
	}

	@Test
	void outdatedRollIsNotReplacedAfterAnotherInstanceHasEntered() throws SQLException {
		beat("ann");
		beat("bob");
		assertThat(beat("di").offer()).isEqualTo(Answer.Offer.WAIT);
		RollWrite write = replacing("ann");
		beat("ed");
		assertThat(read("ann").roll().record()).isEqualTo(write.former().record());
		requireRefused(write);
		assertThat(store(replacing("ann"))).isTrue();
	}

	@Test
	void writeThatHasWaitedForTheRowSeesWhatWasCommitted() throws Exception {
		RollWrite ann = taking("ann", 0);
		assertThat(
				whileCommitting("update lock_session set reply_channel = '2 0 9' where id = '@roll'", () -> store(ann)))
			.isTrue();
		assertThat(read("ann").roll().record().takers()).isEqualTo(3);
		RollWrite bob = replacing("bob");
		assertThat(whileCommitting("update lock_session set reply_channel = '3 0 10' where id = '@roll'",
				() -> store(bob)))
			.isFalse();
	}

	@Test
	void countWaitsForARenewalThatIsBeingCommitted() throws Exception {
		database.advance(Duration.ofMillis(2 * GUARD));
		Attendance present = whileCommitting("update lock_session set expires_at = 2 * expires_at where id = 'e.bob'",
				() -> this.tables.status().attendance(this.tables.read(null, null).incarnation()));
		assertThat(present.entries()).isOne();
	}

	/** Commits a change only when an action is waiting for its rows. */
	private static <T> T whileCommitting(String change, Callable<T> action) throws Exception {
		try (Connection other = server.dataSource().getConnection(); Statement statement = other.createStatement()) {
			other.setAutoCommit(false);
			statement.execute(change);
			FutureTask<T> task = new FutureTask<>(action);
			new Thread(task).start();
			Await.until("the action waits", () -> task.isDone() || !server
				.query("select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
				.isEmpty());
			other.commit();
			return task.get();
		}
	}

	private void requireRefused(RollWrite write) throws SQLException {
		String rows = "select s::text from lock_session s order by id";
		List<String> before = new ArrayList<>(server.query(rows));
		assertThat(store(write)).isFalse();
		assertThat(server.query(rows)).isEqualTo(before);
	}

	private RollWrite taking(String id, long longerMillis) throws SQLException {
		StoredStatus read = read(id);
		RollRecord record = read.roll().record();
		return write(id, read, new RollRecord(record.incarnation(), record.calledAt(), record.roll(), record.state(),
				record.takers() + 1, record.goodUntil() + longerMillis, record.recountAt()));
	}

	private RollWrite replacing(String id) throws SQLException {
		StoredStatus read = read(id);
		RollRecord record = read.roll().record();
		return write(id, read, new RollRecord(record.incarnation(), record.calledAt(),
				new Roll(record.roll().name() + 1, 4), State.CURRENT, 1, 0, record.recountAt()));
	}

	private static RollWrite write(String id, StoredStatus read, RollRecord next) {
		RollEntry entry = read.entry();
		return new RollWrite(id, read.roll(), next, entry,
				new RollEntry(entry.incarnation(), entry.enteredAt(), next.roll().name(), entry.expiresAt()), false,
				List.of());
	}

	private boolean store(RollWrite write) throws SQLException {
		return this.tables.status().change(write);
	}

	private StoredStatus read(String id) throws SQLException {
		return this.tables.status().beat(operation(id));
	}

	private Answer.Called beat(String id) throws SQLException {
		return (Answer.Called) new LeaseStore(this.tables, RULES).run(List.of(operation(id)), 1).get(0);
	}

	private static Operation.Beat operation(String id) {
		return new Operation.Beat(new Operation.QueryStatus(GUARD), id, Operation.Intent.STAYS, 0,
				Operation.Report.NONE, 0);
	}

}
