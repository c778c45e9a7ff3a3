package io.quorumlock.integration;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.RealTime;

/**
 * An {@link Instance} in a JVM of its own, which runs {@link ChildCommands}.
 */
@RealTime
final class ChildInstance {

	private ChildInstance() {
	}

	/**
	 * Starts a JVM, without waiting for it, that is not connected yet.
	 */
	static ChildJvm launch(String id) {
		return ChildJvm.of(ChildInstance.class).options(ChildJvm.SMALL).start(id);
	}

	static ChildJvm start(InstanceSettings settings) {
		ChildJvm child = launch(settings.id());
		child.tell(ChildCommands.connect(settings));
		child.expect(ChildCommands.DONE);
		return child;
	}

	static ChildJvm start(String id, RedisQuorum quorum) {
		return start(InstanceSettings.of(id, quorum.uris()));
	}

	/**
	 * Runs commands until standard input ends.
	 * @param arguments none
	 * @throws IOException if standard input cannot be read
	 * @throws InterruptedException never
	 */
	public static void main(String[] arguments) throws IOException, InterruptedException {
		// Log messages must not come between the replies
		PrintStream replies = System.out;
		System.setOut(System.err);
		try (ChildCommands commands = new ChildCommands()) {
			ExecutorService worker = Executors.newSingleThreadExecutor();
			BufferedReader reader = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			for (String line = reader.readLine(); line != null; line = reader.readLine()) {
				String command = line;
				worker.execute(() -> replies.println(commands.run(command)));
			}
			worker.shutdownNow();
			worker.awaitTermination(1, TimeUnit.SECONDS);
		}
		// Also if a command still runs
		Runtime.getRuntime().halt(0);
	}

}
