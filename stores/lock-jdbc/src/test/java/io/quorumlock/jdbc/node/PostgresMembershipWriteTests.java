package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.MembershipWrite;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Answer;
import io.quorumlock.node.MemberCount;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.MembershipViewRecord.State;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The conditions of the statement that stores the view, which the simulation only
 * imitates. Each test lets something happen between a read and its write.
 */
class PostgresMembershipWriteTests extends TimedPostgres {

	private SqlLeaseTables tables;

	/** Leaves a current view of three, which only Cy has taken. */
	@BeforeEach
	void sendHeartbeat() throws SQLException {
		database.empty();
		this.tables = database.tables(RULES, TimedDatabase.participant("ann", true));
		heartbeat("ann");
		database.advance(Duration.ofMillis(GUARD));
		for (String id : List.of("ann", "bob", "cy")) {
			heartbeat(id);
		}
		assertThat(read("cy").view().record()).returns(3, (record) -> record.view().members())
			.returns(1, MembershipViewRecord::takers);
	}

	@Test
	void membersTakeAViewAtOnceAndEachCountsOnce() throws SQLException {
		MembershipWrite ann = taking("ann", 9000);
		MembershipWrite bob = taking("bob", 1000);
		assertThat(List.of(store(ann), store(bob), store(bob))).containsExactly(true, true, false);
		assertThat(read("cy").view().record()).returns(3, MembershipViewRecord::takers)
			.returns(ann.next().goodUntil(), MembershipViewRecord::goodUntil);
	}

	@Test
	void viewIsNotTakenOnceItIsOutdated() throws SQLException {
		MembershipWrite write = taking("ann", 0);
		database.execute("update lock_session set holder = replace(holder, 'current', 'outdated')");
		requireRefused(write);
	}

	@Test
	void viewIsNotTakenWithAnEntryThatHasExpired() throws SQLException {
		MembershipWrite write = taking("ann", 0);
		database.advance(Duration.ofMillis(2 * GUARD));
		requireRefused(write);
	}

	@Test
	void viewIsNotTakenAfterALoss() throws SQLException {
		MembershipWrite write = taking("ann", 0);
		database.execute("update lock_node set id = id");
		requireRefused(write);
	}

	@Test
	void viewIsNotReplacedAfterAMemberHasTakenIt() throws SQLException {
		MembershipWrite write = replacing("ann");
		heartbeat("bob");
		requireRefused(write);
	}

	@Test
	void outdatedViewIsNotReplacedAfterAnotherInstanceHasEntered() throws SQLException {
		heartbeat("ann");
		heartbeat("bob");
		assertThat(heartbeat("di").offer()).isEqualTo(Answer.Offer.WAIT);
		MembershipWrite write = replacing("ann");
		heartbeat("ed");
		assertThat(read("ann").view().record()).isEqualTo(write.former().record());
		requireRefused(write);
		assertThat(store(replacing("ann"))).isTrue();
	}

	@Test
	void writeThatHasWaitedForTheRowSeesWhatWasCommitted() throws Exception {
		MembershipWrite ann = taking("ann", 0);
		assertThat(
				whileCommitting("update lock_session set reply_channel = '2 0 9' where id = '@roll'", () -> store(ann)))
			.isTrue();
		assertThat(read("ann").view().record().takers()).isEqualTo(3);
		MembershipWrite bob = replacing("bob");
		assertThat(whileCommitting("update lock_session set reply_channel = '3 0 10' where id = '@roll'",
				() -> store(bob)))
			.isFalse();
	}

	@Test
	void countWaitsForARenewalThatIsBeingCommitted() throws Exception {
		database.advance(Duration.ofMillis(2 * GUARD));
		MemberCount present = whileCommitting("update lock_session set expires_at = 2 * expires_at where id = 'e.bob'",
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

	private void requireRefused(MembershipWrite write) throws SQLException {
		String rows = "select s::text from lock_session s order by id";
		List<String> before = new ArrayList<>(server.query(rows));
		assertThat(store(write)).isFalse();
		assertThat(server.query(rows)).isEqualTo(before);
	}

	private MembershipWrite taking(String id, long longerMillis) throws SQLException {
		StoredStatus read = read(id);
		MembershipViewRecord record = read.view().record();
		return write(id, read, new MembershipViewRecord(record.incarnation(), record.calledAt(), record.view(),
				record.state(), record.takers() + 1, record.goodUntil() + longerMillis, record.recountAt()));
	}

	private MembershipWrite replacing(String id) throws SQLException {
		StoredStatus read = read(id);
		MembershipViewRecord record = read.view().record();
		return write(id, read, new MembershipViewRecord(record.incarnation(), record.calledAt(),
				new MembershipView(record.view().name() + 1, 4), State.CURRENT, 1, 0, record.recountAt()));
	}

	private static MembershipWrite write(String id, StoredStatus read, MembershipViewRecord next) {
		MembershipEntry entry = read.entry();
		return new MembershipWrite(id, read.view(), next, entry,
				new MembershipEntry(entry.incarnation(), entry.enteredAt(), next.view().name(), entry.expiresAt()),
				false, List.of());
	}

	private boolean store(MembershipWrite write) throws SQLException {
		return this.tables.status().change(write);
	}

	private StoredStatus read(String id) throws SQLException {
		return this.tables.status().heartbeat(operation(id));
	}

	private Answer.RollCallStatus heartbeat(String id) throws SQLException {
		return (Answer.RollCallStatus) new LeaseStore(this.tables, RULES).run(List.of(operation(id)), 1).get(0);
	}

	private static Operation.Heartbeat operation(String id) {
		return new Operation.Heartbeat(new Operation.QueryStatus(GUARD), id, Operation.Intent.STAYS, 0,
				Operation.Report.NONE, 0);
	}

}
