package io.quorumlock.verification.histories;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.spring.versions.ReleasedJars;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.junit.RealTime;

import static org.assertj.core.api.Assertions.assertThat;

/** Gives a {@link FleetWorker} its commands, and keeps its events and its log. */
@RealTime
final class FleetHost implements AutoCloseable {

	private static final Pattern EVENT = Pattern.compile("-?\\d+ \\S+ [A-Z]+ \\S+ \\d+ -?\\d+ \\.");

	/** The jars of a small application, apart from those for its store. */
	private static final String JARS = "quorum-lock|lock-|resilience4j|jspecify|slf4j-api|logback|commons-logging"
			+ "|micrometer-(commons|observation)-\\d"
			+ "|spring-(core|aop|beans|context|expression|boot(-autoconfigure)?)-\\d";

	private static final List<String> OPTIONS = List.of("-Xmx512m",
			// A collection then leaves no garbage behind
			"-XX:MarkSweepDeadRatio=0",
			// Otherwise each instance would configure the log of the whole JVM anew
			"-Dorg.springframework.boot.logging.LoggingSystem=none",
			"-Dlogback.configurationFile=io/quorumlock/verification/histories/logback.xml");

	private final Path file;

	private final PrintStream log;

	private final ChildJvm jvm;

	/**
	 * Starts a JVM without instances.
	 * @param version the version of the library
	 * @param jarsOfStore a pattern for the beginning of the names of further jars
	 * @param file where the log is kept
	 * @param events receives the events
	 * @param lines receives the lines of the log
	 */
	FleetHost(String version, String jarsOfStore, Path file, Consumer<Event> events, Consumer<String> lines)
			throws IOException, InterruptedException {
		ChildJvm.Builder command = ChildJvm.of(FleetWorker.class)
			.options(ChildJvm.QUICK)
			.options(ChildJvm.UNVERIFIED)
			.options(OPTIONS)
			.classPath(classPath(version, jarsOfStore))
			.errorsAsOutput();
		PrintStream log = new PrintStream(file.toFile(), StandardCharsets.UTF_8);
		this.file = file;
		this.log = log;
		this.jvm = command.start("The JVM of " + file, (line) -> {
			if (line.startsWith(FleetWorker.REPLY)) {
				return false;
			}
			if (EVENT.matcher(line).matches()) {
				events.accept(Event.parse(line));
			}
			else {
				log.println(line);
				lines.accept(line);
			}
			return true;
		});
	}

	private static String classPath(String version, String jarsOfStore) throws IOException, InterruptedException {
		Pattern needed = Pattern.compile("/(" + JARS + "|" + jarsOfStore + ")[^/]*$");
		String all = version.equals(Run.PRESENT) ? System.getProperty("java.class.path")
				: ReleasedJars.classPath(version);
		return Stream.of(all.split(":", -1))
			.filter((entry) -> !entry.endsWith(".jar") || needed.matcher(entry).find())
			.collect(Collectors.joining(":"));
	}

	/** Begins to start an instance. Call {@link #reply()} to wait for it. */
	void beginStart(String instance, List<String> properties) {
		this.jvm.tell(FleetWorker.START + " " + instance + " " + String.join(" ", properties));
	}

	/** Begins to shut an instance down. Call {@link #reply()} to wait for it. */
	void beginStop(String instance) {
		this.jvm.tell(FleetWorker.STOP + " " + instance);
	}

	String reply() {
		String reply = this.jvm.reply();
		assertThat(reply).as("the reply of a JVM, see %s", this.file).startsWith(FleetWorker.REPLY);
		return reply.substring(FleetWorker.REPLY.length());
	}

	long heapAfterCollection() {
		this.jvm.tell(FleetWorker.HEAP);
		return Long.parseLong(reply());
	}

	/** Returns the names of the threads that the JVM did not have at its start. */
	List<String> threads() {
		this.jvm.tell(FleetWorker.THREADS);
		return Stream.of(reply().split(",", -1)).filter((name) -> !name.isEmpty()).toList();
	}

	Duration processorTime() {
		return this.jvm.processorTime();
	}

	@Override
	public void close() {
		this.jvm.discard();
		this.log.close();
	}

}
