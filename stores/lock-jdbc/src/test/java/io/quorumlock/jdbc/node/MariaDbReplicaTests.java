package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What happens to locks and to replication when a replica takes over. All servers have
 * the same host name. Those of the first pair may lose commits in a restart.
 */
@Installed("mariadbd")
@RealTime
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MariaDbReplicaTests extends MarkerContract {

	private static final List<String> FORMATS = List.of("ROW", "STATEMENT");

	private static final LeaseRequest REPORT = LeaseRequest.of("report");

	private static List<MariaDbPair> servers = List.of();

	@BeforeAll
	static void start() {
		servers = FORMATS.parallelStream().map((format) -> MariaDbPair.start(format, FORMATS.indexOf(format))).toList();
	}

	@AfterAll
	static void stop() {
		servers.forEach(MariaDbPair::close);
	}

	@Override
	protected List<Situation> situations() {
		return FORMATS.stream()
			.map((format) -> new Situation("a replica that lags behind is promoted, format " + format, (store) -> {
				servers.get(store).awaitUptime(Duration.ofSeconds(5));
				servers.get(store).failOver();
			}, QuarantineCause.RESTORED))
			.toList();
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		QuorumLockManager manager = Managers.connect(settings, servers.get(store).dataSource());
		servers.get(store).lag();
		return manager;
	}

	/** Comes first, as it leaves behind what the others need. */
	@Test
	@Order(1)
	void formerPrimaryFollowsTheNewOne() {
		servers.parallelStream().forEach(MariaDbReplicaTests::failOverAndFollow);
	}

	/** A proxy may also balance queries, or get its rule while connections are open. */
	@Test
	@Order(2)
	void instanceWhoseQueriesBeginToReachTheReplicaIsRefusedAndDisturbsNobody() {
		MariaDbPair pair = servers.get(0);
		JdbcNodeSettings tables = Managers.PATIENT.withTables("split_", true);
		AtomicBoolean splits = new AtomicBoolean();
		try (QuorumLockManager direct = JdbcLocks.connect(settings("direct"), pair.dataSource(), tables);
				DatabaseClient client = new DatabaseClient(pair.splitting(splits::get), tables).connected()) {
			pair.awaitReplica();
			splits.set(true);
			client.run(new Operation.QueryStatus(1));
			assertThat(ask(direct, REPORT)).isEqualTo(NodeVote.Vote.GRANTED);
			Await.until("the instance says why it is refused",
					() -> client.node.problem().filter((found) -> found.reason().contains("splitting")).isPresent());
		}
	}

	/**
	 * Uses tables of its own, as instances with a long guard would sit out this failover.
	 */
	private static void failOverAndFollow(MariaDbPair pair) {
		JdbcNodeSettings tables = Managers.PATIENT.withTables("short_", true);
		try (QuorumLockManager manager = JdbcLocks.connect(shortLeases("shop"), pair.dataSource(), tables)) {
			manager.acquire(REPORT).close();
			pair.awaitReplica();
			pair.failOver();
			manager.acquire(REPORT).close();
			manager.acquire(LeaseRequest.of("new")).close();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		pair.restartFormerPrimary();
		pair.awaitReplica();
	}

}
