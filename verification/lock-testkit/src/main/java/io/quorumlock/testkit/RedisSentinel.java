package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A real Sentinel on a free port of the loopback interface, which fails over only when it
 * is told to. It ends soon after this JVM at the latest.
 */
public final class RedisSentinel implements AutoCloseable {

	/**
	 * A Sentinel sees a promotion up to a second late. If it aborts the failover before
	 * that, it keeps naming the former master.
	 */
	private static final int FAILOVER_TIMEOUT_MILLIS = 3_600_000;

	private final int port = FreePorts.next();

	private final String name;

	private final Path configuration;

	private Process process;

	private RedisSentinel(String name, RedisServer master, int replicas) throws IOException {
		this.name = name;
		this.configuration = Files.createTempFile("sentinel", ".conf");
		Files.write(this.configuration,
				List.of("port " + this.port, "bind 127.0.0.1",
						"sentinel monitor " + name + " 127.0.0.1 " + master.port() + " 2",
						"sentinel down-after-milliseconds " + name + " 500",
						"sentinel failover-timeout " + name + " " + FAILOVER_TIMEOUT_MILLIS));
		this.process = launch();
		Await.until("the Sentinel knows the replicas",
				() -> answer("SENTINEL REPLICAS " + name).equals("*" + replicas));
	}

	private Process launch() throws IOException {
		return new ProcessBuilder(
				Lifeline.tie(List.of(RedisBinary.preferred().path(), this.configuration.toString(), "--sentinel")))
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
	}

	/**
	 * Starts a Sentinel, and waits until it knows a replica that could take over.
	 * @param name what it is to call the server
	 * @param master a server that has one replica
	 * @return the Sentinel
	 */
	public static RedisSentinel watch(String name, RedisServer master) {
		return watch(name, master, 1);
	}

	/**
	 * Starts a Sentinel, and waits until it knows all replicas.
	 * @param name what it is to call the server
	 * @param master the server
	 * @param replicas how many replicas the server has
	 * @return the Sentinel
	 */
	public static RedisSentinel watch(String name, RedisServer master, int replicas) {
		Await.until("the replicas are up to date",
				() -> master.execute("WAIT " + replicas + " 100").equals(":" + replicas));
		try {
			return new RedisSentinel(name, master, replicas);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Waits until it watches a server as the master, so that no failover is under way.
	 */
	public void awaitMaster(RedisServer master) {
		Await.until("the Sentinel watches the master", this::describeMaster,
				(seen) -> seen.contains(",address=127.0.0.1:" + master.port() + ","));
	}

	/**
	 * Lets it replace a master that is down, and waits until the replica is promoted.
	 * Without this call it waits for a second Sentinel to agree, so that a test decides
	 * what happens before the failover.
	 */
	public void replaceDeadMasterBy(RedisServer replica) {
		Await.until("the Sentinel misses the master", this::describeMaster, (seen) -> seen.contains(",status=sdown,"));
		Await.until("the replica is promoted", () -> {
			// It refuses this while it knows no good replica, and during a failover
			answer("SENTINEL FAILOVER " + this.name);
			return replica.reports("role", "master");
		});
	}

	private String describeMaster() {
		try {
			return RedisServer.info(ServerProcesses.HOST, this.port).getOrDefault("master0", "");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Orders a failover while the master is running, as an operator does. */
	public void failOver() {
		Await.until("the Sentinel begins a failover", () -> answer("SENTINEL FAILOVER " + this.name).equals("+OK"));
	}

	/**
	 * Runs a command without blanks in its arguments.
	 * @param line the command and its arguments
	 * @return the first line of the reply, as the Sentinel wrote it
	 */
	public String execute(String line) {
		String reply = answer(line);
		if (reply.isEmpty() || reply.startsWith("-")) {
			throw new IllegalStateException("The Sentinel has answered '" + reply + "'");
		}
		return reply;
	}

	/** Ends the process. */
	public void kill() {
		this.process.destroyForcibly();
		this.process.onExit().join();
	}

	/** Starts the process again, on the same port and with what it has saved. */
	public void restart() {
		kill();
		try {
			this.process = launch();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		Await.until("the Sentinel answers", () -> answer("PING").equals("+PONG"));
	}

	private String answer(String line) {
		try {
			return RedisServer.command(this.port, line);
		}
		catch (IOException ex) {
			// It does not listen yet
			return "";
		}
	}

	/**
	 * The address.
	 * @return host and port
	 */
	public String address() {
		return "127.0.0.1:" + this.port;
	}

	/**
	 * The port.
	 * @return the port on 127.0.0.1
	 */
	public int port() {
		return this.port;
	}

	@Override
	public void close() {
		kill();
		try {
			Files.deleteIfExists(this.configuration);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
