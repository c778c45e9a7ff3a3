package io.quorumlock.spring.versions;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** A release runs beside the copying of the saved state, and reads the copies. */
@RealTime
class SyncBesideReleaseTests {

	@ParameterizedTest
	@ValueSource(strings = { "1.0-rc2", "1.0-rc3" })
	void stateOfTheReleaseSurvivesTheLossOfEachNode(String version, @TempDir Path folder) throws Exception {
		AtomicLong runs = new AtomicLong();
		try (RedisQuorum redis = RedisQuorum.start(3);
				CounterInstance release = CounterInstance.released(version, folder.resolve("number"),
						(line) -> CounterApplication.Job.RUN.equals(line) && runs.incrementAndGet() > 0)) {
			release.run("start " + String.join(" ", arguments(redis, "first")));
			release.run("catalog pause");
			release.run("keep");
			try (ConfigurableApplicationContext context = CounterApplication.start(arguments(redis, "present"))) {
				QuorumLockManager locks = context.getBean(QuorumLockManager.class);
				QuorumState.awaitSync(locks);
				for (RedisServer server : redis.servers()) {
					server.restart();
					QuorumState.awaitSync(locks);
					release.run("take");
				}
				try (Lease lease = locks.acquire(LeaseRequest.of(CounterApplication.RELEASED))) {
					assertThat(lease.checkpoint("page").read()).map(Checkpoint.Saved::text).hasValue("17");
				}
			}
			release.kill();
			try (CounterInstance rolledBack = CounterInstance.released(version, folder.resolve("number"),
					(line) -> false)) {
				rolledBack.run("start " + String.join(" ", arguments(redis, "rolled-back")));
				rolledBack.awaitPauseOf("first");
			}
			assertThat(runs).hasValue(1);
			assertThat(redis.server(0).execute("HEXISTS lock:{0}:v1 sync:shop")).isEqualTo(":1");
		}
	}

	/** Without a restart guard, an emptied node need not wait for the long leases. */
	private static String[] arguments(RedisQuorum redis, String instance) {
		return Stream
			.concat(Store.patientArguments().stream(),
					Stream.of("--lock.nodes=" + redis.nodes(), "--lock.namespace=shop",
							"--lock.instance-id=" + instance, "--lock.restart-guard=0", Catalog.ARGUMENT))
			.toArray(String[]::new);
	}

}
