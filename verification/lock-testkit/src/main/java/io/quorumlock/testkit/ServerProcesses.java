package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BooleanSupplier;

/**
 * The processes and the temporary directory of a shared server. Both are removed when
 * this JVM ends.
 */
final class ServerProcesses {

	static final String HOST = "127.0.0.1";

	private final String name;

	private final Path directory;

	private final Deque<Process> newestFirst = new ConcurrentLinkedDeque<>();

	ServerProcesses(String name) {
		Platform.requireProcesses();
		this.name = name;
		try {
			this.directory = Files.createTempDirectory(name);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		Runtime.getRuntime().addShutdownHook(new Thread(this::remove));
	}

	static Path program(String name) {
		return Programs.find(name)
			.orElseThrow(() -> new IllegalStateException(name + " is not installed or may not be used. "
					+ "Run .ci/install, and annotate the test with @Installed(\"" + name + "\")."));
	}

	static boolean listens(int port) {
		try (Socket socket = new Socket(InetAddress.getAllByName(HOST)[0], port)) {
			return socket.isConnected();
		}
		catch (IOException ex) {
			return false;
		}
	}

	Path directory() {
		return this.directory;
	}

	Path write(String file, String text) {
		try {
			return Files.writeString(this.directory.resolve(file), text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Runs a command to its end, and fails with its output unless it succeeds. */
	void run(List<String> command) {
		Process process = start(command, Map.of());
		Await.until(command.get(0) + " has ended", () -> !process.isAlive());
		if (process.exitValue() != 0) {
			throw failure(process);
		}
	}

	/** Starts a server and waits until it is ready. Fails with its output if it ends. */
	void serve(List<String> command, Map<String, String> environment, BooleanSupplier ready) {
		Process process = start(Lifeline.tie(command), environment);
		Await.sparinglyUntil(command.get(0) + " is ready", () -> !process.isAlive() || ready.getAsBoolean());
		if (!process.isAlive()) {
			throw failure(process);
		}
	}

	private Process start(List<String> command, Map<String, String> environment) {
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(this.directory.resolve("output").toFile()));
		builder.environment().putAll(environment);
		try {
			Process process = builder.start();
			this.newestFirst.addFirst(process);
			return process;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns what the processes have printed so far. */
	String output() {
		try {
			return new String(Files.readAllBytes(this.directory.resolve("output")), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private IllegalStateException failure(Process process) {
		return new IllegalStateException(this.name + " ended with " + process.exitValue() + ":\n" + output());
	}

	/** Kills the processes, and deletes the directory. */
	void remove() {
		this.newestFirst.forEach(Signals::kill);
		Directories.delete(this.directory);
	}

}
