package io.quorumlock.benchmark;

import java.util.concurrent.TimeUnit;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The time that a locked call takes if a replica has to confirm the lock, and if not. All
 * processes are on one machine.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 10, time = 1)
public class ReplicaBenchmark {

	private final RedisServer master = RedisServer.start("--repl-diskless-sync-delay", "0");

	private final RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", "" + this.master.port());

	private final QuorumLockManager plain;

	private final QuorumLockManager confirmed;

	/**
	 * A server and its replica.
	 */
	public ReplicaBenchmark() {
		Await.until("the replica is up to date", () -> this.master.execute("WAIT 1 100").equals(":1"));
		// Its data has another name since it has a replica
		this.master.letVote();
		this.plain = connect(0);
		this.confirmed = connect(1);
	}

	private QuorumLockManager connect(int replicas) {
		return RedisLocks.builder()
			.nodes(this.master.uri())
			.nodeSettings(RedisNodeSettings.defaults().withFailover(true, replicas))
			.connect();
	}

	/**
	 * Stops both.
	 */
	@TearDown
	public void close() {
		this.plain.close();
		this.confirmed.close();
		this.replica.close();
		this.master.close();
	}

	/**
	 * Confirmed by the server only.
	 * @return nothing of interest
	 * @throws InterruptedException if interrupted
	 */
	@Benchmark
	public int unconfirmed() throws InterruptedException {
		return this.plain.execute(LeaseRequest.of("plain"), (lease) -> 0);
	}

	/**
	 * Confirmed by the replica, too.
	 * @return nothing of interest
	 * @throws InterruptedException if interrupted
	 */
	@Benchmark
	public int confirmed() throws InterruptedException {
		return this.confirmed.execute(LeaseRequest.of("confirmed"), (lease) -> 0);
	}

}
