package io.quorumlock.benchmark.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.lettuce.core.RedisClient;
import io.lettuce.core.ScriptOutputType;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;

import org.springframework.util.Assert;

/**
 * Measures what it costs to bring an emptied node of three in sync, while one thread
 * takes 500 locks a second.
 */
final class NodeSyncCost implements AutoCloseable {

	private static final Duration WARM_UP = Duration.ofSeconds(Scale.of(25));

	private static final Duration QUIET = Duration.ofSeconds(Scale.of(15));

	/** A tight loop would make most of its calls in the pauses between the pages. */
	private static final long INTERVAL_NANOS = 2_000_000;

	private static final String FILL = """
			for i = 1, ARGV[1] do
				redis.call('HSET', KEYS[1], 't:page/shop/import/' .. i, '1 0 4000000000000 1 ' .. string.rep('x', 100))
			end""";

	private final List<QuorumLockManager> fleet = new ArrayList<>();

	private final RedisQuorum quorum = RedisQuorum.start(3);

	private NodeSyncCost(int values, int instances) throws InterruptedException {
		this.quorum.servers().forEach(RedisServer::letVoteWithRollCall);
		try (RedisClient client = RedisClient.create(this.quorum.server(0).uri())) {
			client.connect().sync().eval(FILL, ScriptOutputType.VALUE, new String[] { LeaseScript.KEY }, "" + values);
		}
		while (this.fleet.size() < instances) {
			this.fleet
				.add(RedisLocks.builder().nodes(this.quorum.uris().toArray(String[]::new)).namespace("shop").connect());
		}
		while (!haveState()) {
			TimeUnit.SECONDS.sleep(2);
		}
	}

	static Figures measure() throws IOException, InterruptedException {
		Figures table = new Figures("Saved values", "Instances", "Copied after [s]", "Added traffic [MB]",
				"99th percentile of a lock, without and with the copying [ms]");
		addRow(table, Scale.of(10_000), 2);
		addRow(table, Scale.of(100_000), 2);
		addRow(table, Scale.of(100_000), Scale.of(100));
		return table;
	}

	private static void addRow(Figures table, int values, int instances) throws IOException, InterruptedException {
		try (NodeSyncCost nodes = new NodeSyncCost(values, instances)) {
			nodes.lockFor(WARM_UP);
			double bytes = nodes.bytes();
			List<Long> quiet = nodes.lockFor(QUIET);
			double bytesPerSecond = (nodes.bytes() - bytes) / QUIET.toSeconds();
			bytes = nodes.bytes();
			RedisServer emptied = nodes.quorum.server(0);
			emptied.flushAll();
			List<Long> busy = new ArrayList<>();
			long begun = System.nanoTime();
			do {
				busy.addAll(nodes.lockFor(Duration.ofSeconds(1)));
			}
			while (!nodes.haveState());
			double seconds = (System.nanoTime() - begun) / 1e9;
			bytes = nodes.bytes() - bytes - seconds * bytesPerSecond;
			quiet.addAll(nodes.lockFor(QUIET));
			Assert.state(Integer.parseInt(emptied.execute("HLEN " + LeaseScript.KEY).substring(1)) > values,
					"The node lacks some values");
			table.add("%,d | %d | %.0f | %.0f | %.1f and %.1f", values, instances, seconds, bytes / 1e6,
					Figures.millisAt(99, quiet), Figures.millisAt(99, busy));
		}
	}

	private boolean haveState() {
		QuorumLockManager locks = this.fleet.get(0);
		return locks.health()
			.toCompletableFuture()
			.join()
			.nodes()
			.stream()
			.allMatch((node) -> node.up()
					&& hasState(Objects.requireNonNull(locks.engine().monitor().syncStatus().get(node.node()))));
	}

	/** A node that has the state may still wait for the end of the restart guard. */
	private static boolean hasState(NodeSyncStatus status) {
		return status.inSync() || status.detail().contains("lock.restart-guard");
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

	private double bytes() throws IOException {
		double sum = 0;
		for (RedisServer server : this.quorum.servers()) {
			sum += RedisInfo.traffic(server);
		}
		return sum;
	}

	@Override
	public void close() {
		this.fleet.forEach(QuorumLockManager::close);
		this.quorum.close();
	}

}
