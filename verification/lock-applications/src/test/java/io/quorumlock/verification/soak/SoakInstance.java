package io.quorumlock.verification.soak;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.ServerClock;
import io.quorumlock.testkit.junit.RealTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Gives the JVM of a {@link SoakShop} its commands, and keeps its log. */
@RealTime
final class SoakInstance implements AutoCloseable {

	/**
	 * How many times smaller the skew of the scheduler's clock is. A job is promised not
	 * to repeat a time only if these clocks differ by less than a minute.
	 */
	private static final int JOB_SKEW_DIVISOR = 10;

	private final String name;

	private final Duration skew;

	private final Path file;

	private final PrintStream log;

	private final ChildJvm jvm;

	/**
	 * Starts the JVM without waiting for it.
	 * @param skew how far its wall clock is ahead
	 */
	SoakInstance(String name, Duration skew, String classPath, List<String> properties, SoakJournal journal)
			throws IOException {
		this.name = name;
		this.skew = skew;
		this.file = journal.folder().resolve(name + ".log");
		PrintStream log = new PrintStream(this.file.toFile(), StandardCharsets.UTF_8);
		this.log = log;
		journal.expect(name);
		this.jvm = ChildJvm.of(SoakShop.class)
			.wrappedIn(skew.isZero() ? List.of() : ServerClock.ahead(skew).wrapper())
			.options(ChildJvm.SMALL)
			.options(ChildJvm.UNVERIFIED)
			.options("-XX:+ExitOnOutOfMemoryError",
					"-Dlogging.config=classpath:io/quorumlock/verification/histories/logback.xml")
			.classPath(classPath)
			.properties(properties)
			.properties(List.of("lock.instance-id=" + name,
					SoakShop.SCHEDULER_OFFSET + "=" + skew.dividedBy(JOB_SKEW_DIVISOR).minus(skew)))
			.errorsAsOutput()
			.start(name, (line) -> {
				if (line.startsWith(Observation.PREFIX)) {
					journal.add(line);
				}
				else if (!line.startsWith(SoakShop.REPLY)) {
					// The instance's own times are skewed
					log.println(journal.format(System.nanoTime()) + " " + line);
				}
				return !line.startsWith(SoakShop.REPLY);
			});
	}

	String name() {
		return this.name;
	}

	/** Waits until the application has started, and checks that its clock is skewed. */
	void awaitStart() {
		assertThat(Long.parseLong(ask(SoakShop.CLOCK)) - SoakShop.clock()).as("the skew of %s in ms", this.name)
			.isCloseTo(this.skew.toMillis(), within(Duration.ofMinutes(1).toMillis()));
	}

	String ask(String command) {
		tell(command);
		return reply();
	}

	void tell(String command) {
		this.jvm.tell(command);
	}

	String reply() {
		String reply = this.jvm.reply();
		assertThat(reply).as("the reply of %s, see %s", this.name, this.file).startsWith(SoakShop.REPLY);
		return reply.substring(SoakShop.REPLY.length());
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
