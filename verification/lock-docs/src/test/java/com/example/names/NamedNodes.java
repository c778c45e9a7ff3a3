package com.example.names;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.quorumlock.testkit.DnsServer;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;

/**
 * Three Redis servers with addresses of their own, and their names. Each instance has its
 * own name server, so that the instances can get different answers. The servers keep
 * their data in a restart, as those of the project's manifests do.
 */
@RealTime
final class NamedNodes implements AutoCloseable {

	static final Duration SHORT_TTL = Duration.ofSeconds(1);

	private static final int PORT = 6379;

	private static final Duration DISTANCE_BETWEEN_ZONES = Duration.ofMillis(2);

	private final String namePrefix;

	private final List<DnsServer> nameServers;

	/** The server that each name should lead to. */
	private final List<RedisServer> servers = new ArrayList<>();

	private final List<RedisServer> otherServers = new ArrayList<>();

	private final List<FaultProxy> links = new ArrayList<>();

	private Duration ttl = SHORT_TTL;

	private int addresses;

	NamedNodes(String namePrefix, List<DnsServer> nameServers) {
		this.namePrefix = namePrefix;
		this.nameServers = nameServers;
		for (int node = 0; node < 3; node++) {
			RedisServer server = startServer();
			server.restartAt(newAddress());
			server.letVoteWithRollCall();
			this.servers.add(server);
			updateName(node);
		}
	}

	private static RedisServer startServer() {
		return RedisServer.startOn(PORT, "--appendonly", "yes");
	}

	List<String> uris() {
		return IntStream.range(0, 3).mapToObj((node) -> "redis://" + name(node) + ":" + PORT).toList();
	}

	private String name(int node) {
		return this.namePrefix + (node + 1);
	}

	RedisServer server(int node) {
		return this.servers.get(node);
	}

	String newAddress() {
		this.addresses++;
		return "127.0.2." + this.addresses;
	}

	/** Starts a server that nobody has used, at an address that no name leads to. */
	RedisServer prepareEmptyServer() {
		RedisServer server = startServer();
		server.flushAll();
		server.restartAt(newAddress());
		this.otherServers.add(server);
		return server;
	}

	/**
	 * Makes an empty server the right one for a node, without telling DNS. Returns the
	 * former server, which keeps running.
	 */
	RedisServer replace(int node) {
		RedisServer replacement = prepareEmptyServer();
		RedisServer former = this.servers.set(node, replacement);
		this.otherServers.set(this.otherServers.indexOf(replacement), former);
		return former;
	}

	/** Points a name at its server, and returns the time on the monotonic clock. */
	long updateName(int node) {
		this.nameServers.forEach((dns) -> dns.point(name(node), server(node).host(), this.ttl));
		return System.nanoTime();
	}

	void updateNameForFirstInstance(int node) {
		this.nameServers.get(0).point(name(node), server(node).host(), this.ttl);
	}

	void silenceName(int node) {
		this.nameServers.forEach((dns) -> dns.silence(name(node)));
	}

	void useTtl(Duration ttl) {
		this.ttl = ttl;
		IntStream.range(0, 3).forEach(this::updateName);
	}

	/**
	 * Puts the first instance far from the third node, and the others far from the
	 * second. If they ask for a lock at the same moment, each side gets one of those two
	 * votes, and the first node decides.
	 */
	void spreadOverZones() {
		for (int instance = 0; instance < this.nameServers.size(); instance++) {
			int node = (instance == 0) ? 2 : 1;
			String address = newAddress();
			FaultProxy link = FaultProxy.start(new InetSocketAddress(address, PORT),
					new InetSocketAddress(server(node).host(), PORT));
			link.delay(DISTANCE_BETWEEN_ZONES);
			this.links.add(link);
			this.nameServers.get(instance).point(name(node), address, this.ttl);
		}
	}

	/** Returns whether an instance is connected to a server that is not a node. */
	boolean isOtherServerInUse() {
		return this.otherServers.stream().anyMatch(NamedNodes::hasClients);
	}

	static boolean hasClients(RedisServer server) {
		try {
			// The connection that asks counts too
			return !"1".equals(server.info().get("connected_clients"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the number of the latest connection to a server. */
	static long lastConnection(RedisServer server) {
		return Long.parseLong(server.execute("CLIENT ID").substring(1));
	}

	/** Closes the connections that existed when {@link #lastConnection} was called. */
	static void closeConnectionsUpTo(long last, RedisServer server) {
		long closed = LongStream.rangeClosed(1, last)
			.filter((id) -> server.execute("CLIENT KILL ID " + id).equals(":1"))
			.count();
		if (closed == 0) {
			throw new AssertionError("The first instance had already lost its connection");
		}
	}

	/** Returns whether a text occurs in the append-only file of a server. */
	static boolean hasWritten(RedisServer server, String text) {
		try (Stream<Path> files = Files.walk(server.directory())) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
					return true;
				}
			}
			return false;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.links.forEach(FaultProxy::close);
		this.servers.forEach(RedisServer::close);
		this.otherServers.forEach(RedisServer::close);
	}

}
