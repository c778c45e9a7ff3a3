package io.quorumlock.benchmark.sidebyside;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import io.quorumlock.benchmark.sidebyside.Workload.Contestant;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that all contestants use, one after the other: on the loopback interface, or
 * through proxies that make a round trip take a millisecond.
 */
final class Nodes implements AutoCloseable {

	static final int COUNT = 5;

	private static final long ROUND_TRIP_NANOS = Duration.ofMillis(1).toNanos();

	private static final int PINGS = 1000;

	private final RedisQuorum quorum = RedisQuorum.start(COUNT + 1);

	private final List<FaultProxy> proxies = this.quorum.servers()
		.stream()
		.map((server) -> FaultProxy.start(server.port()))
		.toList();

	private final PostgresServer database = PostgresServer.start();

	private final FaultProxy databaseProxy = FaultProxy.start(this.database.port());

	private final long roundTripNanos = calibrate();

	private @Nullable InstalledServer mariaDb;

	/**
	 * Delays such that a round trip takes a millisecond, the time of the kernel and the
	 * proxy included.
	 * @return the round trip that was reached
	 */
	private long calibrate() {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.proxies.get(0).port())) {
			socket.setTcpNoDelay(true);
			long delay = ROUND_TRIP_NANOS / 2;
			for (int attempt = 0; attempt < 3; attempt++) {
				delay(delay);
				ping(socket);
				delay = Math.max(0, delay - (ping(socket) - ROUND_TRIP_NANOS) / 2);
			}
			delay(delay);
			return ping(socket);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void delay(long nanos) {
		this.proxies.forEach((proxy) -> proxy.delay(Duration.ofNanos(nanos)));
		this.databaseProxy.delay(Duration.ofNanos(nanos));
	}

	// The fastest tenth, as other load on the machine delays the rest
	private static long ping(Socket socket) throws IOException {
		long[] nanos = new long[PINGS];
		for (int i = 0; i < PINGS; i++) {
			long start = System.nanoTime();
			socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
			socket.getInputStream().readNBytes("+PONG\r\n".length());
			nanos[i] = System.nanoTime() - start;
		}
		Arrays.sort(nanos);
		return nanos[PINGS / 10];
	}

	List<String> uris(Workload workload, Contestant contestant) {
		if (workload.isOnMariaDb()) {
			this.mariaDb = Objects.requireNonNullElseGet(this.mariaDb, InstalledServer::mariaDb);
			return List.of(this.mariaDb.url());
		}
		if (workload.isOnDatabase()) {
			int port = workload.isFar() ? this.databaseProxy.port() : this.database.port();
			return List.of("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres");
		}
		boolean far = workload.isFar();
		List<String> all = far ? this.proxies.stream().map((proxy) -> "redis://127.0.0.1:" + proxy.port()).toList()
				: this.quorum.uris();
		// Instances with different sets of nodes must not share one. Different versions
		// could, but a node does more work for such a mix
		int count = contestant.nodes();
		return (count == 1 && contestant.release() == null) ? all.subList(COUNT, COUNT + 1) : all.subList(0, count);
	}

	double roundTripMillis() {
		return this.roundTripNanos / 1e6;
	}

	String version() {
		try {
			return "Redis " + this.quorum.server(0).info().get("redis_version");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Deletes the keys of earlier contestants.
	 */
	void clear() {
		this.quorum.servers().forEach(RedisServer::flushAll);
		this.quorum.servers().forEach(RedisServer::letVote);
	}

	@Override
	public void close() {
		this.proxies.forEach(FaultProxy::close);
		this.quorum.close();
		this.databaseProxy.close();
		this.database.close();
		if (this.mariaDb != null) {
			this.mariaDb.close();
		}
	}

}
