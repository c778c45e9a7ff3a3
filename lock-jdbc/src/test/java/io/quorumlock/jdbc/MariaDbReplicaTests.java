package io.quorumlock.jdbc;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testing.MarkContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * What happens to locks and to replication when a replica takes over. All servers have
 * the same host name. Those of the first pair may lose commits in a restart.
 */
@EnabledIf("isInstalled")
@Tag("once")
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MariaDbReplicaTests extends MarkContract {

	private static final List<String> FORMATS = List.of("ROW", "STATEMENT");

	private static final LeaseRequest REPORT = LeaseRequest.of("report").withWaitTime(Duration.ofMinutes(1));

	private static List<MariaDbPair> servers;

	static boolean isInstalled() {
		return MariaDbContractTests.isInstalled();
	}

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
			.map((format) -> new Situation("a replica that lags behind is promoted, format " + format, true, false,
					(store) -> {
						servers.get(store).awaitUptime(LEASE);
						servers.get(store).failOver();
					}))
			.toList();
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		QuorumLockManager manager = connect(servers.get(store), settings);
		servers.get(store).lag();
		return manager;
	}

	private static QuorumLockManager connect(MariaDbPair pair, QuorumSettings settings) {
		return JdbcLocks.connect(settings, pair.dataSource(), JdbcNodeSettings.defaults());
	}

	/** Comes first, as it leaves behind what the others need. */
	@Test
	@Order(1)
	void formerPrimaryFollowsTheNewOne() {
		servers.parallelStream().forEach(MariaDbReplicaTests::failOverAndFollow);
	}

	private static void failOverAndFollow(MariaDbPair pair) {
		QuorumSettings settings = new QuorumSettings("shop", "shop", 1, Duration.ofMillis(3100), Duration.ZERO, null,
				Duration.ofMillis(500), new ClockDrift(0.01, Duration.ofMillis(2)), RetrySettings.DEFAULTS);
		try (QuorumLockManager manager = connect(pair, settings)) {
			manager.acquire(REPORT).close();
			pair.awaitReplica();
			pair.failOver();
			manager.acquire(REPORT).close();
			manager.acquire(LeaseRequest.of("new").withWaitTime(Duration.ofMinutes(1))).close();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		pair.restartFormerPrimary();
		pair.awaitReplica();
	}

}
