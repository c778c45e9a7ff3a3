package io.quorumlock.verification.jobs.simulation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Test;

/**
 * Writes the traces of random histories into the directory {@code -Dtraces}. Run it
 * before and after a refactoring, and compare the directories. Each trace ends with a
 * checksum of all operations that were sent to the store, and of their times.
 * <p>
 * A few histories with an outage have two variants, because each JVM chooses the order of
 * its immutable sets at random. If only such histories differ, record them in a new JVM.
 */
@OpenEnded
class JobTraceRecorder {

	private static final Pattern NAMES = Pattern.compile("\\b\\p{Alpha}+(?=[\\[=])");

	@Test
	void record() throws IOException {
		Path directory = Files.createDirectories(Path.of(System.getProperty("traces", "target/job-traces")));
		for (int i = 0; i < Integer.getInteger("job-histories", 300); i++) {
			long seed = Cases.seed() + i;
			Files.write(directory.resolve(seed + ".txt"), trace(Story.of(seed)));
		}
	}

	private static List<String> trace(Story story) {
		try (RandomHistory history = new RandomHistory(story)) {
			Deployment deployment = history.deployment();
			CRC32 operations = new CRC32();
			deployment.store()
				.observe((instance, operation) -> operations
					.update((deployment.now() + instance + withoutNames(operation)).getBytes(StandardCharsets.UTF_8)));
			try {
				history.run();
			}
			catch (Violation ex) {
				deployment.note("A rule is broken: " + ex.getMessage());
			}
			deployment.note("The checksum of the operations is " + operations.getValue());
			return List.copyOf(deployment.trace());
		}
	}

	/** Describes an operation in a way that outlasts the renaming of types and fields. */
	private static String withoutNames(Operation operation) {
		int type = List.of(Operation.class.getPermittedSubclasses()).indexOf(operation.getClass());
		return type + NAMES.matcher(operation.toString()).replaceAll("");
	}

}
