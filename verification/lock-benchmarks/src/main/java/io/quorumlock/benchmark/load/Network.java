package io.quorumlock.benchmark.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;

/** Proxies through which a round trip to a server takes a millisecond. */
public final class Network implements AutoCloseable {

	private static final long ROUND_TRIP_NANOS = Duration.ofMillis(1).toNanos();

	private static final int PINGS = 1000;

	private static final Pattern PORT = Pattern.compile("(?<=//127\\.0\\.0\\.1:)\\d+");

	/** The proxies, by the port of their server. */
	private final Map<Integer, FaultProxy> proxies = new HashMap<>();

	private final Duration delay;

	private final long roundTripNanos;

	/** Finds the delay that includes the time of the kernel and of the proxy. */
	public Network() {
		try (RedisServer server = RedisServer.start();
				FaultProxy proxy = FaultProxy.start(server.port());
				Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
			socket.setTcpNoDelay(true);
			long nanos = ROUND_TRIP_NANOS / 2;
			for (int attempt = 0; attempt < 3; attempt++) {
				proxy.delay(Duration.ofNanos(nanos));
				ping(socket);
				nanos = Math.max(0, nanos - (ping(socket) - ROUND_TRIP_NANOS) / 2);
			}
			this.delay = Duration.ofNanos(nanos);
			proxy.delay(this.delay);
			this.roundTripNanos = ping(socket);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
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

	/** Returns the address of a server on this machine, or that of a proxy to it. */
	public String address(String local, boolean isDistant) {
		return !isDistant ? local : PORT.matcher(local)
			.replaceFirst((port) -> Integer
				.toString(this.proxies.computeIfAbsent(Integer.valueOf(port.group()), this::startProxy).port()));
	}

	/** Makes a distant server slow, by adding a delay to each of its round trips. */
	public void slowDown(int port, Duration added) {
		this.proxies.computeIfAbsent(port, this::startProxy).delay(this.delay.plus(added.dividedBy(2)));
	}

	/** Closes the proxy of a server, so that connections to its address are refused. */
	public void remove(int port) {
		Optional.ofNullable(this.proxies.remove(port)).ifPresent(FaultProxy::close);
	}

	private FaultProxy startProxy(int port) {
		FaultProxy proxy = FaultProxy.start(port);
		proxy.delay(this.delay);
		return proxy;
	}

	/** Returns the round trip that was reached, for the facts of a page. */
	public String describe() {
		return String.format(Locale.ROOT, "The measured round trip was %.2f ms.", this.roundTripNanos / 1e6);
	}

	@Override
	public void close() {
		this.proxies.values().forEach(FaultProxy::close);
	}

}
