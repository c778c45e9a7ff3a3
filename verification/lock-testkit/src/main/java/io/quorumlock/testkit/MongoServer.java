package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * A MongoDB server on the loopback interface, which keeps its port across restarts. Tests
 * that need it carry the annotation {@code @Installed("mongod")}, and their module brings
 * the driver. A test that does nothing to the server itself uses
 * {@link MongoReplicaSet#shared()} instead.
 */
public final class MongoServer implements AutoCloseable {

	private final int port = FreePorts.next();

	private final Path directory;

	private final List<String> command;

	private volatile Process process;

	private @Nullable MongoClient client;

	/** Launches a server, and does not wait for it. */
	MongoServer(UnaryOperator<List<String>> wrapper, String... options) {
		this("mongod", wrapper, options);
	}

	private MongoServer(String name, UnaryOperator<List<String>> wrapper, String... options) {
		try {
			this.directory = Files.createTempDirectory("mongodb");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		List<String> program = new ArrayList<>(
				List.of(Programs.find(name).orElseThrow().toString(), "--port=" + this.port, "--bind_ip=127.0.0.1",
						"--nounixsocket", "--quiet", "--setParameter=diagnosticDataCollectionEnabled=false"));
		if (name.equals("mongod")) {
			program.addAll(List.of("--dbpath=" + this.directory, "--wiredTigerCacheSizeGB=0.25"));
		}
		program.addAll(List.of(options));
		this.command = wrapper.apply(program);
		this.process = launch();
	}

	/**
	 * Starts a single server, which belongs to no replica set.
	 * @param options further options of the server
	 * @return the server
	 */
	public static MongoServer start(String... options) {
		return new MongoServer(UnaryOperator.identity(), options).awaitListening();
	}

	/**
	 * Starts a single server with a clock of its own. Needs a C compiler.
	 * @param clock the clock
	 * @return the server
	 */
	public static MongoServer start(ServerClock clock) {
		return new MongoServer(clock::inMongoDb).awaitListening();
	}

	/** Launches a router for a config server, and does not wait for it. */
	static MongoServer router(MongoReplicaSet config, UnaryOperator<List<String>> wrapper) {
		return new MongoServer("mongos", wrapper, "--configdb=" + config.seedList());
	}

	private Process launch() {
		try {
			return new ProcessBuilder(Lifeline.tie(this.command)).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
				.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Path log() {
		return this.directory.resolve("mongod.out");
	}

	MongoServer awaitListening() {
		Await.sparinglyUntil("MongoDB listens", this::listens);
		return this;
	}

	private boolean listens() {
		if (!this.process.isAlive()) {
			throw new IllegalStateException("MongoDB ended with " + this.process.exitValue() + ", see " + log());
		}
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.port)) {
			return socket.isConnected();
		}
		catch (IOException ex) {
			return false;
		}
	}

	public int port() {
		return this.port;
	}

	public long pid() {
		return this.process.pid();
	}

	public boolean isAlive() {
		return this.process.isAlive();
	}

	/** Returns the host and the port. */
	public String address() {
		return "127.0.0.1:" + this.port;
	}

	/** Returns a URI for this server alone, which names no database. */
	public String uri() {
		return "mongodb://" + address();
	}

	/** Returns a client without login or TLS, which is closed with the server. */
	public synchronized MongoClient client() {
		if (this.client == null) {
			this.client = MongoClients.create(uri() + "/?serverSelectionTimeoutMS=" + TestTimeouts.MILLIS);
		}
		return this.client;
	}

	/**
	 * Runs a command on the database {@code admin}.
	 * @param json the command
	 * @return the answer
	 */
	public Document admin(String json) {
		return client().getDatabase("admin").runCommand(Document.parse(json));
	}

	/** Freezes the server, whose connections stay open. */
	public void pause() {
		Signals.pause(this.process);
	}

	public void resume() {
		Signals.resume(this.process);
	}

	/** Kills the server. Its data stays for a restart. */
	public void crash() {
		Signals.kill(this.process);
		closeClient();
	}

	/** Starts the server again with its data. If it is running, it is killed first. */
	public void restart() {
		crash();
		this.process = launch();
		awaitListening();
	}

	/** Kills the server, and starts it again without any data. */
	public void restartEmpty() {
		crash();
		Directories.delete(this.directory);
		try {
			Files.createDirectory(this.directory);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		restart();
	}

	private synchronized void closeClient() {
		if (this.client != null) {
			// The driver may wait for the dead server, in order to end its sessions
			Thread closing = new Thread(this.client::close, "mongodb-client-close");
			closing.setDaemon(true);
			closing.start();
			this.client = null;
		}
	}

	@Override
	public void close() {
		crash();
		Directories.delete(this.directory);
	}

}
