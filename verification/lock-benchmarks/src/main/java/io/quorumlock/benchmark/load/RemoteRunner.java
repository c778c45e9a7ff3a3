package io.quorumlock.benchmark.load;

import java.time.Duration;
import java.util.List;

import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.ChildJvm;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.logging.LoggingSystem;
import org.springframework.util.Assert;

/** Tells a {@link LoadRunner} in another JVM to make the calls of contestants. */
public final class RemoteRunner implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RemoteRunner.class);

	private static final List<String> OPTIONS = List.of("-Xms1g", "-Xmx2g", "-XX:+UseParallelGC",
			"-Dlogback.configurationFile=logback.xml", "-D" + LoggingSystem.SYSTEM_PROPERTY + "=" + LoggingSystem.NONE);

	private final ChildJvm jvm;

	/** Starts a main class that calls {@link LoadRunner#serve}. */
	public RemoteRunner(Class<?> mainClass, LibraryVersion version) {
		this.jvm = ChildJvm.of(mainClass)
			.options(OPTIONS)
			.classPath(version.classPath())
			.start(mainClass.getSimpleName(), RemoteRunner::logUnlessReply);
	}

	private static boolean logUnlessReply(String line) {
		boolean isReply = line.startsWith(LoadRunner.REPLY);
		if (!isReply) {
			logger.warn("{}", line);
		}
		return !isReply;
	}

	/** Runs one round of a task, whose load stays connected for further rounds. */
	public Round run(List<String> task, Duration length) {
		return Round.parse(ask(length.toMillis() + " " + String.join(" ", task)));
	}

	/** Disconnects all loads. The code that the JVM has compiled stays. */
	public void disconnect() {
		ask(LoadRunner.CLOSE);
	}

	private String ask(String line) {
		String reply = this.jvm.ask(line);
		Assert.state(!reply.equals(ChildJvm.ENDED), "A contestant has failed, see above");
		return reply.substring(LoadRunner.REPLY.length());
	}

	@Override
	public void close() {
		this.jvm.close();
	}

}
