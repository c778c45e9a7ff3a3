package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

/**
 * A real PostgreSQL server on the loopback interface. It waits for its disk like any
 * other, can crash and come back, and can have a standby server. It ends soon after this
 * JVM at the latest. A test that does nothing to the server itself uses
 * {@link PostgresDatabase#create()} instead.
 * <p>
 * The server is the bundled one, unless {@code -Dpostgres.server} names another program
 * {@code postgres}, with {@code initdb} beside it.
 */
public final class PostgresServer implements PostgresDatabase {

	/**
	 * The setting that stays empty, so that the server has no Unix socket. A killed
	 * server leaves the lock file of that socket behind. Once another process has the ID
	 * in that file, no server starts on the same port.
	 */
	private static final String SOCKET_DIRECTORIES = "unix_socket_directories";

	private static final Map<String, String> OPTIONS = Map.of("max_connections", "250", "shared_buffers", "32MB",
			SOCKET_DIRECTORIES, "");

	private final Path data;

	private final int port;

	/** Without directory and port, to start it again. */
	private final List<String> command;

	private Process process;

	private PostgresServer(Path data, int port, List<String> command) throws IOException {
		this.data = data;
		this.port = port;
		this.command = command;
		this.process = launch();
	}

	/**
	 * Starts an empty server and waits until it answers.
	 * @return the server
	 */
	public static PostgresServer start() {
		return start(UnaryOperator.identity());
	}

	/**
	 * Starts an empty server with a clock of its own.
	 * @param clock the clock
	 * @return the server
	 */
	public static PostgresServer start(ServerClock clock) {
		return start(clock::in);
	}

	/**
	 * Starts an empty server that accepts a certain number of connections.
	 * @param maxConnections the value of {@code max_connections}
	 * @return the server
	 */
	public static PostgresServer startWithMaxConnections(int maxConnections) {
		return start((command) -> {
			List<String> extended = new ArrayList<>(command);
			// Of two values for a setting, the server takes the later one
			extended.addAll(List.of("-c", "max_connections=" + maxConnections));
			return extended;
		});
	}

	private static PostgresServer start(UnaryOperator<List<String>> wrapper) {
		Platform.requireProcesses();
		int port = FreePorts.next();
		try {
			Path data = Files.createTempDirectory("postgres").resolve("data");
			boolean restored = DataTemplates.restore("postgres", data);
			String program = System.getProperty("postgres.server", "");
			if (program.isEmpty()) {
				program = initializeBundled(data, port);
			}
			else if (!restored) {
				initialize(Path.of(program).resolveSibling("initdb"), data);
			}
			if (!restored) {
				DataTemplates.save("postgres", data);
			}
			List<String> command = withoutRoot(program);
			OPTIONS.forEach((name, value) -> command.addAll(List.of("-c", name + "=" + value)));
			PostgresServer server = new PostgresServer(data, port, wrapper.apply(command));
			ServerVersions.check("postgresql", () -> ServerVersions.ofDatabase(server.url()));
			return server;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Starts and stops the bundled server, which unpacks it and creates missing data.
	 * @return the program of the server
	 */
	@SuppressWarnings("try")
	private static String initializeBundled(Path data, int port) throws IOException {
		EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder()
			.setDataDirectory(data)
			.setCleanDataDirectory(false)
			.setRegisterShutdownHook(false)
			.setPort(port)
			.setServerConfig(SOCKET_DIRECTORIES, "")
			.setPGStartupWait(TestTimeouts.LIMIT);
		try (EmbeddedPostgres first = builder.start()) {
			return postmaster(data).info().command().orElseThrow();
		}
		catch (IllegalStateException ex) {
			// There are no programs for this platform, or initdb refuses to run as root
			Directories.delete(Objects.requireNonNull(data.getParent()));
			throw new UnsupportedPlatformException("The bundled PostgreSQL does not run here: " + ex.getMessage());
		}
	}

	private static void initialize(Path initdb, Path data) {
		List<String> command = withoutRoot(initdb.toString());
		command.addAll(List.of("--auth=trust", "--username=postgres", "--encoding=UTF-8", "--pgdata=" + data));
		InstalledServer.run(Objects.requireNonNull(data.getParent()), command);
	}

	/** The programs of PostgreSQL refuse to run as root. */
	private static List<String> withoutRoot(String program) {
		List<String> command = new ArrayList<>();
		if ("root".equals(System.getProperty("user.name"))) {
			command.addAll(List.of("unshare", "-U"));
		}
		command.add(program);
		return command;
	}

	private static ProcessHandle postmaster(Path data) throws IOException {
		long pid = Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0).strip());
		return ProcessHandle.of(pid).orElseThrow();
	}

	@Override
	public int port() {
		return this.port;
	}

	@Override
	public String name() {
		return "postgres";
	}

	/**
	 * The process ID.
	 * @return the ID
	 */
	public long pid() {
		return this.process.pid();
	}

	/**
	 * Whether the process runs.
	 * @return {@code true} if so
	 */
	public boolean isRunning() {
		return this.process.isAlive();
	}

	/** Kills the server, which loses whatever is not on its disk. */
	public void crash() {
		Signals.killWithChildren(this.process);
	}

	/** Stops the server as an administrator does, without waiting for its clients. */
	public void stop() {
		Signals.interrupt(this.process);
		Await.until("PostgreSQL has ended", () -> !isRunning());
	}

	/** Starts the server again, with the data that it had on its disk. */
	public void restart() {
		try {
			this.process = launch();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Copies the data of the server, which has to be stopped.
	 * @return puts the copy in the place of the data, once, while the server is stopped
	 */
	public Runnable backUp() {
		Path backup = this.data.resolveSibling("backup");
		try {
			copy(this.data, backup);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return () -> {
			try {
				Files.move(this.data, this.data.resolveSibling("former"));
				Files.move(backup, this.data);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		};
	}

	private Process launch() throws IOException {
		List<String> complete = new ArrayList<>(this.command);
		complete.addAll(List.of("-D", this.data.toString(), "-p", Integer.toString(this.port)));
		Process launched = new ProcessBuilder(Lifeline.tie(complete)).redirectErrorStream(true)
			.redirectOutput(this.data.resolveSibling("postgres.out").toFile())
			.start();
		Await.until("PostgreSQL answers", this::answers);
		return launched;
	}

	private boolean answers() {
		try (Connection connection = dataSource().getConnection()) {
			return connection.isValid(0);
		}
		catch (SQLException ex) {
			return false;
		}
	}

	/**
	 * Starts a server that follows this one, until it is promoted.
	 * @return the standby server
	 */
	public PostgresServer standby() {
		return standbyOn(FreePorts.next());
	}

	/**
	 * Starts a server on a certain port that follows this one, until it is promoted.
	 * @param standbyPort the port, such as that of a server that was closed
	 * @return the standby server
	 */
	public PostgresServer standbyOn(int standbyPort) {
		try (Connection connection = dataSource().getConnection(); Statement statement = connection.createStatement()) {
			Path copy = Files.createTempDirectory("postgres").resolve("data");
			boolean renamed = connection.getMetaData().getDatabaseMajorVersion() >= 15;
			statement.execute(renamed ? "select pg_backup_start('standby', true)"
					: "select pg_start_backup('standby', true, false)");
			copy(this.data, copy);
			statement.execute(renamed ? "select pg_backup_stop(false)" : "select pg_stop_backup(false, false)");
			Files.deleteIfExists(copy.resolve("postmaster.pid"));
			Files.createFile(copy.resolve("standby.signal"));
			List<String> following = new ArrayList<>(this.command);
			following.addAll(List.of("-c", "primary_conninfo=host=127.0.0.1 port=" + this.port + " user=postgres"));
			return new PostgresServer(copy, standbyPort, following);
		}
		catch (SQLException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Makes a standby server take over. */
	public void promote() {
		execute("select pg_promote()");
	}

	private static void copy(Path from, Path to) throws IOException {
		Files.walkFileTree(from, new SimpleFileVisitor<>() {

			@Override
			public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
					throws IOException {
				Files.createDirectory(to.resolve(from.relativize(directory)),
						PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
				return FileVisitResult.CONTINUE;
			}

			@Override
			public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
				Files.copy(file, to.resolve(from.relativize(file)));
				return FileVisitResult.CONTINUE;
			}

			@Override
			public FileVisitResult visitFileFailed(Path file, IOException failure) {
				// Removed by the server in the meantime
				return FileVisitResult.CONTINUE;
			}

		});
	}

	/** Ends the server, unless it has crashed, and deletes its data. */
	@Override
	public void close() {
		if (isRunning()) {
			crash();
		}
		Directories.delete(Objects.requireNonNull(this.data.getParent()));
	}

}
