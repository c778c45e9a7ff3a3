package io.quorumlock.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.quorumlock.QuarantineCause;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Seal;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How PostgreSQL stores the seal, the entries and the notes, on a clock that stands
 * still.
 */
class PostgresSealTests {

	private static final long GUARD = 30_000;

	private static final NodeRules RULES = new NodeRules();

	private static final SessionId SESSION = new SessionId(SessionId.ON_ROLL + "session");

	private static PostgresDatabase server;

	private static TimedDatabase database;

	private SqlLeaseTables tables;

	private long beats;

	@BeforeAll
	static void start() throws SQLException {
		server = PostgresDatabase.create();
		database = new TimedDatabase(server.dataSource());
	}

	@AfterAll
	static void stop() throws SQLException {
		if (database != null) {
			database.close();
			server.close();
		}
	}

	/** Leaves a node in quarantine that has not been sealed yet. */
	@BeforeEach
	void restart() throws SQLException {
		database.empty();
		database.execute("delete from lock_instance where namespace <> ''",
				"update lock_usage set longest_lease = " + GUARD);
		this.tables = connect("ann", true);
		run(this.tables, new Operation.QueryStatus(GUARD));
	}

	@ParameterizedTest
	@CsvSource({ "VERSION_0_2, SEALED", "VERSION_0_2, LIFTED", "VERSION_0_3, SEALED", "VERSION_0_3, LIFTED" })
	void releasedVersionTakesTheSealForALoss(ReleasedStatements version, Seal seal) throws SQLException {
		assertThat(version.beginsIncarnation(database.connection(), database.nowMicros(), GUARD)).isFalse();
		seal(seal);
		assertThat(ReleasedStatements.findIncarnation(database.connection())).isFalse();
		database.advance(Duration.ofSeconds(3));
		assertThat(version.beginsIncarnation(database.connection(), database.nowMicros(), GUARD)).isTrue();
		Answer.Roll roll = beat(this.tables, "ann");
		assertThat(roll.status().remainingMillis()).isEqualTo(GUARD);
		assertThat(roll.unsealedMillis()).isEqualTo(StatusRules.UNSEALED_MILLIS);
		assertThat(incarnation().seal()).isEqualTo(Seal.NONE);
	}

	@Test
	void releasedVersionThatHasReadTheRowBeforeTheSealDoesNotRemoveIt() throws SQLException {
		Incarnation read = incarnation();
		seal(Seal.SEALED);
		assertThat(ReleasedStatements.doubleGuard(database.connection(), read.startedAt(), read.votesFrom(), GUARD))
			.isFalse();
		assertThat(incarnation().votesFrom()).isEqualTo(read.votesFrom());
	}

	/** Only the row of the node is copied, so no other mark gives the copy away. */
	@ParameterizedTest
	@EnumSource(names = { "SEALED", "LIFTED" })
	void copyIsNoticedUnderASeal(Seal seal) throws SQLException {
		seal(seal);
		run(this.tables, new Operation.Open(SESSION, GUARD, "ann", "replies"));
		long token = incarnation().votesFrom() + 5;
		database.execute("update lock_node set id = id");
		database.advance(Duration.ofMillis(1));
		assertThat(run(this.tables, new Operation.Acquire(SESSION, 1, "n", token, 1, false)))
			.isInstanceOf(Answer.Quarantined.class);
		assertThat(incarnation().cause()).isEqualTo(QuarantineCause.RESTORED);
	}

	@Test
	void mergedStatementGrantsAfterALiftOnlyToConnectionsThatTakePart() throws SQLException {
		seal(Seal.SEALED);
		run(this.tables, new Operation.Open(SESSION, GUARD, "ann", "replies"));
		List<Operation> acquire = List
			.of(new Operation.Acquire(SESSION, 1, "n", incarnation().votesFrom() + 5, 1, false));
		assertThat(this.tables.acquireOrRelease(acquire, 1)).as("left in quarantine").isEqualTo(acquire);
		seal(Seal.LIFTED);
		assertThat(connect("off", false).acquireOrRelease(acquire, 1)).isEqualTo(acquire);
		assertThat(this.tables.acquireOrRelease(acquire, 1)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "SEALED, true", "LIFTED, true", "LIFTED, false" })
	void cleanupRaisesTheFloorAndKeepsTheSeal(Seal seal, boolean takesPart) throws SQLException {
		seal(seal);
		long token = incarnation().votesFrom() + 1;
		database.execute("insert into lock_name (name, fence, fence_kept_until, queue_kept_until, kept_until, version) "
				+ "values ('unused', " + token + ", 0, 0, 0, 1)");
		connect("bob", takesPart).unusedRows().purgeNames("");
		assertThat(incarnation()).returns(seal, Incarnation::seal).returns(token, Incarnation::votesFrom);
	}

	@Test
	void cleanupRemovesExpiredEntriesAndKeepsOneRowOfNotes() throws SQLException {
		beat(this.tables, "gone");
		database.advance(Duration.ofDays(2));
		database.restart();
		beat(this.tables, "ann");
		this.tables.unusedRows().purgeSessions();
		assertThat(server.query("select id from lock_session")).containsExactlyInAnyOrder("", "@notes", "@entry:ann");
	}

	/** Its renewal may be under way, and must then get a new stamp. */
	@Test
	void beatRemovesAnEntryBeforeItLeavesItOut() throws SQLException {
		beat(this.tables, "late");
		database.advance(Duration.ofMillis(GUARD));
		assertThat(beat(this.tables, "ann").entries()).hasSize(1);
		assertThat(server.query("select id from lock_session")).doesNotContain("@entry:late");
	}

	@Test
	void rowsHaveTheirRecordedFormat() throws SQLException {
		beat(this.tables, "ann");
		long now = database.nowMicros();
		assertThat(server.query("select concat_ws('|', id, holder, reply_channel, incarnation, connection_number, "
				+ "expires_at) from lock_session where id <> ''"))
			.containsExactlyInAnyOrder(
					"@notes|1 30000 0|0|%d|%d|%d".formatted(now, now / 1000 + 31_000, Long.MAX_VALUE),
					"@entry:ann|text|1 %d ann|%d|1|%d".formatted(now, now, now / 1000 + GUARD));
		String bits = "select written_by::text::int8 # xmin::text::int8 from lock_node where id = 1";
		assertThat(server.query(bits)).containsExactly("1073741824");
		seal(Seal.LIFTED);
		assertThat(server.query(bits)).containsExactly("2147483648");
	}

	@Test
	void registeredInstanceDelaysTheSealUntilItsFirstBeat() throws SQLException {
		database.register("ann", Duration.ofMinutes(3));
		database.register("bob", Duration.ofMinutes(3));
		assertThat(beat(this.tables, "a").unsealedMillis()).isZero();
		assertThat(incarnation().seal()).isEqualTo(Seal.NONE);
		beat(connect("bob", true), "b");
		assertThat(incarnation().seal()).isEqualTo(Seal.SEALED);
	}

	@Test
	void afterASealOnlyTheRegistrationOfAnOlderVersionDelaysTheNextOne() throws SQLException {
		seal(Seal.SEALED);
		beat(this.tables, "ann");
		database.register("killed", Duration.ofMinutes(3));
		database.register("old/0123456789abcdef0123456789abcdef03", Duration.ofSeconds(5));
		database.advance(Duration.ofSeconds(1));
		database.restart();
		beat(this.tables, "ann");
		assertThat(incarnation().seal()).isEqualTo(Seal.NONE);
		database.advance(Duration.ofSeconds(5));
		beat(this.tables, "ann");
		assertThat(incarnation().seal()).isEqualTo(Seal.SEALED);
	}

	private void seal(Seal seal) throws SQLException {
		long incarnation = beat(this.tables, "ann").status().incarnation();
		if (seal == Seal.LIFTED) {
			run(this.tables, new Operation.Lift(incarnation));
		}
		assertThat(incarnation().seal()).isEqualTo(seal);
	}

	private Incarnation incarnation() throws SQLException {
		return this.tables.read(null, null).incarnation();
	}

	private Answer.Roll beat(SqlLeaseTables connection, String id) throws SQLException {
		return (Answer.Roll) run(connection,
				new Operation.Beat(new Operation.QueryStatus(GUARD), id, ++this.beats, GUARD, "text", 0));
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
