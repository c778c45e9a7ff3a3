package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.StatusChange;
import io.quorumlock.jdbc.store.StoredNodeMetadata;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testing.FallingGuardContract;
import io.quorumlock.testing.LeaseNodeContract;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract and the random sequences on a database.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DatabaseNodeContract extends LeaseNodeContract {

	private final List<String> published = new ArrayList<>();

	private TimedDatabase database;

	private LeaseStore store;

	/** Returns an empty database. It is called once. */
	abstract DataSource dataSource() throws SQLException;

	@BeforeAll
	void connect() throws SQLException {
		this.database = new TimedDatabase(dataSource());
		this.store = this.database.store(new NodeRules(maxClockSkew(), fenceRetention()), (message) -> {
			if (REPLY_CHANNELS.contains(message.channel())) {
				this.published.add(message.channel() + " " + message.text());
			}
		});
	}

	@AfterAll
	void disconnect() throws SQLException {
		if (this.database != null) {
			this.database.close();
		}
	}

	@Test
	@OpenEnded
	void sequencesAreAnsweredAlike() {
		new TableSequences(this.database).play(Integer.getInteger("sequences.percent", percentOfSequences()));
	}

	@Test
	void registrationReadsOneInstanceForEachNodeSet() throws SQLException {
		Connection connection = this.database.connection();
		InstanceRows instances = new InstanceRows(connection, Dialect.of(connection), "lock_");
		RegisteredLockManager self = new RegisteredLockManager("fleet", "ann/0a", Duration.ofMinutes(1));
		PeerNodeSet alone = PeerNodeSet.of("any", "1", 1, Map.of("ab", InstanceRows.NODE));
		try {
			for (String id : List.of(self.id(), "bob/0b", "cy/0c")) {
				instances.register(new RegisteredLockManager("fleet", id, self.lifetime()), alone);
			}
			instances.register(new RegisteredLockManager("fleet", "di/0d", self.lifetime()),
					PeerNodeSet.of("di", "1", 2, Map.of("ab", InstanceRows.NODE, "cd", "redis")));
			assertThat(instances.representatives(self, "ab")).extracting(PeerNodeSet::instance)
				.containsExactly("bob", "di");
			instances.registerElsewhere(new RegisteredLockManager("fleet", "ed/0e", self.lifetime()),
					PeerNodeSet.of("ed", "1", 1, Map.of("cd", "redis")));
			assertThat(instances.representatives(self, "ab")).extracting(PeerNodeSet::instance)
				.containsExactly("bob", "cy", "di", "ed");
			this.database.execute("update lock_instance set expires_at = 1 where instance = 'cy/0c'");
			assertThat(instances.residents("fleet")).containsOnlyKeys("ann/0a", "bob/0b", "di/0d")
				.allSatisfy(
						(id, entry) -> assertThat(entry.remaining()).isPositive().isLessThanOrEqualTo(self.lifetime()));
		}
		finally {
			this.database.execute("delete from lock_instance where namespace = 'fleet'");
		}
	}

	/** All of them take minutes on a server: {@code -Dsequences.percent=100}. */
	int percentOfSequences() {
		return Cases.count(1, 4);
	}

	@Override
	protected void empty() {
		this.database.empty();
	}

	@Override
	protected void restart() {
		this.database.restart();
	}

	@Override
	protected BatchResult submit(List<Operation> operations) {
		return submit(1, operations);
	}

	@Override
	protected BatchResult submit(long number, List<Operation> operations) {
		try {
			return new BatchResult.Answered(this.store.run(operations, number));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected void advance(Duration duration) {
		this.database.advance(duration.plusMillis(1));
	}

	@Override
	protected List<String> heard() {
		List<String> heard = List.copyOf(this.published);
		this.published.clear();
		return heard;
	}

	@Override
	protected Duration fenceRetention() {
		return Duration.ofSeconds(1);
	}

	@Override
	protected Duration maxClockSkew() {
		return Duration.ofMillis(500);
	}

	/** Runs a batch as an instance does that has the roll call switched off. */
	final BatchResult submitSwitchedOff(List<Operation> operations) {
		NodeRules rules = new NodeRules(maxClockSkew(), fenceRetention());
		try {
			return new BatchResult.Answered(
					new LeaseStore(this.database.tables(rules, TimedDatabase.participant("off", false)), rules)
						.run(operations, 1));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Nested
	class FallingGuard extends FallingGuardContract {

		@Override
		protected BatchResult submit(List<Operation> operations) {
			return submit(1, operations);
		}

		@Override
		protected BatchResult submit(long connection, List<Operation> operations) {
			return DatabaseNodeContract.this.submit(connection, operations);
		}

		@Override
		protected void advance(Duration duration) {
			DatabaseNodeContract.this.advance(duration);
		}

		@Override
		protected Duration fenceRetention() {
			return DatabaseNodeContract.this.fenceRetention();
		}

		@Override
		protected Duration maxClockSkew() {
			return DatabaseNodeContract.this.maxClockSkew();
		}

		@Override
		protected void empty() {
			DatabaseNodeContract.this.empty();
		}

		@Override
		protected void restart() {
			DatabaseNodeContract.this.restart();
		}

		@Override
		protected List<String> heard() {
			return DatabaseNodeContract.this.heard();
		}

		/** Version 0.3 raises both rows, and leaves the metadata as it is. */
		@Test
		void guardThatAnOlderVersionHasRaisedIsHeldForItsOwnTime() {
			guard(100);
			advance(Duration.ofSeconds(10));
			DatabaseNodeContract.this.database.execute("update lock_usage set longest_lease = 5000",
					DatabaseNodeContract.this.database.raiseGuardAsOlderVersion(5000));
			assertThat(guard(100)).isEqualTo(5000);
			advance(Duration.ofSeconds(5));
			assertThat(guard(100)).isEqualTo(100);
		}

		@Test
		void guardStaysWhileAnOlderVersionIsRegisteredOrALongSessionLives() throws SQLException {
			NodeRules rules = new NodeRules();
			TimedDatabase database = DatabaseNodeContract.this.database;
			SqlLeaseTables tables = database.tables(rules, TimedDatabase.participant("new", true));
			tables.useInstances();
			LeaseStore store = new LeaseStore(tables, rules);
			List<Operation> tell = List.of(new Operation.QueryStatus(100));
			guard(5000);
			database.register("old/0123456789abcdef0123456789abcdef03", Duration.ofSeconds(15));
			advance(Duration.ofSeconds(10));
			assertThat(guardOf(store.run(tell, 1))).as("beside version 0.3").isEqualTo(5000);
			submit(List.of(new Operation.Open(new SessionId("long-session"), 10_000, "holder", "replies")));
			advance(Duration.ofSeconds(6));
			assertThat(guardOf(store.run(tell, 1))).as("beside a long session").isEqualTo(5000);
			advance(Duration.ofSeconds(4));
			assertThat(guardOf(store.run(tell, 1))).isEqualTo(100);
			assertThat(tables.longestLeaseMillis()).isEqualTo(100);
		}

		/** The fall was decided on rows that another instance has changed since. */
		@Test
		void fallThatHasLostARaceChangesNothing() throws SQLException {
			TimedDatabase database = DatabaseNodeContract.this.database;
			SqlLeaseTables tables = database.tables(new NodeRules(), TimedDatabase.participant("new", true));
			guard(5000);
			advance(Duration.ofSeconds(10));
			StatusChange fall = fall(tables);
			guard(5000);
			assertThat(tables.status().change(fall)).as("after the guard was told again").isFalse();
			fall = fall(tables);
			database.execute(database.raiseGuardAsOlderVersion(6000));
			assertThat(tables.status().change(fall)).as("after an older version has raised it").isFalse();
			assertThat(tables.longestLeaseMillis()).isEqualTo(5000);
			assertThat(tables.status().read().row()).isEqualTo(fall.formerMetadata());
		}

		private StatusChange fall(SqlLeaseTables tables) throws SQLException {
			StoredStatus read = tables.status().read();
			Incarnation former = read.state().incarnation();
			Incarnation next = new Incarnation(former.startedAt(), former.votesFrom(), 100, former.cause());
			return new StatusChange(former, next, read.row(), StoredNodeMetadata.of(next, new NodeMetadata(1, 0, 0)),
					read.state().nowMicros() / 1000);
		}

		private long guard(long millis) {
			return guardOf(((BatchResult.Answered) submit(List.of(new Operation.QueryStatus(millis)))).answers());
		}

		private long guardOf(List<Answer> answers) {
			return ((Answer.VotingStatus) answers.get(0)).guardMillis();
		}

	}

}
