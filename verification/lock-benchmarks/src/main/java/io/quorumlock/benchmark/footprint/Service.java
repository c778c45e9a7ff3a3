package io.quorumlock.benchmark.footprint;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.testkit.ChildJvm;

/**
 * One build of a service in the folder {@code footprint}.
 *
 * @param classes the directory of its classes
 * @param jars its dependencies, as Maven has resolved them
 */
record Service(Path classes, List<Path> jars) {

	private static final Pattern STARTED = Pattern.compile("^STARTED (\\d+) (\\d+) (\\d+) (\\d+) (\\d+)$",
			Pattern.MULTILINE);

	/** Builds the service in a directory, with one of the profiles of its POM. */
	static Service build(Path project, String profile) throws IOException {
		Path output = project.resolve("target").resolve(profile);
		run(Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(), "-B", "-q", "-f", project.toString(),
				"compile", "-P" + profile, "-Doutput=" + output, passOn("maven.repo.local"), passOn("lock.version"),
				passOn("redisson.version"), passOn("shedlock.version"));
		String classPath = Files.readString(output.resolve("class-path.txt")).strip();
		return new Service(output.resolve("classes"),
				Stream.of(classPath.split(File.pathSeparator, -1)).map(Path::of).toList());
	}

	private static String passOn(String property) {
		return "-D" + property + "=" + System.getProperty(property);
	}

	/** Starts the service in a JVM with default options, which ends when it is ready. */
	Start start(List<String> properties) {
		List<String> classPath = Stream.concat(Stream.of(this.classes), this.jars.stream())
			.map(Path::toString)
			.toList();
		List<String> lines = new ArrayList<>();
		int exitCode = ChildJvm.of("com.example.service.ServiceApplication")
			.classPath(String.join(File.pathSeparator, classPath))
			.properties(properties)
			.errorsAsOutput()
			.start("the service", lines::add)
			.onExit()
			.join();
		String output = String.join("\n", lines);
		Matcher started = STARTED.matcher(output);
		if (exitCode != 0 || !started.find()) {
			throw new IllegalStateException("The service has failed:\n" + output);
		}
		return new Start(Long.parseLong(started.group(1)), Long.parseLong(started.group(2)),
				Long.parseLong(started.group(3)), Long.parseLong(started.group(4)), Long.parseLong(started.group(5)));
	}

	private static void run(String... command) throws IOException {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		if (process.onExit().join().exitValue() != 0) {
			throw new IllegalStateException(command[0] + " has failed:\n" + output);
		}
	}

	/**
	 * What one start has cost until the service was ready.
	 *
	 * @param classes the classes that the JVM has loaded
	 * @param millis the processor time of all its threads
	 * @param definitions the bean definitions of the application context
	 * @param bytes what the main thread has allocated
	 * @param uptime the milliseconds since the start of the JVM
	 */
	record Start(long classes, long millis, long definitions, long bytes, long uptime) {
	}

}
