package io.quorumlock.redis.client;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what it costs to bring an emptied node of three in sync, while one thread takes
 * 500 locks a second. {@code -Dcases} lists the numbers of saved values and of instances.
 */
@RealTime
@OpenEnded
class SyncMeasurement {

	private static final String CASES = System.getProperty("cases", "10000x2,100000x2,100000x100");

	private static final Duration WARM_UP = Duration.ofSeconds(25);

	private static final Duration QUIET = Duration.ofSeconds(15);

	/** A tight loop would make most of its calls in the pauses between the pages. */
	private static final long INTERVAL_NANOS = 2_000_000;

	private static final String FILL = """
			for i = 1, ARGV[1] do
				redis.call('HSET', KEYS[1], 't:page/shop/import/' .. i, '1 0 4000000000000 1 ' .. string.rep('x', 100))
			end""";

	private final List<QuorumLockManager> fleet = new ArrayList<>();

	@Test
	void costGrowsWithTheDataAndLocksStayQuick() throws Exception {
		List<Double> ratios = new ArrayList<>();
		for (String each : CASES.split(",", -1)) {
			String[] numbers = each.split("x", -1);
			try (RedisQuorum quorum = RedisQuorum.start(3)) {
				ratios.add(measure(quorum, Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])));
				this.fleet.forEach(QuorumLockManager::close);
				this.fleet.clear();
			}
		}
		assertThat(ratios).as("the growth of the 99th percentile").allMatch((ratio) -> ratio <= 2);
	}

	private double measure(RedisQuorum quorum, int values, int instances) throws Exception {
		quorum.servers().forEach(RedisServer::letVoteWithRollCall);
		try (StatefulRedisConnection<String, String> connection = TestClient.connect(quorum.server(0))) {
			connection.sync().eval(FILL, ScriptOutputType.VALUE, new String[] { LeaseScript.KEY }, "" + values);
		}
		while (this.fleet.size() < instances) {
			this.fleet
				.add(RedisLocks.builder().nodes(quorum.uris().toArray(String[]::new)).namespace("shop").connect());
		}
		double heap = heapWhileCopying();
		lockFor(WARM_UP);
		double bytes = bytes(quorum);
		List<Long> quiet = lockFor(QUIET);
		double bytesPerSecond = (bytes(quorum) - bytes) / QUIET.toSeconds();
		bytes = bytes(quorum);
		quorum.server(0).flushAll();
		List<Long> busy = new ArrayList<>();
		long begun = System.nanoTime();
		while (!NodeSyncTests.areInSync(this.fleet.get(0))) {
			busy.addAll(lockFor(Duration.ofSeconds(1)));
		}
		double seconds = (System.nanoTime() - begun) / 1e9;
		bytes = bytes(quorum) - bytes - seconds * bytesPerSecond;
		quiet.addAll(lockFor(QUIET));
		assertThat(Integer.parseInt(quorum.server(0).execute("HLEN " + LeaseScript.KEY).substring(1)))
			.isGreaterThan(values);
		System.out.printf(
				"%d values, %d instances: in sync after %.0f s, %.0f MB of traffic, %.1f MB of heap; "
						+ "the 99th percentile of a lock is %.2f ms instead of %.2f ms (%.2f)%n",
				values, instances, seconds, bytes / 1e6, heap / 1e6, percentile(busy), percentile(quiet),
				percentile(busy) / percentile(quiet));
		return percentile(busy) / percentile(quiet);
	}

	/** Returns the most live heap during the first pass, less the heap after it. */
	private double heapWhileCopying() throws InterruptedException {
		long most = liveHeap();
		while (!NodeSyncTests.areInSync(this.fleet.get(0))) {
			most = Math.max(most, liveHeap());
			Thread.sleep(2000);
		}
		return Math.max(0, most - liveHeap());
	}

	private static long liveHeap() {
		ManagementFactory.getMemoryMXBean().gc();
		return ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.map(MemoryPoolMXBean::getCollectionUsage)
			.filter(Objects::nonNull)
			.mapToLong(MemoryUsage::getUsed)
			.sum();
	}

	/** Lets the instances take turns, so that the copying instance is among them. */
	private List<Long> lockFor(Duration duration) throws InterruptedException {
		List<Long> nanos = new ArrayList<>();
		long start = System.nanoTime();
		for (int call = 0; call < duration.toNanos() / INTERVAL_NANOS; call++) {
			LockSupport.parkNanos(start + call * INTERVAL_NANOS - System.nanoTime());
			int instance = call % this.fleet.size();
			long begun = System.nanoTime();
			this.fleet.get(instance).acquire(LeaseRequest.of("order", "" + instance)).close();
			nanos.add(System.nanoTime() - begun);
		}
		return nanos;
	}

	private static double percentile(List<Long> nanos) {
		return nanos.stream().sorted().toList().get(nanos.size() * 99 / 100) / 1e6;
	}

	private static double bytes(RedisQuorum quorum) throws IOException {
		double sum = 0;
		for (RedisServer server : quorum.servers()) {
			Map<String, String> info = server.info();
			sum += Double.parseDouble(info.get("total_net_input_bytes"))
					+ Double.parseDouble(info.get("total_net_output_bytes"));
		}
		return sum;
	}

}
