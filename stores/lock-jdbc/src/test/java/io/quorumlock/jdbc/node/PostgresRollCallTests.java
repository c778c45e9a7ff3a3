package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.ManagedPostgresUser;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The roll call of real instances on PostgreSQL. The restart guard is an hour, so any
 * grant after a loss proves an early end. A scenario starts anew if the machine was so
 * slow that the views have run out.
 */
@RealTime
class PostgresRollCallTests {

	/** Leaves enough time for an early end, which is due after two seconds. */
	private static final Duration EARLY_END = Duration.ofSeconds(4);

	/** After this time, a view may have run out. */
	private static final Duration VIEW = Duration.ofSeconds(20);

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private static final AtomicInteger stores = new AtomicInteger();

	private static PostgresServer server;

	private static MovingAddress address;

	private String prefix;

	@BeforeAll
	static void start() {
		server = PostgresServer.start();
		address = new MovingAddress(server.url());
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	@Test
	void crashIsOverAfterARollCall() {
		requireRollCallAfterACrash(address::dataSource);
	}

	@ParameterizedTest
	@EnumSource
	void rollCallNeedsOnlyTheRightsThatAManagedServiceGives(ManagedPostgresUser user) {
		DataSource dataSource = user.createDatabase(server);
		requireRollCallAfterACrash((instance) -> dataSource);
	}

	private void requireRollCallAfterACrash(Function<String, DataSource> ofInstance) {
		Scenario.repeatUntil("the server is back before the views run out", () -> {
			newStore();
			try (QuorumLockManager other = connect("other", ofInstance.apply("other"));
					QuorumLockManager holder = connect("holder", ofInstance.apply("holder"));
					Lease held = holder.acquire(JOB)) {
				server.crash();
				server.restart();
				return hasEndedEarlyAndIsExclusive(other, held);
			}
		});
	}

	/** The tables are logged. The standby knows neither the holder nor its lock. */
	@Test
	void promotionOfALaggingStandbyIsOverAfterARollCall() {
		Scenario.repeatUntil("the standby takes over before the views run out", () -> {
			newStore();
			server.execute(Schema.script(Dialect.POSTGRESQL, this.prefix).replace("unlogged ", ""));
			try (QuorumLockManager other = connect("other")) {
				PostgresServer primary = server;
				server = primary.standby();
				server.promote();
				try (PostgresServer former = primary;
						QuorumLockManager holder = connect("holder");
						Lease held = holder.acquire(JOB)) {
					former.crash();
					address.moveTo(server.url());
					return hasEndedEarlyAndIsExclusive(other, held);
				}
			}
		});
	}

	@Test
	void instanceThatIsCutOffPreventsTheEarlyEndUntilItIsBack() {
		Scenario.repeatUntil("the loss is noticed before the views run out", () -> {
			newStore();
			try (QuorumLockManager other = connect("other");
					QuorumLockManager holder = connect("absent");
					Lease held = holder.acquire(JOB)) {
				address.setExcluded("absent", true);
				address.moveTo(server.url());
				try {
					requireQuarantineAfterLoss(other);
				}
				finally {
					address.setExcluded("absent", false);
				}
				return hasEndedEarlyAndIsExclusive(other, held);
			}
		});
	}

	@Test
	@Installed("pgbouncer")
	void idleInstanceBehindAPoolerPreventsTheEarlyEnd() {
		newStore();
		try (InstalledServer pooler = InstalledServer.pgBouncer(server)) {
			PGSimpleDataSource pooled = new PGSimpleDataSource();
			pooled.setUrl(pooler.url());
			try (DatabaseClient idle = new DatabaseClient(pooled, settings()).connected();
					QuorumLockManager direct = connect("direct");
					QuorumLockManager second = connect("second")) {
				assertThat(idle.node.usesRollCall()).isFalse();
				assertThat(health(second).voting()).isTrue();
				requireQuarantineAfterLoss(direct);
			}
		}
	}

	/** It is tried again if the machine was too slow for a quick restart. */
	@Test
	void orderlyRestartKeepsTheFlag() {
		long guard = TestTimeouts.LEASE_TIME.toMillis();
		Scenario.repeatUntil("the server restarts quickly", () -> {
			newStore();
			long before;
			try (DatabaseClient client = new DatabaseClient(server.dataSource(), settings()).connected()) {
				before = heartbeat(client, guard).status().incarnation();
			}
			server.stop();
			server.restart();
			try (DatabaseClient client = new DatabaseClient(server.dataSource(), settings()).connected()) {
				Answer.RollCallStatus view = heartbeat(client, guard);
				assertThat(view.isComplete()).isEqualTo(view.status().incarnation() == before);
				return view.isComplete();
			}
		});
	}

	private static Answer.RollCallStatus heartbeat(DatabaseClient client, long guard) {
		return (Answer.RollCallStatus) client
			.answers(new Operation.Heartbeat(new Operation.QueryStatus(guard), "ann", Operation.Intent.STAYS, 0,
					Operation.Report.NONE, 0))
			.get(0);
	}

	private void requireQuarantineAfterLoss(QuorumLockManager manager) {
		server.execute("truncate " + this.prefix + "name, " + this.prefix + "session, " + this.prefix + "node");
		Await.sparinglyUntil("the instance notices the loss", () -> {
			NodeHealth health = health(manager);
			return health.up() && !health.voting();
		});
		assertThat(within(EARLY_END, () -> health(manager).voting())).as("an early end").isFalse();
	}

	/** Returns {@code false} if no early end has come in time. The holder stays idle. */
	private static boolean hasEndedEarlyAndIsExclusive(QuorumLockManager other, Lease held)
			throws InterruptedException {
		if (!within(VIEW, () -> health(other).voting()) || !held.isHeld()) {
			return false;
		}
		other.acquire(LeaseRequest.of("free")).close();
		assertThat(other.tryAcquire(JOB)).as("a second holder").isEmpty();
		held.ensureHeld();
		held.release();
		try (Lease next = other.acquire(JOB)) {
			assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
		}
		return true;
	}

	private static boolean within(Duration time, BooleanSupplier condition) {
		long end = System.nanoTime() + time.toNanos();
		Await.sparinglyUntil(time + " have passed", () -> condition.getAsBoolean() || System.nanoTime() - end > 0);
		return condition.getAsBoolean();
	}

	private static NodeHealth health(QuorumLockManager manager) {
		List<NodeHealth> nodes = manager.health().toCompletableFuture().join().nodes();
		return nodes.get(0);
	}

	private void newStore() {
		this.prefix = "s" + stores.incrementAndGet() + "_";
	}

	private JdbcNodeSettings settings() {
		return Managers.PATIENT.withTables(this.prefix, true);
	}

	private QuorumLockManager connect(String instance) {
		return connect(instance, address.dataSource(instance));
	}

	private QuorumLockManager connect(String instance, DataSource dataSource) {
		QuorumLockManager manager = JdbcLocks.connect(PatientSettings.of("shop", instance, 1), dataSource, settings());
		Await.until("the instance is known", () -> manager.engine().rollCall().isKnown());
		return manager;
	}

}
