package io.quorumlock.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The time from a release until an instance that waits has the lock, and a {@code PING}
 * after the same pause, which no hand-over can beat. The server is about a millisecond
 * away.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 10, time = 1)
public class HandOverBenchmark {

	/** The second instance waits for as long as {@link #ping()} is measured. */
	private static final LeaseRequest JOB = LeaseRequest.of("job").withWaitTime(Duration.ofMinutes(5));

	private static final long PAUSE_NANOS = Duration.ofMillis(10).toNanos();

	private final RedisServer server = RedisServer.start();

	private final FaultProxy proxy = FaultProxy.start(this.server.port());

	private final List<QuorumLockManager> instances;

	private final Socket socket;

	private Lease held;

	private CompletionStage<Lease> next;

	private int turn;

	/**
	 * Two instances.
	 */
	public HandOverBenchmark() {
		this.proxy.delay(Duration.ofNanos(400_000));
		String uri = "redis://127.0.0.1:" + this.proxy.port();
		this.instances = List.of(RedisLocks.connect(uri), RedisLocks.connect(uri));
		this.socket = connect(this.proxy.port());
		this.held = this.instances.get(0).acquireAsync(JOB).toCompletableFuture().join();
		this.next = this.instances.get(1).acquireAsync(JOB);
	}

	private static Socket connect(int port) {
		try {
			Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
			socket.setTcpNoDelay(true);
			return socket;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Lets the other instance wait for a while.
	 */
	@Setup(Level.Invocation)
	public void pause() {
		LockSupport.parkNanos(PAUSE_NANOS);
	}

	/**
	 * From one to the other.
	 * @return the lease of the other
	 */
	@Benchmark
	public Lease handOver() {
		CompletionStage<Void> released = this.held.release();
		this.held = this.next.toCompletableFuture().join();
		this.next = released.thenCompose((done) -> this.instances.get(this.turn).acquireAsync(JOB));
		this.turn = 1 - this.turn;
		return this.held;
	}

	/**
	 * One round trip.
	 * @return the last byte of the answer
	 * @throws IOException if the server cannot be reached
	 */
	@Benchmark
	public byte ping() throws IOException {
		this.socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
		return this.socket.getInputStream().readNBytes("+PONG\r\n".length())[6];
	}

	/**
	 * Stops all.
	 * @throws IOException if the connection cannot be closed
	 */
	@TearDown
	public void close() throws IOException {
		this.socket.close();
		this.held.close();
		this.next.toCompletableFuture().join().close();
		this.instances.forEach(QuorumLockManager::close);
		this.proxy.close();
		this.server.close();
	}

}
