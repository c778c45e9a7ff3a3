package io.quorumlock.spring.versions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Assumptions;

/** Builds the released versions from the history, and puts them on a class path. */
@RealTime
public final class ReleasedJars {

	/** What the script answers if the commit is not there. */
	private static final int NO_HISTORY = 3;

	private ReleasedJars() {
	}

	/**
	 * Returns the class path of the tests, with a released version in place of this one.
	 * @param version the version, such as {@code 0.4}
	 * @return the class path
	 * @throws IOException if the version cannot be compiled
	 * @throws InterruptedException if the thread is interrupted meanwhile
	 */
	public static String classPath(String version) throws IOException, InterruptedException {
		return jar(version) + ":" + dependencies();
	}

	/**
	 * Returns the modules of a released version in one jar. If another test JVM is
	 * compiling that version, this waits for its result.
	 */
	static Path jar(String version) throws IOException, InterruptedException {
		Path folder = Files.createDirectories(Project.ROOT.resolve("target/released"));
		try (FileChannel file = FileChannel.open(folder.resolve(version + ".lock"), StandardOpenOption.CREATE,
				StandardOpenOption.WRITE)) {
			// Closing the channel releases the lock
			file.lock();
			return compile(version, folder);
		}
	}

	private static Path compile(String version, Path folder) throws IOException, InterruptedException {
		ProcessBuilder builder = new ProcessBuilder(Project.ROOT.resolve("src/release/released").toString(), version,
				folder.toString())
			.redirectErrorStream(true);
		builder.environment().put("CLASSPATH", dependencies());
		builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
		// The compiler ends before optimizing it would pay off
		builder.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", ChildJvm.QUICK));
		Process build = builder.start();
		List<String> output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines()
			.toList();
		int exit = build.waitFor();
		if (exit == NO_HISTORY) {
			String reason = String.join(" ", output);
			Assumptions.abort(reason);
		}
		if (exit != 0) {
			throw new IllegalStateException(String.join("\n", output));
		}
		return Path.of(output.get(output.size() - 1));
	}

	/** The class path without our modules, except for these tests and their support. */
	private static String dependencies() {
		List<Path> tests = List.of(location(CounterApplication.class), location(Unhurried.class),
				location(Await.class));
		return Arrays.stream(System.getProperty("java.class.path").split(":"))
			.filter((entry) -> tests.contains(Path.of(entry)) || !hasOurClasses(Path.of(entry)))
			.collect(Collectors.joining(":"));
	}

	private static boolean hasOurClasses(Path entry) {
		if (!entry.toString().endsWith(".jar")) {
			return Files.isDirectory(entry.resolve(CounterApplication.PACKAGE));
		}
		try (ZipFile jar = new ZipFile(entry.toFile())) {
			return jar.getEntry(CounterApplication.PACKAGE) != null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static Path location(Class<?> type) {
		try {
			return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
		}
		catch (URISyntaxException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
