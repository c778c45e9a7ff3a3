package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import io.quorumlock.QuarantineCause;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.StoredState;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import io.quorumlock.node.set.RegisteredLockManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How PostgreSQL stores the flag, the entries and the metadata, on a clock that stands
 * still.
 */
class PostgresProtocolFlagTests extends TimedPostgres {

	private static final SessionId SESSION = new SessionId(SessionId.IN_ROLL_CALL + "session");

	private SqlLeaseTables tables;

	/** Leaves a node in quarantine that has not been flagged yet. */
	@BeforeEach
	void restart() throws SQLException {
		database.empty();
		database.execute("delete from lock_instance where namespace <> ''",
				"update lock_usage set longest_lease = " + GUARD);
		this.tables = connect("ann", true);
		run(this.tables, new Operation.QueryStatus(GUARD));
	}

	@ParameterizedTest
	@CsvSource({ "VERSION_0_2, SET", "VERSION_0_2, ENDED_EARLY", "VERSION_0_3, SET", "VERSION_0_3, ENDED_EARLY",
			"VERSION_0_4, SET", "VERSION_0_4, ENDED_EARLY" })
	void releasedVersionTakesTheFlagForALoss(ReleasedStatements version, ProtocolFlag protocolFlag)
			throws SQLException {
		assertThat(version.beginsIncarnation(database.connection(), database.nowMicros(), GUARD)).isFalse();
		flag(protocolFlag);
		assertThat(ReleasedStatements.findIncarnation(database.connection())).isFalse();
		database.advance(Duration.ofSeconds(3));
		assertThat(version.beginsIncarnation(database.connection(), database.nowMicros(), GUARD)).isTrue();
		Answer.RollCallStatus view = heartbeat(this.tables, "ann");
		assertThat(view.status().remainingMillis()).isEqualTo(GUARD);
		assertThat(view.unflaggedMillis()).isEqualTo(StatusRules.UNFLAGGED_MILLIS);
		assertThat(incarnation().protocolFlag()).isEqualTo(ProtocolFlag.NONE);
	}

	/** The longer stall outlasts the quarantine. */
	@ParameterizedTest
	@ValueSource(longs = { 4000, GUARD + 4000 })
	void quarantineAfterABrokenFlagCountsFromTheCommit(long stallMillis) throws SQLException {
		flag(ProtocolFlag.SET);
		database.advance(Duration.ofSeconds(1));
		SqlLeaseTables off = connect("off", false);
		StoredState read = off.read(null, null);
		database.advance(Duration.ofMillis(stallMillis));
		new LeaseStore(off, RULES).requireIncarnation(read);
		assertThat(heartbeat(this.tables, "ann").status().remainingMillis()).isEqualTo(GUARD);
	}

	@Test
	void releasedVersionThatHasReadTheRowBeforeTheFlagDoesNotRemoveIt() throws SQLException {
		Incarnation read = incarnation();
		flag(ProtocolFlag.SET);
		assertThat(ReleasedStatements.doubleGuard(database.connection(), read.startedAt(), read.votesFrom(), GUARD))
			.isFalse();
		assertThat(incarnation().votesFrom()).isEqualTo(read.votesFrom());
	}

	/** Only the row of the node is copied, so no other marker gives the copy away. */
	@ParameterizedTest
	@EnumSource(names = { "SET", "ENDED_EARLY" })
	void copyIsNoticedUnderAFlag(ProtocolFlag protocolFlag) throws SQLException {
		flag(protocolFlag);
		run(this.tables, new Operation.Open(SESSION, GUARD, "ann", "replies"));
		long token = incarnation().votesFrom() + 5;
		database.execute("update lock_node set id = id");
		database.advance(Duration.ofMillis(1));
		assertThat(run(this.tables, new Operation.Acquire(SESSION, 1, "n", token, 1, false)))
			.isInstanceOf(Answer.Quarantined.class);
		assertThat(incarnation().cause()).isEqualTo(QuarantineCause.RESTORED);
	}

	@Test
	void mergedStatementGrantsAfterAnEarlyEndOnlyToConnectionsThatTakePart() throws SQLException {
		flag(ProtocolFlag.SET);
		run(this.tables, new Operation.Open(SESSION, GUARD, "ann", "replies"));
		List<Operation> acquire = List
			.of(new Operation.Acquire(SESSION, 1, "n", incarnation().votesFrom() + 5, 1, false));
		assertThat(this.tables.acquireOrRelease(acquire, 1)).as("left in quarantine").isEqualTo(acquire);
		flag(ProtocolFlag.ENDED_EARLY);
		assertThat(connect("off", false).acquireOrRelease(acquire, 1)).isEqualTo(acquire);
		assertThat(this.tables.acquireOrRelease(acquire, 1)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "SET, true", "ENDED_EARLY, true", "ENDED_EARLY, false" })
	void cleanupRaisesTheFloorAndKeepsTheFlag(ProtocolFlag protocolFlag, boolean takesPart) throws SQLException {
		flag(protocolFlag);
		long token = incarnation().votesFrom() + 1;
		database.execute("insert into lock_name (name, fence, fence_kept_until, queue_kept_until, kept_until, version) "
				+ "values ('unused', " + token + ", 0, 0, 0, 1)");
		connect("bob", takesPart).unusedRows().purgeNames("");
		assertThat(incarnation()).returns(protocolFlag, Incarnation::protocolFlag)
			.returns(token, Incarnation::votesFrom);
	}

	@Test
	void cleanupRemovesExpiredEntriesAndKeepsOneRowOfMetadata() throws SQLException {
		heartbeat(this.tables, "gone");
		database.advance(Duration.ofDays(2));
		database.restart();
		heartbeat(this.tables, "ann");
		this.tables.unusedRows().purgeSessions();
		assertThat(server.query("select id from lock_session")).containsExactlyInAnyOrder("", "@notes", "@roll",
				"e.ann");
	}

	/** Its renewal may be under way, and must then get a new stamp. */
	@Test
	void heartbeatRemovesAnEntryBeforeItLeavesItOut() throws SQLException {
		heartbeat(this.tables, "late");
		database.advance(Duration.ofMillis(MembershipRules.heldMillis(GUARD)));
		assertThat(heartbeat(this.tables, "ann").view().members()).isOne();
		assertThat(server.query("select id from lock_session")).doesNotContain("e.late");
	}

	@Test
	void rowsHaveTheirRecordedFormat() throws SQLException {
		long now = database.nowMicros();
		database.advance(Duration.ofMillis(GUARD));
		long name = heartbeat(this.tables, "ann").view().name();
		long millis = name / 1000;
		assertThat(server.query("select concat_ws('|', id, holder, reply_channel, incarnation, connection_number, "
				+ "expires_at) from lock_session where id <> ''"))
			.containsExactlyInAnyOrder("@notes|1 30000 0|0|%d|%d|%d".formatted(now, millis + 31_000, Long.MAX_VALUE),
					"@roll|1 current %d 1 %d|1 %d 1|%d|0|%d".formatted(name, millis, millis + 30_100, now,
							Long.MAX_VALUE),
					"e.ann|1 %d|ann|%d|%d|%d".formatted(name, now, name, millis + 30_100));
		String bits = "select written_by::text::int8 # xmin::text::int8 from lock_node where id = 1";
		assertThat(server.query(bits)).containsExactly("268435456");
		restart();
		flag(ProtocolFlag.ENDED_EARLY);
		assertThat(server.query(bits)).containsExactly("536870912");
	}

	@Test
	void registeredInstanceDelaysTheFlagUntilItsFirstHeartbeat() throws SQLException {
		database.register("ann", Duration.ofMinutes(3));
		database.register("bob", Duration.ofMinutes(3));
		assertThat(heartbeat(this.tables, "a").unflaggedMillis()).isZero();
		assertThat(incarnation().protocolFlag()).isEqualTo(ProtocolFlag.NONE);
		heartbeat(connect("bob", true), "b");
		assertThat(incarnation().protocolFlag()).isEqualTo(ProtocolFlag.SET);
	}

	@ParameterizedTest
	@ValueSource(strings = { RegisteredLockManager.SUFFIX_OF_0_3, RegisteredLockManager.SUFFIX_OF_0_4 })
	void afterAFlagOnlyTheRegistrationOfAnOlderVersionDelaysTheNextOne(String version) throws SQLException {
		flag(ProtocolFlag.SET);
		heartbeat(this.tables, "ann");
		database.register("killed", Duration.ofMinutes(3));
		database.register("old/0123456789abcdef0123456789abcdef" + version, Duration.ofSeconds(5));
		database.advance(Duration.ofSeconds(1));
		database.restart();
		heartbeat(this.tables, "ann");
		assertThat(incarnation().protocolFlag()).isEqualTo(ProtocolFlag.NONE);
		database.advance(Duration.ofSeconds(5));
		heartbeat(this.tables, "ann");
		assertThat(incarnation().protocolFlag()).isEqualTo(ProtocolFlag.SET);
	}

	@ParameterizedTest
	@EnumSource(names = { "LEGACY_SET", "LEGACY_ENDED_EARLY" })
	void flagOfVersion04StaysInPlaceForADay(ProtocolFlag protocolFlag) throws SQLException {
		Incarnation before = incarnation();
		ReleasedStatements.flagAsVersion04(database.connection(), protocolFlag.hasEndedEarly());
		assertThat(heartbeat(this.tables, "ann").status().voting()).isEqualTo(protocolFlag.hasEndedEarly());
		run(this.tables, new Operation.Open(SESSION, GUARD, "ann", "replies"));
		assertThat(this.tables
			.acquireOrRelease(List.of(new Operation.Acquire(SESSION, 1, "n", before.votesFrom() + 5, 1, false)), 1))
			.hasSize(protocolFlag.hasEndedEarly() ? 0 : 1);
		run(this.tables, new Operation.QueryStatus(2 * GUARD));
		assertThat(incarnation().protocolFlag()).isEqualTo(protocolFlag);
		assertThat(ReleasedStatements.VERSION_0_4.beginsIncarnation(database.connection(), 0, GUARD)).isFalse();
		database.advance(Duration.ofDays(1));
		heartbeat(this.tables, "ann");
		assertThat(incarnation())
			.returns(protocolFlag.hasEndedEarly() ? ProtocolFlag.ENDED_EARLY : ProtocolFlag.SET,
					Incarnation::protocolFlag)
			.returns(before.startedAt(), Incarnation::startedAt);
	}

	@ParameterizedTest
	@CsvSource({ "here, WAIT", "left, VIEW" })
	void entryOfVersion04DelaysTheFirstViewUntilItsListHasRunOut(String presence, Answer.Offer offer)
			throws SQLException {
		ReleasedStatements.flagAsVersion04(database.connection(), true);
		database.execute("insert into lock_session (id, holder, reply_channel, incarnation, connection_number, "
				+ "expires_at) select '@entry:old', '1 30000 30000 7 0 " + presence + " my instance', '1 5 old', "
				+ "started_at, 1, started_at / 1000 + 60000 from lock_node where id = 1");
		assertThat(ReleasedStatements.hasStrangersToVersion04(database.connection())).isFalse();
		heartbeat(this.tables, "ann");
		assertThat(ReleasedStatements.hasStrangersToVersion04(database.connection())).isTrue();
		database.advance(MembershipRules.VIEW_TIME.minusMillis(1));
		assertThat(heartbeat(this.tables, "ann").offer()).isEqualTo(offer);
		database.advance(Duration.ofMillis(1));
		assertThat(heartbeat(this.tables, "ann").offer()).isEqualTo(Answer.Offer.VIEW);
	}

	/**
	 * An instance that is outside the roll call may be registered in the locked table.
	 */
	@Test
	void flagWaitsWhileTheInstancesAreLocked() throws SQLException {
		this.tables.limitWaits(true);
		try (Connection operator = server.dataSource().getConnection();
				Statement statement = operator.createStatement()) {
			operator.setAutoCommit(false);
			statement.execute("lock table lock_instance");
			heartbeat(this.tables, "ann");
			heartbeat(this.tables, "ann");
			assertThat(incarnation().protocolFlag()).isEqualTo(ProtocolFlag.NONE);
			operator.rollback();
		}
		finally {
			this.tables.limitWaits(false);
		}
		flag(ProtocolFlag.SET);
	}

	/** An instance without a restart guard opens such a session. */
	@Test
	void sessionOutsideRollCallIsNoticedUnderAGoodView() throws SQLException {
		database.advance(Duration.ofMillis(GUARD));
		heartbeat(this.tables, "ann");
		assertThat(heartbeat(this.tables, "bob").offer()).isEqualTo(Answer.Offer.GOOD_VIEW);
		run(this.tables, new Operation.Open(new SessionId("unguarded"), GUARD, "cy", "replies"));
		assertThat(heartbeat(this.tables, "bob").offer()).isEqualTo(Answer.Offer.VIEW);
	}

	private void flag(ProtocolFlag protocolFlag) throws SQLException {
		Operation.Report report = new Operation.Report(new MembershipView(1, 1),
				heartbeat(this.tables, "ann").enteredAt());
		if (protocolFlag == ProtocolFlag.ENDED_EARLY) {
			database.advance(MembershipRules.SHORT_TIME);
			run(this.tables, new Operation.Heartbeat(new Operation.QueryStatus(GUARD), "ann", Operation.Intent.STAYS, 0,
					report, 0));
		}
		assertThat(incarnation().protocolFlag()).isEqualTo(protocolFlag);
	}

	private Incarnation incarnation() throws SQLException {
		return this.tables.read(null, null).incarnation();
	}

	private Answer.RollCallStatus heartbeat(SqlLeaseTables connection, String id) throws SQLException {
		return (Answer.RollCallStatus) run(connection, new Operation.Heartbeat(new Operation.QueryStatus(GUARD), id,
				Operation.Intent.STAYS, 0, Operation.Report.NONE, 0));
	}

	private static SqlLeaseTables connect(String member, boolean takesPart) throws SQLException {
		SqlLeaseTables tables = database.tables(RULES, TimedDatabase.participant(member, takesPart));
		tables.useInstances();
		return tables;
	}

	private static Answer run(SqlLeaseTables connection, Operation operation) throws SQLException {
		return new LeaseStore(connection, RULES).run(List.of(operation), 1).get(0);
	}

}
