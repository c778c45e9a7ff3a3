package io.quorumlock.jdbc.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.NameColumnCodec;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Ticker;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What heartbeats cost, and how the two connections of a node get back to a database. */
@Tag("gate")
class HeartbeatConnectionTests {

	private static final long GUARD = TestTimeouts.LEASE_TIME.toMillis();

	private final PostgresDatabase database = PostgresDatabase.create();

	private final RecordedStatements statements = new RecordedStatements();

	private final AtomicLong rested = new AtomicLong();

	private final AtomicLong generation = new AtomicLong();

	private final AtomicLong closedChecks = new AtomicLong();

	@AfterEach
	void stop() {
		this.database.close();
	}

	/** It is tried again if the machine was so slow that the connection was replaced. */
	@Test
	void idleHeartbeatTakesTwoStatementsInOneRoundTrip() {
		try (DatabaseClient client = recordedClient()) {
			client.answers(heartbeat(), heartbeat("bob"), heartbeat());
			Scenario.repeatUntil("the database answers a heartbeat within a second", () -> {
				// Nothing is held for long enough any more, as after a pause
				this.database.execute("update lock_session set connection_number = 1 where id = '@notes'");
				this.database
					.execute("update lock_session set connection_number = connection_number - 1000 where id = '@roll'");
				this.database.execute("update lock_session set expires_at = expires_at - 10000 where id = 'e.ann'");
				rest();
				List<Answer> answers = client.answers(heartbeat());
				assertThat(((Answer.RollCallStatus) answers.get(0)).offer()).isEqualTo(Answer.Offer.GOOD_VIEW);
				return this.statements.executed().size() == 1 && this.statements.tests() == 0;
			});
			assertThat(this.statements.executed().get(0).split(";")).extracting((each) -> each.strip().split("\\s")[0])
				.containsExactly("begin", "with", "commit", "select");
			assertThat(this.database.query("select 1 from lock_session where id = '@notes' and connection_number = 1"))
				.as("metadata that was not prolonged")
				.isEmpty();
		}
	}

	@Test
	void pileOfHeartbeatsTakesOneRoundTrip() {
		try (DatabaseClient client = recordedClient()) {
			client.answers(heartbeat());
			this.statements.clear();
			assertThat(client.answers(IntStream.range(0, 100).mapToObj((i) -> heartbeat()).toArray(Operation[]::new)))
				.hasOnlyElementsOfType(Answer.RollCallStatus.class);
			assertThat(this.statements.executed()).filteredOn((each) -> each.startsWith("begin")).hasSizeLessThan(3);
		}
	}

	@Test
	void heartbeatOnAConnectionThatWasCutWhileIdleIsRepeated() {
		try (DatabaseClient client = recordedClient()) {
			client.answers(heartbeat());
			terminate("true");
			rest();
			assertThat(client.answers(heartbeat())).hasOnlyElementsOfType(Answer.RollCallStatus.class);
		}
	}

	@Test
	void heartbeatThatHasFailedLeavesNoTransactionOpen() throws SQLException {
		try (DatabaseClient client = new DatabaseClient(this.database.dataSource(), Managers.PATIENT).connected();
				Connection other = this.database.dataSource().getConnection();
				Statement statement = other.createStatement()) {
			client.answers(heartbeat());
			statement.execute("alter table lock_session add check (id <> 'e.ann' or expires_at < "
					+ this.database.query("select expires_at from lock_session where id = 'e.ann'").get(0) + " + 1)");
			Operation longer = new Operation.Heartbeat(new Operation.QueryStatus(2 * GUARD), "ann",
					Operation.Intent.STAYS, 0, Operation.Report.NONE, 0);
			assertThat(client.answers(longer)).hasOnlyElementsOfType(Answer.Failed.class);
			assertThat(client.answers(heartbeat("bob"))).hasOnlyElementsOfType(Answer.RollCallStatus.class);
		}
	}

	@Test
	void idleInstanceReconnectsAndSendsAHeartbeatWhenItsListenerIsCut() {
		List<String> births = new CopyOnWriteArrayList<>();
		try (DatabaseClient client = new DatabaseClient(this.database.dataSource()).connected()) {
			AtomicLong connections = new AtomicLong();
			client.node.onConnected(connections::incrementAndGet);
			client.on((node) -> node.subscribe(Incarnation.CHANNEL, births::add));
			Await.until("the instance listens", () -> !births.isEmpty());
			client.run();
			births.clear();
			terminate("true");
			Await.until("both connections are back", () -> connections.get() > 1 && !births.isEmpty());
		}
	}

	@Test
	void idleInstanceReconnectsWhenAWrapperReportsThatItsListenerIsClosed() {
		List<String> births = new CopyOnWriteArrayList<>();
		try (DatabaseClient client = recordedClient(wrapper())) {
			AtomicLong connections = new AtomicLong();
			client.node.onConnected(connections::incrementAndGet);
			client.on((node) -> node.subscribe(Incarnation.CHANNEL, births::add));
			Await.until("the instance listens", () -> !births.isEmpty());
			client.run();
			// A wake-up that is still under way causes only one check
			this.closedChecks.set(0);
			Await.until("the silent listener keeps checking", this.closedChecks::get, (seen) -> seen > 3);
			births.clear();
			this.generation.incrementAndGet();
			Await.until("both connections are back", () -> connections.get() > 1 && !births.isEmpty());
		}
	}

	@Test
	void idleHeartbeatIsNotSentOnAConnectionThatAWrapperReportsAsClosed() {
		try (DatabaseClient client = recordedClient(wrapper())) {
			AtomicLong connections = new AtomicLong();
			client.node.onConnected(connections::incrementAndGet);
			client.answers(heartbeat());
			rest();
			this.generation.incrementAndGet();
			assertThat(client.answers(heartbeat())).hasOnlyElementsOfType(Answer.RollCallStatus.class);
			Await.until("the node has reconnected", connections::get, (seen) -> seen > 1);
		}
	}

	/**
	 * Messages do not cross databases, so the listener is as deaf as on a lost server.
	 */
	@Test
	void listenerThatStaysOnTheFormerServerIsReplaced() {
		List<String> births = new CopyOnWriteArrayList<>();
		PGSimpleDataSource address = new PGSimpleDataSource();
		address.setUrl(this.database.url());
		try (PostgresDatabase next = PostgresDatabase.create();
				DatabaseClient client = new DatabaseClient(address).connected()) {
			client.on((node) -> node.subscribe(Incarnation.CHANNEL, births::add));
			Await.until("the instance listens", () -> !births.isEmpty());
			address.setUrl(next.url());
			terminate("query not like '%pg_advisory_lock_shared(hashtextextended(''%'");
			client.run(heartbeat());
			Await.sparinglyUntil("a message from the next server arrives", () -> {
				next.query("select pg_notify('" + NameColumnCodec.channel(Incarnation.CHANNEL) + "', 'next')");
				return births.contains("next");
			});
		}
	}

	@Test
	void nodeOnAnotherDatabaseStopsTheRollCallBeforeItIsConnected() {
		JdbcDataSource h2 = new JdbcDataSource();
		h2.setURL("jdbc:h2:mem:without-roll-call");
		try (DatabaseClient client = new DatabaseClient(h2)) {
			assertThat(client.node.usesRollCall()).isTrue();
			assertThat(client.connected().node.usesRollCall()).isFalse();
			assertThat(client.answers(heartbeat())).hasOnlyElementsOfType(Answer.VotingStatus.class);
		}
	}

	/**
	 * Its connections still work in the next generation, but report that they are closed.
	 */
	private DataSource wrapper() {
		PGSimpleDataSource wrapper = new PGSimpleDataSource() {
			@Override
			public Connection getConnection() throws SQLException {
				return ofThisGeneration(super.getConnection());
			}
		};
		wrapper.setUrl(this.database.url());
		return wrapper;
	}

	private Connection ofThisGeneration(Connection target) {
		long opened = this.generation.get();
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> {
					if (method.getName().equals("isClosed")) {
						this.closedChecks.incrementAndGet();
						return this.generation.get() > opened || target.isClosed();
					}
					try {
						return method.invoke(target, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	private DatabaseClient recordedClient() {
		return recordedClient(this.database.dataSource());
	}

	private DatabaseClient recordedClient(DataSource dataSource) {
		Ticker ticker = new Ticker() {

			@Override
			public long nanos() {
				return HeartbeatConnectionTests.this.rested.get();
			}

			@Override
			public long wallMicros() {
				// Holds at any speed: the wall clock only dates requests, and is never
				// asserted.
				return Ticker.system().wallMicros();
			}

		};
		return new DatabaseClient(this.statements.of(dataSource), Managers.PATIENT, UnaryOperator.identity(), ticker)
			.connected();
	}

	private void rest() {
		this.rested.addAndGet(Duration.ofSeconds(10).toNanos());
		this.statements.clear();
	}

	private void terminate(String condition) {
		String others = " from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid() and ";
		String ended = String.join(", ", this.database.query("select pid" + others + condition));
		this.database.query("select pg_terminate_backend(pid)" + others + "pid in (" + ended + ")");
		Await.until("the connections have ended",
				() -> this.database.query("select pid" + others + "pid in (" + ended + ")"), (seen) -> seen.isEmpty());
	}

	private Operation heartbeat() {
		return heartbeat("ann");
	}

	private Operation heartbeat(String id) {
		return new Operation.Heartbeat(new Operation.QueryStatus(GUARD), id, Operation.Intent.STAYS, 0,
				Operation.Report.NONE, 0);
	}

}
