package io.quorumlock.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Several independent {@linkplain RedisServer Redis servers}.
 */
public final class RedisQuorum implements AutoCloseable {

	private final List<RedisServer> servers = new ArrayList<>();

	private RedisQuorum() {
	}

	/**
	 * Starts servers and waits until all answer.
	 * @param size how many
	 * @param options further options of each, such as {@code --appendonly yes}
	 * @return the servers
	 */
	public static RedisQuorum start(int size, String... options) {
		return of(size, () -> RedisServer.start(options));
	}

	/**
	 * Borrows {@linkplain RedisServer#shared() shared servers} until the quorum is
	 * closed.
	 * @param size how many
	 * @return the servers, which are empty and vote
	 */
	public static RedisQuorum shared(int size) {
		return of(size, RedisServer::shared);
	}

	private static RedisQuorum of(int size, Supplier<RedisServer> source) {
		RedisQuorum quorum = new RedisQuorum();
		try {
			for (int i = 0; i < size; i++) {
				quorum.servers.add(source.get());
			}
			return quorum;
		}
		catch (RuntimeException | Error ex) {
			quorum.close();
			throw ex;
		}
	}

	/**
	 * The servers.
	 * @return all of them, running or not
	 */
	public List<RedisServer> servers() {
		return List.copyOf(this.servers);
	}

	/**
	 * One server.
	 * @param index its index, from zero
	 * @return the server
	 */
	public RedisServer server(int index) {
		return this.servers.get(index);
	}

	/**
	 * The addresses.
	 * @return a URI for each server
	 */
	public List<String> uris() {
		return this.servers.stream().map(RedisServer::uri).toList();
	}

	/**
	 * The addresses as a property takes them.
	 * @return a URI for each server, with commas in between
	 */
	public String nodes() {
		return String.join(",", uris());
	}

	/**
	 * Deletes all data on the servers that run.
	 */
	public void flushAll() {
		this.servers.stream().filter(RedisServer::isRunning).forEach(RedisServer::flushAll);
	}

	@Override
	public void close() {
		this.servers.forEach(RedisServer::close);
	}

}
