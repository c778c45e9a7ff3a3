package io.quorumlock.integration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.QuarantineCause;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.client.PatientNodes;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * What a Redis server notices of what administrators do; for more, see
 * {@link FailbackTests}.
 */
class RedisMarkerTests extends MarkerContract {

	private final Map<Integer, RedisServer> servers = new HashMap<>();

	@AfterEach
	void stop() {
		this.servers.values().forEach(RedisServer::close);
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		RedisServer server = this.servers.computeIfAbsent(store, (key) -> startServer());
		return RedisLocks.builder()
			.nodes(server.uri())
			.nodeSettings(PatientNodes.settings().withNodeTimeout(settings.nodeTimeout()))
			.settings(settings)
			.connect();
	}

	private static RedisServer startServer() {
		List<String> options = new ArrayList<>(List.of("--repl-diskless-sync-delay", "0"));
		if (RedisBinary.preferred().majorVersion() >= 7) {
			// Earlier versions allow DEBUG, and do not know this option
			options.addAll(List.of("--enable-debug-command", "local"));
		}
		return RedisServer.start(options.toArray(String[]::new));
	}

	@Override
	protected List<Situation> situations() {
		return List.of(commands(List.of("FLUSHALL"), QuarantineCause.EMPTIED),
				commands(List.of("FLUSHALL", "CONFIG RESETSTAT"), QuarantineCause.EMPTIED),
				commands(List.of("SWAPDB 0 1"), QuarantineCause.EMPTIED), commands(List.of("CONFIG RESETSTAT")),
				commands(List.of("DEBUG RELOAD")), new Situation("the server is restarted",
						(store) -> this.servers.get(store).restart(), QuarantineCause.RESTARTED),
				new Situation("a backup is made", (store) -> {
					try (RedisServer replica = RedisServer.start()) {
						follow(replica, this.servers.get(store));
					}
				}));
	}

	@Test
	@RealTime
	void quarantineEndsAfterALeaseTime() throws InterruptedException {
		requireQuarantineEnds(0, (store) -> this.servers.get(store).flushAll());
	}

	private Situation commands(List<String> commands, QuarantineCause... causes) {
		return new Situation(String.join(", ", commands), (store) -> commands.forEach(this.servers.get(store)::execute),
				causes);
	}

	private static void follow(RedisServer replica, RedisServer master) {
		replica.execute("REPLICAOF 127.0.0.1 " + master.port());
		Await.until("the replica has the data", () -> replica.reports("master_link_status", "up"));
	}

}
