package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.junit.RealTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives commands to a {@link CounterApplication} on the present version or on a released
 * one.
 */
@RealTime
final class CounterInstance implements AutoCloseable {

	private final ChildJvm jvm;

	private CounterInstance(String name, String classPath, Path number, Predicate<String> listener) {
		this.jvm = ChildJvm.of(CounterApplication.class)
			.options(ChildJvm.SMALL)
			.classPath(classPath)
			.arguments(number.toString())
			.start(name, listener);
	}

	static CounterInstance present(Path number, Predicate<String> listener) {
		return new CounterInstance("present", System.getProperty("java.class.path"), number, listener);
	}

	/**
	 * Starts a JVM on a released version. Where there is no history to build it from, the
	 * test is skipped.
	 */
	static CounterInstance released(String version, Path number, Predicate<String> listener)
			throws IOException, InterruptedException {
		return new CounterInstance(version, ReleasedJars.classPath(version), number, listener);
	}

	/** Tells the instance what to do, and waits for its end. */
	void run(String command) {
		begin(command);
		awaitDone();
	}

	void begin(String command) {
		this.jvm.tell(command);
	}

	void awaitDone() {
		this.jvm.expect(CounterApplication.DONE);
	}

	/** Tells the instance what to do, and returns its answer or its exception. */
	String ask(String command) {
		return this.jvm.ask(command);
	}

	/**
	 * Waits until the instance gives a certain reason for taking no lock. Until then it
	 * may give other reasons, such as a connection that is still being opened.
	 */
	void awaitRefusal(String reason) {
		Await.until("the instance says: " + reason, () -> {
			String answer = ask("try");
			assertThat(answer).isNotEqualTo(CounterApplication.DONE);
			return answer.contains(reason);
		});
	}

	/**
	 * Waits until a new instance has read the pause that another one has saved. It knows
	 * of no pause until it is connected, which may be after its start.
	 */
	void awaitPauseOf(String instance) {
		Await.until("the instance has read the pause", () -> ask("catalog paused-by"), instance::equals);
	}

	/** Freezes the process while something happens. */
	void pauseDuring(Runnable action) {
		this.jvm.pause();
		try {
			action.run();
		}
		finally {
			this.jvm.resume();
		}
	}

	/** Ends the instance without a chance to release anything. */
	void kill() {
		this.jvm.kill();
	}

	@Override
	public void close() {
		this.jvm.close();
	}

}
