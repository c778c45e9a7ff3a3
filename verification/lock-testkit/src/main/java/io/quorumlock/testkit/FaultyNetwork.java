package io.quorumlock.testkit;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A {@link FaultProxy} in front of each server of a quorum. It lets a test take servers
 * away from its clients without signals, and without stopping a shared server.
 */
public final class FaultyNetwork implements AutoCloseable {

	private final List<FaultProxy> proxies;

	private FaultyNetwork(RedisQuorum quorum) {
		this.proxies = quorum.servers().stream().map(RedisServer::port).map(FaultProxy::start).toList();
	}

	/**
	 * Starts a proxy for each server.
	 * @param quorum the servers, which stay open when the network is closed
	 * @return the network, without faults
	 */
	public static FaultyNetwork to(RedisQuorum quorum) {
		return new FaultyNetwork(quorum);
	}

	/**
	 * Returns the addresses to connect to instead of those of the servers.
	 * @return a URI for each server
	 */
	public List<String> uris() {
		return this.proxies.stream().map(FaultProxy::redisUri).toList();
	}

	/**
	 * Lets servers seem to hang: nothing arrives until the network is healed.
	 * @param servers their indices, from zero
	 */
	public void stall(int... servers) {
		IntStream.of(servers).mapToObj(this.proxies::get).forEach(FaultProxy::stall);
	}

	/**
	 * Lets servers seem to be down: connections fail until the network is healed.
	 * @param servers their indices, from zero
	 */
	public void refuse(int... servers) {
		IntStream.of(servers).mapToObj(this.proxies::get).forEach(FaultProxy::refuse);
	}

	/** Silently drops all open connections, as a firewall does when they are idle. */
	public void forget() {
		this.proxies.forEach(FaultProxy::forget);
	}

	/**
	 * Ends the faults of one server.
	 * @param server its index, from zero
	 */
	public void heal(int server) {
		this.proxies.get(server).heal();
	}

	/** Ends all faults. */
	public void heal() {
		this.proxies.forEach(FaultProxy::heal);
	}

	@Override
	public void close() {
		this.proxies.forEach(FaultProxy::close);
	}

}
