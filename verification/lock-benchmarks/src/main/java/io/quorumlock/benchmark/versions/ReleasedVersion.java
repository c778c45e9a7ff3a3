package io.quorumlock.benchmark.versions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import io.quorumlock.testkit.Project;

/** Builds a released version from the history of the repository. */
final class ReleasedVersion {

	private ReleasedVersion() {
	}

	/**
	 * Returns the path of a jar with the version's core and its stores for Redis and
	 * databases. The jar is built only once.
	 */
	static String jar(String version) {
		ProcessBuilder script = new ProcessBuilder(Project.ROOT.resolve("src/release/released").toString(), version,
				System.getProperty("target", "target"), "core", "redis", "jdbc")
			.redirectError(ProcessBuilder.Redirect.INHERIT);
		script.environment().put("CLASSPATH", System.getProperty("java.class.path"));
		script.environment().put("JAVA_HOME", System.getProperty("java.home"));
		try {
			Process build = script.start();
			String jar = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
			if (build.onExit().join().exitValue() != 0) {
				throw new IllegalStateException("Version " + version + " could not be built, see above");
			}
			return jar;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
