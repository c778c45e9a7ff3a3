package io.quorumlock.sample.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.quorumlock.sample.Console;
import io.quorumlock.sample.control.ControlRoom;
import io.quorumlock.sample.control.Machinery;
import io.quorumlock.sample.control.NodeAction;
import io.quorumlock.sample.control.NodeProcess;
import io.quorumlock.sample.instance.InstanceMain;
import io.quorumlock.sample.launcher.LauncherSettings.Store;
import io.quorumlock.sample.report.ReportLine;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.FileSystemUtils;

/**
 * Starts and owns all processes of the sample. {@link #close()} ends everything that has
 * been started, and may be called at any moment.
 */
final class Ensemble implements Machinery, AutoCloseable {

	// Maven kills whatever still runs five seconds after Ctrl-C
	private static final int SECONDS_TO_END = 3;

	private final LauncherSettings settings;

	private final Path directory;

	private final Map<String, Node> nodes = new ConcurrentSkipListMap<>();

	private final Map<String, ChildJvm> instances = new LinkedHashMap<>();

	private final CompletableFuture<String> failure = new CompletableFuture<>();

	private @Nullable String mongoUri;

	private @Nullable Database database;

	private @Nullable ControlRoom controlRoom;

	private boolean closed;

	Ensemble(LauncherSettings settings) {
		this.settings = settings;
		try {
			this.directory = Files.createTempDirectory("quorum-lock-sample");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	List<Node> startNodes() {
		if (this.settings.store() == Store.POSTGRESQL) {
			unlessClosed(() -> this.nodes.put("postgresql", new PostgresNode("postgresql")));
		}
		if (this.settings.store() == Store.MONGODB) {
			unlessClosed(this::startMongoDb);
		}
		for (int port : this.settings.redisPorts()) {
			unlessClosed(() -> {
				String name = "redis-" + (this.nodes.size() + 1);
				this.nodes.put(name, new RedisNode(name, port));
			});
		}
		return allNodes();
	}

	private void startMongoDb() {
		MongoReplicaSet replicaSet = MongoNode.startReplicaSet(this.settings.nodes());
		this.mongoUri = replicaSet.uri("sample");
		for (MongoServer member : replicaSet.members()) {
			String name = "mongodb-" + (this.nodes.size() + 1);
			this.nodes.put(name, new MongoNode(name, member));
		}
	}

	void openControlRoom() {
		unlessClosed(() -> {
			this.database = this.settings.ownDatabase() ? Database.start() : null;
			Map<String, String> properties = stores();
			properties.put("server.port", Integer.toString(this.settings.httpPort()));
			try {
				this.controlRoom = ControlRoom.open(this, properties, this.settings.arguments());
			}
			catch (RuntimeException ex) {
				throw new LaunchException("The control room cannot be opened: "
						+ NestedExceptionUtils.getMostSpecificCause(ex).getMessage(), ex);
			}
		});
	}

	/** Returns the properties that say where the data and the locks are kept. */
	private Map<String, String> stores() {
		Map<String, String> properties = new LinkedHashMap<>();
		allNodes().forEach((node) -> properties.putAll(node.datasource()));
		if (this.database != null) {
			properties.putAll(this.database.properties());
		}
		if (this.mongoUri != null) {
			properties.put("lock.nodes", this.mongoUri);
		}
		if (this.settings.store() == Store.REDIS) {
			properties.put("lock.nodes",
					allNodes().stream().map((node) -> "redis://" + node.address()).collect(Collectors.joining(",")));
		}
		return properties;
	}

	void startInstances() {
		LauncherSettings.INSTANCES.forEach((name) -> unlessClosed(() -> startInstance(name)));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void startInstance(String name) {
		ChildJvm instance = command(name).start(name, (line) -> {
			ReportLine.read(line)
				.ifPresentOrElse((report) -> room().told(name, report), () -> Console.print(name + " │ " + line));
			return true;
		});
		this.instances.put(name, instance);
		room().started(name);
		instance.onExit().thenAccept((exitCode) -> instanceEnded(name, exitCode));
	}

	private ChildJvm.Builder command(String name) {
		List<String> options = new ArrayList<>(ChildJvm.SMALL);
		// Files that a killed instance leaves there are deleted with all others
		options.add("-Djava.io.tmpdir=" + this.directory);
		// Netty and Tomcat use features that the JDK warns of
		options.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
		ChildJvm.Builder command = ChildJvm.of(InstanceMain.class)
			.options(options)
			.arguments(this.settings.arguments())
			.errorsAsOutput();
		Map<String, String> properties = stores();
		properties.put("lock.instance-id", name);
		properties.put("server.port", Integer.toString(this.settings.httpPort(name)));
		// As environment variables, so that no list of processes shows the password
		properties.forEach((property, value) -> command
			.environment(property.replace('.', '_').replace("-", "").toUpperCase(Locale.ROOT), value));
		return command;
	}

	private synchronized void unlessClosed(Runnable start) {
		if (!this.closed) {
			start.run();
		}
	}

	// A killed instance is started again, as a container platform would do. An instance
	// that failed by itself ends the sample
	private synchronized void instanceEnded(String name, int exitCode) {
		if (this.closed) {
			return;
		}
		room().ended(name);
		if (exitCode == 1) {
			this.failure.complete("Instance " + name + " failed, see above. Everything is ended.");
			return;
		}
		Console.print(name + " │ has ended (exit code " + exitCode + ") and is started again");
		startInstance(name);
	}

	private ControlRoom room() {
		return Objects.requireNonNull(this.controlRoom);
	}

	@Override
	public Map<String, Integer> instances() {
		Map<String, Integer> ports = new LinkedHashMap<>();
		LauncherSettings.INSTANCES.forEach((name) -> ports.put(name, this.settings.httpPort(name)));
		return ports;
	}

	@Override
	public List<NodeProcess> nodes() {
		return allNodes().stream().map(Node::status).toList();
	}

	private List<Node> allNodes() {
		return List.copyOf(this.nodes.values());
	}

	@Override
	public void disturb(String node, NodeAction action) {
		Objects.requireNonNull(this.nodes.get(node), node).disturb(action);
	}

	@Override
	public void kill(String instance) {
		instance(instance).kill();
	}

	@Override
	public void tell(String instance, String command) {
		instance(instance).tell(command);
	}

	private synchronized ChildJvm instance(String name) {
		return Objects.requireNonNull(this.instances.get(name), name);
	}

	/**
	 * Waits until an instance fails.
	 * @return a message for the user
	 */
	String awaitFailure() {
		return this.failure.join();
	}

	@Override
	public void close() {
		synchronized (this) {
			this.closed = true;
		}
		// Stop the instances first, because they need the store to release their locks
		this.instances.values().forEach(ChildJvm::stop);
		CompletableFuture
			.allOf(this.instances.values().stream().map(ChildJvm::onExit).toArray(CompletableFuture[]::new))
			.completeOnTimeout(null, SECONDS_TO_END, TimeUnit.SECONDS)
			.join();
		this.instances.values().forEach(ChildJvm::kill);
		if (this.controlRoom != null) {
			this.controlRoom.close();
		}
		if (this.database != null) {
			this.database.close();
		}
		allNodes().forEach(Node::close);
		try {
			FileSystemUtils.deleteRecursively(this.directory);
		}
		catch (IOException ex) {
			// Left to the system's own cleaning of temporary files
		}
	}

}
