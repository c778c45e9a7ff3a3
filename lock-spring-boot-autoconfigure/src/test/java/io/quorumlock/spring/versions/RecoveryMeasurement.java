package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures how long three instances with the default settings get no lock after their
 * store has lost data. They add to one number without a fence, and no addition may be
 * lost. The times are printed and not asserted, because they depend on the machine. This
 * class takes about a quarter of an hour, and runs only if {@code -Dtest} names it.
 */
@RealTime
class RecoveryMeasurement {

	private static final int QUICK = 12;

	private static final int WHOLE_GUARD = 40;

	private static final List<VersionJvm> present = new ArrayList<>();

	private static Ledger ledger;

	@BeforeAll
	static void startInstances(@TempDir Path folder) throws IOException {
		ledger = new Ledger(folder);
		for (int i = 0; i < 3; i++) {
			present.add(ledger.present());
		}
	}

	@AfterAll
	static void stopInstances() {
		present.forEach(VersionJvm::close);
	}

	@ParameterizedTest
	@ValueSource(strings = { "no", "yes" })
	void redisIsRestarted(String appendOnly) throws IOException {
		try (RedisServer redis = redis("--appendonly", appendOnly)) {
			start(present, on(redis));
			measure("Redis restarted, appendonly " + appendOnly, present, QUICK, () -> restart(redis));
		}
	}

	@Test
	void redisIsFlushed() throws IOException {
		try (RedisServer redis = redis()) {
			start(present, on(redis));
			measure("Redis flushed", present, QUICK, () -> after(redis::flushAll));
		}
	}

	@Test
	void threeRedisNodesAreRestartedOneAfterTheOther() throws IOException {
		try (RedisQuorum nodes = RedisQuorum.start(3)) {
			nodes.servers().forEach(RedisServer::letVoteWithRollCall);
			start(present, "--lock.nodes=" + nodes.nodes());
			measure("Three Redis nodes restarted, 10 s apart", present, WHOLE_GUARD, () -> {
				long first = System.nanoTime();
				nodes.servers().forEach((node) -> {
					restart(node);
					sleep(10);
				});
				return first;
			});
		}
	}

	@Test
	void sentinelPromotesALaggingReplica() throws IOException {
		try (RedisServer master = redis();
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(master.port()));
				RedisSentinel sentinel = RedisSentinel.watch("shop", master)) {
			start(present, "--lock.allow-failover=true --spring.data.redis.sentinel.master=shop "
					+ "--spring.data.redis.sentinel.nodes=" + sentinel.address());
			measure("Sentinel failover to a lagging replica", present, 2 * QUICK, () -> {
				// The replica loses its connection, and cannot log in again
				replica.execute("CONFIG SET masterauth p1anted");
				master.execute("CLIENT KILL TYPE replica");
				sleep(1);
				master.kill();
				sentinel.allowFailover();
				Await.until("the replica is promoted", () -> isMaster(replica));
				return System.nanoTime();
			});
		}
	}

	@Test
	void postgresCrashes() throws IOException {
		try (PostgresServer postgres = PostgresServer.start()) {
			start(present, on(postgres.url()));
			measure("PostgreSQL crashed", present, QUICK + 3, () -> restart(postgres));
		}
	}

	@Test
	void postgresSwitchesToALaggingStandby() throws IOException {
		try (PostgresServer primary = PostgresServer.start(); FaultProxy address = FaultProxy.start(primary.port())) {
			String settings = on(primary.url().replace(":" + primary.port(), ":" + address.port()));
			start(present.subList(0, 1), settings);
			try (PostgresServer standby = primary.standby()) {
				// It gets nothing of what follows
				standby.promote();
				start(present.subList(1, 3), settings);
				measure("PostgreSQL switched to a lagging standby", present, QUICK, () -> after(() -> {
					primary.crash();
					address.redirect(standby.port());
					address.reset();
				}));
			}
		}
	}

	@Test
	void instanceHasJustDied() throws IOException {
		try (RedisServer redis = redis(); VersionJvm doomed = ledger.present()) {
			start(present, on(redis));
			start(List.of(doomed), on(redis));
			measure("Redis restarted after an instance was killed", present, WHOLE_GUARD, () -> {
				doomed.kill();
				return restart(redis);
			});
		}
	}

	@Test
	void newcomerFollowsAKilledInstance() throws IOException {
		try (RedisServer redis = redis(); VersionJvm doomed = ledger.present()) {
			VersionJvm next = present.get(0);
			start(List.of(next, doomed), on(redis));
			next.run("stop");
			doomed.kill();
			long killedAt = System.nanoTime();
			start(List.of(next), on(redis));
			long startedAt = System.nanoTime();
			next.run("add 1");
			long lockedAt = System.nanoTime();
			next.run("lead");
			System.out.printf(Locale.ROOT,
					"RECOVERY After a kill: started in %.1f s, first lock after %.1f s, role after %.1f s%n",
					(startedAt - killedAt) / 1e9, (lockedAt - killedAt) / 1e9, (System.nanoTime() - killedAt) / 1e9);
			next.run("stop");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3", "0.4" })
	void olderInstanceRunsBeside(String release) throws Exception {
		try (VersionJvm older = ledger.released(release)) {
			List<VersionJvm> mixed = List.of(older, present.get(0), present.get(1));
			try (RedisServer redis = redis()) {
				start(mixed, on(redis));
				measure("Redis restarted beside " + release, mixed, WHOLE_GUARD, () -> restart(redis));
			}
			try (PostgresServer postgres = PostgresServer.start()) {
				start(mixed, on(postgres.url()));
				measure("PostgreSQL crashed beside " + release, mixed, WHOLE_GUARD, () -> restart(postgres));
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3", "0.4" })
	void olderInstanceJoinsASealedStore(String release) throws Exception {
		try (VersionJvm older = ledger.released(release)) {
			try (RedisServer redis = redis()) {
				rollBack("Redis", release, older, on(redis), () -> restart(redis));
			}
			try (PostgresServer postgres = PostgresServer.start()) {
				rollBack("PostgreSQL", release, older, on(postgres.url()), () -> restart(postgres));
			}
		}
	}

	/** The older instance joins just after a roll call, while tokens are ahead. */
	private static void rollBack(String store, String release, VersionJvm older, String settings, Runnable loss)
			throws IOException {
		start(present, settings);
		measure(release + " joins a sealed " + store, present, WHOLE_GUARD + 8, () -> {
			loss.run();
			sleep(4);
			long joinedAt = System.nanoTime();
			start(List.of(older), settings);
			older.run("work 34");
			older.run("stop");
			return joinedAt;
		});
	}

	private static void start(List<VersionJvm> instances, String settings) {
		instances.forEach((instance) -> instance.run("start " + settings));
	}

	/**
	 * Lets the instances work while an event happens, and then stops them.
	 * @param event returns the moment from which the store accepts connections
	 */
	private static void measure(String title, List<VersionJvm> instances, int seconds, LongSupplier event)
			throws IOException {
		ledger.reset();
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
		instances.forEach((instance) -> instance.begin("work " + seconds));
		sleep(2);
		long backAt = event.getAsLong();
		instances.forEach(VersionJvm::awaitDone);
		instances.forEach((instance) -> instance.run("stop"));
		Duration gap = ledger.longestGap(backAt, end);
		System.out.printf(Locale.ROOT, "RECOVERY %s: no lock for %.1f s, %d failed calls%n", title,
				gap.toMillis() / 1e3, ledger.checkDespiteFailures());
		assertThat(gap).as("the time without a lock").isLessThan(Duration.ofNanos(end - backAt));
	}

	private static RedisServer redis(String... options) {
		RedisServer redis = RedisServer.start(options);
		redis.letVoteWithRollCall();
		return redis;
	}

	private static boolean isMaster(RedisServer redis) {
		try {
			return "master".equals(redis.info().get("role"));
		}
		catch (IOException ex) {
			// The Sentinel closes all connections of the server that it promotes
			return false;
		}
	}

	private static String on(RedisServer redis) {
		return "--lock.nodes=" + redis.uri();
	}

	private static String on(String url) {
		return "--lock.nodes=datasource --spring.datasource.url=" + url;
	}

	private static long restart(RedisServer redis) {
		redis.kill();
		return after(redis::restart);
	}

	private static long restart(PostgresServer postgres) {
		postgres.crash();
		return after(postgres::restart);
	}

	private static long after(Runnable action) {
		action.run();
		return System.nanoTime();
	}

	private static void sleep(int seconds) {
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
		while (System.nanoTime() - end < 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

}
