package io.quorumlock.redis.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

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
			});
			for (int i = 1; i < all.size(); i++) {
				Figures smaller = all.get(i - 1);
				assertThat(all.get(i).startBytes() / all.get(i).size())
					.isLessThan(1.25 * smaller.startBytes() / smaller.size());
			}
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
		double start = DoubleStream.of(start(server), start(server), start(server)).average().orElseThrow();
		System.out.printf(
				"%d instances: each idle one causes %.0f bytes and %.2f commands a second; a start causes %.0f kB; "
						+ "a lock is granted %.1f s after a flush%n",
				size, idle.bytes(), idle.commands(), start / 1000, secondsAfterAFlush(server));
		return new Figures(size, idle, start);
	}

	private static double start(RedisServer server) throws IOException, InterruptedException {
		Usage before = Usage.of(server);
		QuorumLockManager added = RedisLocks.connect(server.uri());
		Thread.sleep(START.toMillis());
		double bytes = Usage.of(server).since(before, 1).bytes();
		added.close();
		Thread.sleep(START.toMillis());
		return bytes;
	}

	private double secondsAfterAFlush(RedisServer server) throws InterruptedException {
		server.flushAll();
		long since = System.nanoTime();
		this.fleet.get(0).acquire(LeaseRequest.of("after").withWaitTime(Duration.ofMinutes(1))).close();
		return (System.nanoTime() - since) / 1e9;
	}

	/** The bytes in both directions, and the commands including those within scripts. */
	private record Usage(double bytes, double commands) {

		static Usage of(RedisServer server) throws IOException {
			Map<String, String> info = server.info();
			return new Usage(
					Double.parseDouble(info.get("total_net_input_bytes"))
							+ Double.parseDouble(info.get("total_net_output_bytes")),
					Double.parseDouble(info.get("total_commands_processed")));
		}

		Usage since(Usage before, double divisor) {
			return new Usage((this.bytes - before.bytes) / divisor, (this.commands - before.commands) / divisor);
		}

	}

	private record Figures(int size, Usage idle, double startBytes) {
	}

}
