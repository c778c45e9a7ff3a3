package io.quorumlock.redis.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import io.lettuce.core.api.StatefulRedisConnection;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what a fleet of lock managers costs one Redis server, while it is idle and when
 * one more starts. {@code -Dfleets} sets the sizes.
 */
@RealTime
@OpenEnded
class FleetMeasurement {

	private static final String SIZES = System.getProperty("fleets", "10,100,1000");

	/** A multiple of the intervals between heartbeats and between registrations. */
	private static final Duration IDLE = Duration.ofSeconds(60);

	/** How long after a start the traffic is put down to it, including idle traffic. */
	private static final Duration START = Duration.ofSeconds(3);

	private static final int STARTS = 3;

	/** The most requests with which an instance itself starts. */
	private static final int OWN_REQUESTS = 15;

	/**
	 * The most requests of each other instance during a start: two for the start, a
	 * heartbeat and a registration.
	 */
	private static final int REQUESTS_OF_EACH = 4;

	private static final Pattern SCRIPT_CALLS = Pattern.compile("cmdstat_eval(?:sha)?:calls=(\\d+)");

	private final List<QuorumLockManager> fleet = new ArrayList<>();

	@Test
	void idleInstanceCostsTheSameAndAStartGrowsLinearly() throws Exception {
		try (RedisServer server = RedisServer.start()) {
			server.letVoteWithRollCall();
			List<Figures> all = new ArrayList<>();
			for (String size : SIZES.split(",", -1)) {
				all.add(measure(server, Integer.parseInt(size)));
			}
			this.fleet.forEach(QuorumLockManager::close);
			Figures smallest = all.get(0);
			assertThat(all).allSatisfy((figures) -> {
				assertThat(figures.idle().bytes()).isLessThan(1.25 * smallest.idle().bytes());
				assertThat(figures.idle().commands()).isLessThan(1.25 * smallest.idle().commands());
				assertThat(figures.start().requests()).isLessThan(OWN_REQUESTS + REQUESTS_OF_EACH * figures.size());
			});
		}
	}

	private Figures measure(RedisServer server, int size) throws IOException, InterruptedException {
		while (this.fleet.size() < size) {
			this.fleet.add(RedisLocks.connect(server.uri()));
		}
		Await.until("all are known", () -> this.fleet.stream().allMatch((each) -> each.engine().rollCall().isKnown()));
		Thread.sleep(START.toMillis());
		Usage before = Usage.of(server);
		Thread.sleep(IDLE.toMillis());
		Usage idle = Usage.of(server).since(before, size * IDLE.toSeconds());
		Usage start = Usage.NONE;
		for (int i = 0; i < STARTS; i++) {
			start = start.plus(start(server));
		}
		start = start.since(Usage.NONE, STARTS);
		System.out.printf(
				"%d instances: each idle one causes %.0f bytes and %.2f commands a second; "
						+ "a start causes %.0f requests and %.0f kB; " + "a lock is granted %.1f s after a flush%n",
				size, idle.bytes(), idle.commands(), start.requests(), start.bytes() / 1000,
				secondsAfterAFlush(server));
		return new Figures(size, idle, start);
	}

	private static Usage start(RedisServer server) throws IOException, InterruptedException {
		Usage before = Usage.of(server);
		QuorumLockManager added = RedisLocks.connect(server.uri());
		Thread.sleep(START.toMillis());
		Usage usage = Usage.of(server).since(before, 1);
		added.close();
		Thread.sleep(START.toMillis());
		return usage;
	}

	private double secondsAfterAFlush(RedisServer server) throws InterruptedException {
		server.flushAll();
		long since = System.nanoTime();
		this.fleet.get(0).acquire(LeaseRequest.of("after").withWaitTime(Duration.ofMinutes(1))).close();
		return (System.nanoTime() - since) / 1e9;
	}

	/**
	 * The bytes in both directions, the commands including those within scripts, and the
	 * requests, each of which calls a script.
	 */
	private record Usage(double bytes, double commands, double requests) {

		static final Usage NONE = new Usage(0, 0, 0);

		static Usage of(RedisServer server) throws IOException {
			Map<String, String> info = server.info();
			return new Usage(
					Double.parseDouble(info.get("total_net_input_bytes"))
							+ Double.parseDouble(info.get("total_net_output_bytes")),
					Double.parseDouble(info.get("total_commands_processed")), requests(server));
		}

		private static double requests(RedisServer server) {
			try (StatefulRedisConnection<String, String> connection = TestClient.connect(server)) {
				return SCRIPT_CALLS.matcher(connection.sync().info("commandstats"))
					.results()
					.mapToDouble((calls) -> Double.parseDouble(calls.group(1)))
					.sum();
			}
		}

		Usage plus(Usage other) {
			return new Usage(this.bytes + other.bytes, this.commands + other.commands, this.requests + other.requests);
		}

		Usage since(Usage before, double divisor) {
			return new Usage((this.bytes - before.bytes) / divisor, (this.commands - before.commands) / divisor,
					(this.requests - before.requests) / divisor);
		}

	}

	private record Figures(int size, Usage idle, Usage start) {
	}

}
