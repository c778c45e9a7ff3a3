package io.quorumlock.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Another JVM on the class path of this one, which is told what to do on its standard
 * input and answers on its standard output, line by line. Its main class has to return
 * when its input ends, so that no process is left behind if this JVM is killed.
 */
public final class ChildJvm implements AutoCloseable {

	/** The last reply, once the process has ended. */
	public static final String ENDED = "(ended)";

	/** JVM options for a quick start. */
	public static final List<String> QUICK = quickOptionsAnd();

	/** JVM options for a quick start and little memory. */
	public static final List<String> SMALL = quickOptionsAnd("-Xmx128m");

	private final String name;

	private final Process process;

	private final PrintWriter input;

	private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();

	private final CompletableFuture<Integer> exit = new CompletableFuture<>();

	private volatile String lastLine = "(none)";

	private ChildJvm(String name, Process process, Predicate<String> listener) {
		this.name = name;
		this.process = process;
		this.input = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
		Thread reader = new Thread(() -> read(listener), "output-of-" + name);
		reader.setDaemon(true);
		reader.start();
	}

	private static List<String> quickOptionsAnd(String... more) {
		List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
				"-XX:MetaspaceSize=512m", "-Dspring.backgroundpreinitializer.ignore=true"));
		options.addAll(List.of(more));
		return List.copyOf(options);
	}

	/**
	 * Prepares the command. Arguments of the main class can be added to it.
	 * @param mainClass what to run
	 * @param options options of the JVM
	 * @return the builder of the process
	 */
	public static ProcessBuilder command(Class<?> mainClass, List<String> options) {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(options);
		command.add(mainClass.getName());
		ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
		// Not an argument, so that a list of processes stays readable
		builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
		return builder;
	}

	/**
	 * Starts a JVM without waiting for it.
	 * @param name its name in messages
	 * @param command the command
	 * @return the JVM
	 */
	public static ChildJvm start(String name, ProcessBuilder command) {
		return start(name, command, (line) -> false);
	}

	/**
	 * Starts a JVM without waiting for it.
	 * @param name its name in messages
	 * @param command the command
	 * @param listener called with each line, on a thread of its own; returns {@code true}
	 * if the line is not a reply
	 * @return the JVM
	 */
	public static ChildJvm start(String name, ProcessBuilder command, Predicate<String> listener) {
		try {
			return new ChildJvm(name, command.start(), listener);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void read(Predicate<String> listener) {
		try (BufferedReader reader = this.process.inputReader(StandardCharsets.UTF_8)) {
			reader.lines().forEach((line) -> {
				this.lastLine = line;
				if (!listener.test(line)) {
					this.replies.add(line);
				}
			});
		}
		catch (IOException | UncheckedIOException ex) {
			// The process was killed
		}
		this.replies.add(ENDED);
		this.exit.complete(this.process.onExit().join().exitValue());
	}

	/**
	 * The process ID.
	 * @return the ID
	 */
	public long pid() {
		return this.process.pid();
	}

	/**
	 * The end of the process.
	 * @return completed with the exit code after the last line was read
	 */
	public CompletableFuture<Integer> onExit() {
		return this.exit.copy();
	}

	/**
	 * Sends a line without waiting for a reply. Has no effect if the process has ended.
	 * @param line the line
	 */
	public void tell(String line) {
		this.input.println(line);
	}

	/**
	 * Waits for the next reply.
	 * @return the line, or {@link #ENDED}
	 */
	public String reply() {
		try {
			String reply = this.replies.poll(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS);
			if (reply == null) {
				throw new AssertionError(describeSilence());
			}
			return reply;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(describeSilence(), ex);
		}
	}

	private String describeSilence() {
		return this.name + " did not reply. Its last line was: " + this.lastLine;
	}

	/**
	 * Sends a line and waits for the next reply.
	 * @param line the line
	 * @return the reply
	 */
	public String ask(String line) {
		tell(line);
		return reply();
	}

	/**
	 * Waits for the next reply, which has to be the expected one.
	 * @param expected the reply
	 */
	public void expect(String expected) {
		String actual = reply();
		if (!actual.equals(expected)) {
			throw new AssertionError("Expected '" + expected + "' from " + this.name + ", but got '" + actual + "'");
		}
	}

	/**
	 * Stops the process without ending it.
	 * @return when the signal was sent, on the monotonic clock
	 */
	public long pause() {
		return Signals.pause(this.process);
	}

	/**
	 * Lets a paused process continue.
	 * @return when the signal was sent, on the monotonic clock
	 */
	public long resume() {
		return Signals.resume(this.process);
	}

	/**
	 * Ends the process as {@code kill -9} does, and waits for its end.
	 * @return when the signal was sent, on the monotonic clock
	 */
	public long kill() {
		return Signals.kill(this.process);
	}

	/**
	 * Ends the input of the process, which then ends by itself.
	 */
	public void stop() {
		this.input.close();
	}

	/**
	 * Stops the process and waits for its end.
	 * @throws AssertionError if it has to be killed
	 */
	@Override
	public void close() {
		stop();
		try {
			if (!this.process.waitFor(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS)) {
				kill();
				throw new AssertionError(this.name + " did not end within " + TestTimeouts.LIMIT);
			}
		}
		catch (InterruptedException ex) {
			kill();
			Thread.currentThread().interrupt();
		}
	}

}
