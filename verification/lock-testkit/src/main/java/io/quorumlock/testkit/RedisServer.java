package io.quorumlock.testkit;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * A real redis-server process on the loopback interface, without persistence. It ends
 * soon after this JVM at the latest.
 */
public final class RedisServer implements AutoCloseable {

	/** How many slots a Redis Cluster has. */
	public static final int SLOTS = 16_384;

	private static final Deque<RedisServer> idle = new ConcurrentLinkedDeque<>();

	/** {@code null} for a server in a container, as is the process. */
	private final @Nullable RedisBinary binary;

	private final int port;

	private final Path directory;

	private final List<String> options;

	private volatile String host = ServerProcesses.HOST;

	private @Nullable Process process;

	/** Whether this is a shared server that has been neither paused nor killed. */
	private volatile boolean reusable;

	private RedisServer(@Nullable RedisBinary binary, int port, List<String> options) throws IOException {
		this.binary = binary;
		this.port = port;
		this.directory = Files.createTempDirectory("redis");
		this.options = options;
		this.process = (binary != null) ? launch(binary) : null;
		letVote();
	}

	/**
	 * Lets the server vote at once, like one that has not lost any data. It looks as if
	 * an older version had used it, so no roll call ends its quarantines for a day. Has
	 * no effect if it requires a password.
	 */
	public void letVote() {
		// A connection may still count that was closed a moment ago
		Await.until("redis-server on port " + this.port + " votes", () -> voted("0"));
	}

	/**
	 * Lets the server vote at once, like one that no older version has ever used. The
	 * first instance sets its protocol flag, so a roll call can end its quarantines.
	 */
	public void letVoteWithRollCall() {
		execute("HSET lock:{0}:v1 notes \"0 0 0 0 0\"");
		// The field "notes" is the node metadata, which counts only if the lease time has
		// a leading zero
		Await.until("redis-server on port " + this.port + " votes", () -> voted("00"));
	}

	private boolean voted(String leaseTime) {
		try {
			Map<String, String> info = info();
			return info.isEmpty() || command("HSET lock:{0}:v1 node \"1 0 " + leaseTime + " 0 0 "
					+ info.get("master_replid") + " " + info.get("run_id") + "\"") != null;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Asks for the {@code INFO} of the server.
	 * @return its entries, none if they are refused
	 * @throws IOException if it cannot be reached
	 */
	public Map<String, String> info() throws IOException {
		return info(this.host, this.port);
	}

	/**
	 * Returns whether the {@code INFO} of the server has an entry, or {@code false} if
	 * the server closes the connection, as it does when a Sentinel changes its role.
	 */
	public boolean reports(String key, String value) {
		try {
			return value.equals(info().get(key));
		}
		catch (IOException ex) {
			return false;
		}
	}

	static Map<String, String> info(String host, int port) throws IOException {
		try (Socket socket = connect(host, port)) {
			BufferedReader reader = new BufferedReader(
					new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
			socket.getOutputStream().write("INFO\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII));
			Map<String, String> info = new HashMap<>();
			for (String line = reader.readLine(); !"+PONG".equals(line); line = reader.readLine()) {
				if (line == null) {
					throw new EOFException("The server has closed the connection");
				}
				if (line.startsWith("-")) {
					return Map.of();
				}
				String[] entry = line.split(":", 2);
				info.put(entry[0], entry[entry.length - 1]);
			}
			return info;
		}
	}

	/**
	 * Starts a server on a free port and waits until it answers.
	 * @param options further options, such as {@code --requirepass secret}
	 * @return the server
	 */
	public static RedisServer start(String... options) {
		return start(RedisBinary.preferred(), options);
	}

	/**
	 * Borrows an empty server that votes. Closing it leaves the process running for the
	 * next test of this JVM, so a test that changes the configuration, the users or the
	 * replication has to {@linkplain #start(String...) start} a server of its own.
	 * @return the server, which nobody else uses until it is closed
	 */
	public static RedisServer shared() {
		RedisServer server = idle.poll();
		if (server == null) {
			server = startProcessOrContainer();
			Runtime.getRuntime().addShutdownHook(new Thread(server::destroy));
			server.reusable = true;
		}
		else {
			List.of("CONFIG SET hz 10", "CLIENT KILL TYPE normal", "CLIENT KILL TYPE pubsub", "FLUSHALL",
					"SCRIPT FLUSH")
				.forEach(server::execute);
			server.letVote();
			server.execute("CONFIG RESETSTAT");
		}
		return server;
	}

	private static RedisServer startProcessOrContainer() {
		try {
			return start();
		}
		catch (UnsupportedPlatformException ex) {
			return start(null, Containers.startRedis(ex), List.of());
		}
	}

	private Process process() {
		if (this.process == null) {
			throw new UnsupportedPlatformException("A Redis server in a container cannot be paused or killed");
		}
		return this.process;
	}

	/**
	 * Starts a server of a certain version and waits until it answers.
	 * @param binary the program
	 * @param options further options
	 * @return the server
	 */
	public static RedisServer start(RedisBinary binary, String... options) {
		return start(binary, FreePorts.next(), List.of(options));
	}

	/**
	 * Starts a server on a certain port and waits until it answers.
	 * @param port the port
	 * @param options further options
	 * @return the server
	 * @throws IllegalStateException if it does not start, for instance as the port is in
	 * use
	 */
	public static RedisServer startOn(int port, String... options) {
		return start(RedisBinary.preferred(), port, List.of(options));
	}

	/**
	 * Starts a member of a Redis Cluster, with a slot for each key unless it is to share
	 * them.
	 * @param alone whether it has all slots
	 * @return the server
	 */
	public static RedisServer startMember(boolean alone) {
		// It also listens on the port 10,000 above
		RedisServer member = startOn(FreePorts.nextWithOneAbove(10_000), "--cluster-enabled", "yes");
		if (alone) {
			member.addSlots(0, SLOTS / 2);
			member.addSlots(SLOTS / 2, SLOTS);
		}
		return member;
	}

	/**
	 * Gives slots to a member of a Redis Cluster.
	 * @param from the first
	 * @param to the one after the last, at most half of all later, as a command has its
	 * limits
	 */
	public void addSlots(int from, int to) {
		execute("CLUSTER ADDSLOTS "
				+ IntStream.range(from, to).mapToObj(Integer::toString).collect(Collectors.joining(" ")));
	}

	private static RedisServer start(@Nullable RedisBinary binary, int port, List<String> options) {
		try {
			return new RedisServer(binary, port, options);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Process launch(RedisBinary program) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(program.path(), "--port", Integer.toString(this.port), "--bind", this.host, "--save", "",
						"--appendonly", "no", "--maxmemory-policy", "noeviction", "--dir", this.directory.toString()));
		command.addAll(this.options);
		Process launched = new ProcessBuilder(Lifeline.tie(command)).redirectErrorStream(true)
			.redirectOutput(this.directory.resolve("redis.out").toFile())
			.start();
		Await.until("redis-server on port " + this.port + " answers", () -> {
			if (!launched.isAlive()) {
				throw new IllegalStateException("redis-server did not start: " + output());
			}
			return answers();
		});
		return launched;
	}

	private String output() {
		try {
			return Files.readString(this.directory.resolve("redis.out"));
		}
		catch (IOException ex) {
			return ex.toString();
		}
	}

	// A server that wants a password answers, too
	private boolean answers() {
		try {
			String reply = command("PING");
			return reply.startsWith("+PONG") || reply.startsWith("-NOAUTH");
		}
		catch (IOException ex) {
			return false;
		}
	}

	private String command(String line) throws IOException {
		return command(this.host, this.port, line);
	}

	static String command(int port, String line) throws IOException {
		return command(ServerProcesses.HOST, port, line);
	}

	private static String command(String host, int port, String line) throws IOException {
		try (Socket socket = connect(host, port)) {
			socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
			BufferedReader reader = new BufferedReader(
					new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
			String reply = reader.readLine();
			return (reply != null) ? reply : "";
		}
	}

	private static Socket connect(String host, int port) throws IOException {
		Socket socket = new Socket();
		socket.connect(new InetSocketAddress(host, port), TestTimeouts.MILLIS);
		socket.setSoTimeout(TestTimeouts.MILLIS);
		return socket;
	}

	/**
	 * The IP address.
	 * @return 127.0.0.1, unless the server was {@linkplain #restartAt moved}
	 */
	public String host() {
		return this.host;
	}

	/**
	 * The port.
	 * @return the port at the server's address
	 */
	public int port() {
		return this.port;
	}

	/**
	 * The address as a Redis URI, without credentials.
	 * @return the URI
	 */
	public String uri() {
		return "redis://" + this.host + ":" + this.port;
	}

	/**
	 * The working directory, where the server keeps its data if it was told to.
	 * @return the directory
	 */
	public Path directory() {
		return this.directory;
	}

	/**
	 * The process ID.
	 * @return the ID
	 */
	public long pid() {
		return process().pid();
	}

	/**
	 * The end of the process that serves now.
	 * @return completed when it has ended, for whatever reason
	 */
	public CompletableFuture<?> onExit() {
		return process().onExit();
	}

	/**
	 * Stops the process without ending it: connections stay open, answers do not come.
	 */
	public void pause() {
		Signals.pause(process());
		this.reusable = false;
	}

	/**
	 * Lets a paused process continue.
	 */
	public void resume() {
		Signals.resume(process());
	}

	/**
	 * Kills the process, paused or not, and waits for its end. Its data is lost unless it
	 * was told to keep it.
	 */
	public void kill() {
		Signals.kill(process());
		this.reusable = false;
	}

	/**
	 * Starts the server again on the same port, after killing it if need be; empty,
	 * unless it was told to keep its data.
	 */
	public void restart() {
		kill();
		try {
			this.process = launch(Objects.requireNonNull(this.binary));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Restarts the server at another address, with the same port and directory.
	 * @param host an address of the loopback interface, such as 127.0.0.2 on Linux
	 */
	public void restartAt(String host) {
		this.host = host;
		restart();
	}

	/**
	 * Deletes all data.
	 */
	public void flushAll() {
		execute("FLUSHALL");
	}

	/**
	 * Runs a command without blanks in its arguments.
	 * @param line the command and its arguments
	 * @return the first line of the reply, as Redis wrote it
	 */
	public String execute(String line) {
		try {
			String reply = command(line);
			if (reply.startsWith("-")) {
				throw new IllegalStateException(reply);
			}
			return reply;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Whether the process runs.
	 * @return {@code true} if so, also if it is paused
	 */
	public boolean isRunning() {
		return this.process == null || this.process.isAlive();
	}

	@Override
	public void close() {
		if (this.reusable && isRunning()) {
			if (!idle.contains(this)) {
				// Until it is borrowed again, it need not wake up ten times a second
				execute("CONFIG SET hz 1");
				idle.push(this);
			}
			return;
		}
		destroy();
	}

	private void destroy() {
		if (this.process != null) {
			kill();
		}
		Directories.delete(this.directory);
	}

}
