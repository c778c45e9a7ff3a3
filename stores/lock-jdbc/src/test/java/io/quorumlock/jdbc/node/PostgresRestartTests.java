package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ManagedPostgresUser;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What PostgreSQL notices when its server ends and starts again.
 */
@RealTime
class PostgresRestartTests extends MarkerContract {

	/** The tables of a server that was down for longer may be a copy. */
	private static final Duration LONGEST_RESTART = Duration.ofSeconds(10);

	/** The first store whose user has no special privileges. */
	private static final int RESTRICTED = 1000;

	/**
	 * The server counts as emptied if the first request comes a minute after its start.
	 */
	private static final Situation CRASH = new Situation("the server crashes", (store) -> crash(),
			QuarantineCause.RESTARTED, QuarantineCause.EMPTIED);

	/** The stores that are in a database of their own, which belongs to their user. */
	private static final Map<Integer, DataSource> managed = new HashMap<>();

	private static PostgresServer server;

	@BeforeAll
	static void start() {
		server = PostgresServer.start();
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		if (managed.containsKey(store)) {
			return JdbcLocks.connect(settings, managed.get(store), Managers.WITHOUT_ROLL_CALL);
		}
		if (store < RESTRICTED) {
			return Managers.connect(settings, server, "s" + store);
		}
		PGSimpleDataSource restricted = new PGSimpleDataSource();
		restricted.setUrl(server.url().replace("user=postgres", "user=restricted"));
		return JdbcLocks.connect(settings, restricted,
				Managers.WITHOUT_ROLL_CALL.withTables("restricted.s" + store + "_", true));
	}

	/** Managed services do not let every user see the last checkpoint. */
	@Test
	void serverThatCannotProveAnOrderlyRestartWaitsOnce() throws InterruptedException {
		server.execute("create user restricted; create schema authorization restricted; "
				+ "revoke execute on function pg_control_checkpoint() from public");
		check(RESTRICTED, new Situation("the server is restarted", (store) -> restart(), QuarantineCause.RESTARTED));
		requireQuarantineCountsFromRestart(RESTRICTED + 1, (store) -> restart());
	}

	@Override
	protected List<Situation> situations() {
		return List.of(CRASH, new Situation("a copy of the stopped server is restored", (store) -> restoreCopy(),
				QuarantineCause.RESTARTED));
	}

	@Test
	void serverThatIsRestartedQuicklyHasForgottenNothing() {
		requireNoQuarantineAfterAQuickRestart(new AtomicInteger(100)::getAndIncrement);
	}

	@ParameterizedTest
	@EnumSource
	void userOfAManagedServiceCanTellARestartFromACrash(ManagedPostgresUser user) throws InterruptedException {
		requireNoQuarantineAfterAQuickRestart(() -> newStoreOf(user));
		check(newStoreOf(user), CRASH);
	}

	private static int newStoreOf(ManagedPostgresUser user) {
		int store = -1 - managed.size();
		managed.put(store, user.createDatabase(server));
		return store;
	}

	/** It is tried again if the machine was too slow for a quick restart. */
	private void requireNoQuarantineAfterAQuickRestart(IntSupplier newStore) {
		Scenario.repeatUntil("the server restarts quickly", () -> {
			int store = newStore.getAsInt();
			try (QuorumLockManager holder = connect(store, "holder");
					QuorumLockManager other = connect(store, "other");
					Lease held = holder.acquire(LeaseRequest.of("job"))) {
				restart();
				NodeVote.Vote rival = ask(other, LeaseRequest.of("job"));
				if (rival == NodeVote.Vote.QUARANTINED && wasDownForLong()) {
					return false;
				}
				assertThat(rival).as("a second holder").isEqualTo(NodeVote.Vote.TAKEN);
				assertThat(ask(other, LeaseRequest.of("free"))).as("a new lock").isEqualTo(NodeVote.Vote.GRANTED);
				held.ensureHeld();
				return true;
			}
		});
	}

	@Test
	void lockOfADeadHolderIsFreeAfterItsLease() throws InterruptedException {
		try (QuorumLockManager other = JdbcLocks.connect(shortLeases("other"), server.dataSource(),
				Managers.WITHOUT_ROLL_CALL)) {
			Voters.awaitAll(other);
			long token = Tokens.now();
			try (DatabaseClient holder = new DatabaseClient(server.dataSource()).connected()) {
				SessionId session = new SessionId("session-of-the-dead-holder");
				Await.until("the holder has the lock",
						() -> holder.answers(new Operation.Open(session, SHORT_LEASE.toMillis(), "holder", "replies"),
								new Operation.Acquire(session, 1, "shop/report", token, 1, false)),
						(seen) -> seen.contains(new Answer.Granted()));
			}
			long start = System.nanoTime();
			crash();
			try (Lease next = other.acquire(LeaseRequest.of("report"))) {
				assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(SHORT_LEASE);
				assertThat(next.fencingToken().value()).isGreaterThan(token);
			}
		}
	}

	private static void crash() {
		server.crash();
		server.restart();
	}

	private static void restart() {
		server.stop();
		server.restart();
	}

	private static boolean wasDownForLong() {
		return !server
			.query("select 1 from pg_control_checkpoint() where extract(epoch from "
					+ "pg_postmaster_start_time() - checkpoint_time) > " + LONGEST_RESTART.toSeconds())
			.isEmpty();
	}

	/** Its data is complete and genuine, but older than a restart takes. */
	private static void restoreCopy() {
		server.stop();
		long old = System.nanoTime() + LONGEST_RESTART.toNanos();
		Runnable restore = server.backUp();
		server.restart();
		Await.until("the copy is old", () -> System.nanoTime() - old > 0);
		server.stop();
		restore.run();
		server.restart();
	}

}
