package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A server whose program is installed on this machine. Tests that need it carry the
 * annotation {@code @Installed}. A test that does nothing to the server itself uses
 * {@link SharedDatabases} instead.
 */
public final class InstalledServer implements AutoCloseable {

	private final List<String> command;

	private final String url;

	private final Path directory;

	private Process process;

	private InstalledServer(List<String> command, Path directory, String url) {
		this.directory = directory;
		this.command = command;
		this.url = url;
		this.process = launch();
	}

	/**
	 * Starts PgBouncer, which shares connections to a server between transactions.
	 * @param database the database that it leads to
	 * @return the pooler
	 */
	public static InstalledServer pgBouncer(PostgresDatabase database) {
		int port = FreePorts.next();
		Path directory = directory("pgbouncer");
		Path configuration = directory.resolve("pgbouncer.ini");
		write(configuration, """
				[databases]
				postgres = host=127.0.0.1 port=%d dbname=%s user=postgres
				[pgbouncer]
				listen_addr = 127.0.0.1
				listen_port = %d
				auth_type = any
				pool_mode = transaction
				default_pool_size = 3
				ignore_startup_parameters = extra_float_digits
				unix_socket_dir =
				""".formatted(database.port(), database.name(), port));
		List<String> command = new ArrayList<>(List.of(Programs.find("pgbouncer").orElseThrow().toString()));
		if (isRoot()) {
			command.addAll(List.of("-u", "nobody"));
		}
		command.add(configuration.toString());
		return new InstalledServer(command, directory,
				"jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres&sslmode=disable");
	}

	/**
	 * Starts MariaDB with an empty database.
	 * @param options further options of the server
	 * @return the server
	 */
	public static InstalledServer mariaDb(String... options) {
		return mariaDb(UnaryOperator.identity(), options);
	}

	/**
	 * Starts MariaDB with an empty database and a clock of its own.
	 * @param clock the clock
	 * @return the server
	 */
	public static InstalledServer mariaDb(ServerClock clock) {
		return mariaDb(clock::in);
	}

	static InstalledServer mariaDb(UnaryOperator<List<String>> wrapper, String... options) {
		Path directory = directory("mariadb");
		initialize("mariadb", directory,
				command("mariadb-install-db", directory, "--auth-root-authentication-method=normal", "--skip-test-db"));
		return serve("mariadb", wrapper.apply(command("mariadbd", directory, options)), directory);
	}

	/**
	 * Starts another MariaDB with a copy of the data, for which this one is restarted.
	 */
	InstalledServer copy(UnaryOperator<List<String>> wrapper, String... options) {
		Path copy = directory("mariadb");
		this.process.destroy();
		this.process.onExit().join();
		run(copy, List.of("cp", "-R", this.directory.resolve("data").toString(), copy.toString()));
		this.process = launch();
		return serve("mariadb", wrapper.apply(command("mariadbd", copy, options)), copy);
	}

	/**
	 * Starts MySQL with an empty database.
	 * @param options further options of the server
	 * @return the server
	 */
	public static InstalledServer mySql(String... options) {
		Path directory = directory("mysql");
		initialize("mysql", directory, command("mysqld", directory, "--initialize-insecure"));
		List<String> command = command("mysqld", directory, options);
		command.add("--loose-mysqlx=off");
		return serve("mysql", command, directory);
	}

	private static void initialize(String product, Path directory, List<String> command) {
		Path data = directory.resolve("data");
		if (!DataTemplates.restore(product, data)) {
			run(directory, command);
			DataTemplates.save(product, data);
		}
	}

	private static List<String> command(String program, Path directory, String... options) {
		List<String> command = new ArrayList<>(List.of(Programs.find(program).orElseThrow().toString(), "--no-defaults",
				"--datadir=" + directory.resolve("data")));
		command.addAll(List.of(options));
		return command;
	}

	private static InstalledServer serve(String driver, List<String> program, Path directory) {
		int port = FreePorts.next();
		List<String> command = new ArrayList<>(program);
		command.addAll(List.of("--port=" + port, "--bind-address=127.0.0.1", "--tmpdir=" + directory,
				"--socket=" + directory.resolve("socket"), "--pid-file=" + directory.resolve("pid")));
		if (isRoot()) {
			command.add("--user=root");
		}
		InstalledServer server = new InstalledServer(command, directory,
				"jdbc:" + driver + "://127.0.0.1:" + port + "/locks?user=root&createDatabaseIfNotExist=true");
		ServerVersions.check(driver, () -> ServerVersions.ofDatabase(server.url));
		return server;
	}

	private static boolean isRoot() {
		return "root".equals(System.getProperty("user.name"));
	}

	private static Path directory(String name) {
		try {
			Path directory = Files.createTempDirectory(name);
			return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void write(Path file, String text) {
		try {
			Files.writeString(file, text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static void run(Path directory, List<String> command) {
		try {
			ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectOutput(directory.resolve("install.out").toFile());
			// A server that starts removes the temporary tables of others
			process.environment().put("TMPDIR", directory.toString());
			int exit = process.start().waitFor();
			if (exit != 0) {
				throw new IllegalStateException(command + " ended with " + exit + ", see " + directory);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	private Process launch() {
		try {
			Process launched = new ProcessBuilder(Lifeline.tie(this.command)).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.start();
			Await.sparinglyUntil(this.command.get(0) + " answers", this::answers);
			return launched;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private boolean answers() {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			return connection.isValid(0);
		}
		catch (SQLException ex) {
			return false;
		}
	}

	/**
	 * The address for the driver, with the user.
	 * @return the URL
	 */
	public String url() {
		return this.url;
	}

	/**
	 * Returns the address of another database on this MariaDB or MySQL server.
	 * @param database the name of the database
	 * @return the URL, whose first connection creates the database
	 */
	public String url(String database) {
		return this.url.replace("/locks?", "/" + database + "?");
	}

	/**
	 * The process ID.
	 * @return the ID
	 */
	public long pid() {
		return this.process.pid();
	}

	/** Stops the server as an administrator does, and starts it again with its data. */
	public void restart() {
		this.process.destroy();
		this.process.onExit().join();
		this.process = launch();
	}

	/**
	 * Kills the server. Its data stays for a restart.
	 */
	public void crash() {
		Signals.kill(this.process);
	}

	@Override
	public void close() {
		crash();
		Directories.delete(this.directory);
	}

}
