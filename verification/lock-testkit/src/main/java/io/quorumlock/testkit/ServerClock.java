package io.quorumlock.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wall clock of one server, which can be wrong and be set right while it runs. Needs
 * {@code libfaketime}.
 */
public final class ServerClock {

	private final Path offset;

	private ServerClock(Path offset) {
		this.offset = offset;
	}

	/**
	 * Whether servers on this machine can have clocks of their own.
	 * @return {@code false} if the library is not installed or may not be used
	 */
	public static boolean isInstalled() {
		return Programs.mayBeUsed() && library().isPresent();
	}

	private static Optional<Path> library() {
		try (Stream<Path> directories = Files.list(Path.of("/usr/lib"))) {
			return directories.map((each) -> each.resolve("faketime/libfaketimeMT.so.1"))
				.filter(Files::exists)
				.findFirst();
		}
		catch (IOException ex) {
			return Optional.empty();
		}
	}

	/**
	 * A clock that is ahead.
	 * @param duration by how much, or a negative time for a clock that is behind
	 * @return the clock
	 */
	public static ServerClock ahead(Duration duration) {
		try {
			ServerClock clock = new ServerClock(Files.createTempFile("clock", ""));
			clock.set(duration);
			return clock;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Steps the clock. */
	public void set(Duration ahead) {
		try {
			// The server must never read a file that is half written
			Path next = Files.writeString(Path.of(this.offset + ".next"),
					(ahead.isNegative() ? "" : "+") + ahead.toSeconds());
			Files.move(next, this.offset, StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Sets the clock right, as a time service does. */
	public void correct() {
		set(Duration.ZERO);
	}

	/** Lets a command read this clock, which keeps its process ID. */
	List<String> in(List<String> command) {
		List<String> result = new ArrayList<>(List.of("env", "LD_PRELOAD=" + library().orElseThrow(),
				"FAKETIME_TIMESTAMP_FILE=" + this.offset, "FAKETIME_NO_CACHE=1", "FAKETIME_DONT_FAKE_MONOTONIC=1"));
		result.addAll(command);
		return result;
	}

	/** Lets MongoDB read this clock, and keeps its process ID. Needs a C compiler. */
	List<String> inMongoDb(List<String> command) {
		List<String> result = new ArrayList<>(wrapper());
		result.addAll(command);
		return result;
	}

	/**
	 * Returns a command for {@link ChildJvm.Builder#wrappedIn} that lets a JVM read this
	 * clock. {@link System#nanoTime()} stays as it is. Needs a C compiler.
	 */
	public List<String> wrapper() {
		try {
			return List.of("env", "LD_PRELOAD=" + build("clock-with-waits.c"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** A Redis that reads this clock. Needs a C compiler. */
	public RedisBinary redis() throws IOException, InterruptedException {
		Path script = Files.writeString(Path.of(this.offset + ".sh"), "#!/bin/sh\nLD_PRELOAD='" + build("clock.c")
				+ "' exec '" + RedisBinary.preferred().path() + "' \"$@\"\n");
		if (!script.toFile().setExecutable(true)) {
			throw new IOException("Could not make " + script + " executable");
		}
		return new RedisBinary(script.toString());
	}

	private Path build(String resource) throws IOException {
		Path library = Path.of(this.offset + "-" + resource + ".so");
		Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-DOFFSET_FILE=\"" + this.offset + '"', "-o",
				library.toString(), "-x", "c", "-")
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
		try (InputStream source = ServerClock.class.getResourceAsStream(resource);
				OutputStream input = compiler.getOutputStream()) {
			source.transferTo(input);
		}
		if (compiler.onExit().join().exitValue() != 0) {
			throw new IOException("Could not build " + library);
		}
		return library;
	}

}
