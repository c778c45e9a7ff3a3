package io.quorumlock.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Starts, reads, signals and stops another JVM, which is told what to do on its standard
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

	/** JVM options that shorten the start further, because no class is verified. */
	public static final List<String> UNVERIFIED = List.of("-XX:+UnlockDiagnosticVMOptions",
			"-XX:-BytecodeVerificationRemote");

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
	 * Begins to describe a JVM.
	 * @param mainClass what to run
	 * @return the builder
	 */
	public static Builder of(Class<?> mainClass) {
		return of(mainClass.getName());
	}

	/**
	 * Begins to describe a JVM whose main class is on another class path.
	 * @param mainClass the name of the class
	 * @return the builder
	 */
	public static Builder of(String mainClass) {
		return new Builder(mainClass);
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
	 * The processor time that the process has used.
	 * @return the time, or zero if the process has ended
	 */
	public Duration processorTime() {
		return this.process.info().totalCpuDuration().orElse(Duration.ZERO);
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
	 * Kills the process if it still runs, and waits until the listener gets no more
	 * lines.
	 */
	public void discard() {
		kill();
		this.exit.join();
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

	/**
	 * Describes a JVM, and can start it several times. By default, the JVM has the class
	 * path and the standard error of this one.
	 */
	public static final class Builder {

		private final ProcessBuilder process = new ProcessBuilder().redirectError(Redirect.INHERIT);

		private final List<String> options = new ArrayList<>();

		private final List<String> arguments = new ArrayList<>();

		private final String mainClass;

		private List<String> wrapper = List.of();

		private Path java = Path.of(System.getProperty("java.home"), "bin", "java");

		private Builder(String mainClass) {
			this.mainClass = mainClass;
			classPath(System.getProperty("java.class.path"));
		}

		public Builder options(String... options) {
			return options(List.of(options));
		}

		/** Adds options of the JVM. */
		public Builder options(List<String> options) {
			this.options.addAll(options);
			return this;
		}

		public Builder arguments(String... arguments) {
			return arguments(List.of(arguments));
		}

		/** Adds arguments of the main class. */
		public Builder arguments(List<String> arguments) {
			this.arguments.addAll(arguments);
			return this;
		}

		/** Adds properties of Spring Boot, each in the form {@code name=value}. */
		public Builder properties(List<String> properties) {
			return arguments(properties.stream().map("--"::concat).toList());
		}

		/** Sets the class path as a variable, which keeps lists of processes short. */
		public Builder classPath(String classPath) {
			return environment("CLASSPATH", classPath);
		}

		public Builder environment(String name, String value) {
			this.process.environment().put(name, value);
			return this;
		}

		public Builder errorsTo(Redirect destination) {
			this.process.redirectError(destination);
			return this;
		}

		/** Treats the lines of the standard error like those of the output. */
		public Builder errorsAsOutput() {
			this.process.redirectErrorStream(true);
			return this;
		}

		/** Replaces the program {@code java} of this JVM. */
		public Builder java(Path program) {
			this.java = program;
			return this;
		}

		/** Lets another command, such as {@code unshare}, run the JVM. */
		public Builder wrappedIn(List<String> command) {
			this.wrapper = command;
			return this;
		}

		/** Starts a JVM whose lines are all replies, without waiting for it. */
		public ChildJvm start(String name) {
			return start(name, (line) -> false);
		}

		/**
		 * Starts the JVM without waiting for it.
		 * @param name its name in messages
		 * @param listener called with each line, on a thread of its own; returns
		 * {@code true} if the line is not a reply
		 * @return the JVM
		 */
		public ChildJvm start(String name, Predicate<String> listener) {
			List<String> command = new ArrayList<>(this.wrapper);
			command.add(this.java.toString());
			command.addAll(this.options);
			command.add(this.mainClass);
			command.addAll(this.arguments);
			try {
				return new ChildJvm(name, this.process.command(command).start(), listener);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
