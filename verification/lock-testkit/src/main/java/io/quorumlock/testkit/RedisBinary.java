package io.quorumlock.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import redis.embedded.core.ExecutableProvider;

/**
 * A redis-server program.
 *
 * @param path where it is
 */
public record RedisBinary(String path) {

	private static final String NAME = "redis-server";

	private static final Pattern VERSION = Pattern.compile("v=(\\d+)\\.");

	/**
	 * The program for tests that need no particular version: the bundled one, so that the
	 * result does not depend on what is installed, unless {@code -Dredis.server} names
	 * another.
	 * @return the program
	 */
	public static RedisBinary preferred() {
		String chosen = System.getProperty("redis.server", "");
		return chosen.isEmpty() ? bundled() : new RedisBinary(chosen);
	}

	/**
	 * The one that embedded-redis carries: Redis 6.2.
	 * @return the program, or one from the PATH if that one does not run here
	 * @throws UnsupportedPlatformException if there is neither
	 */
	public static RedisBinary bundled() {
		Platform.requireProcesses();
		return Bundled.BINARY.or(() -> installed(NAME))
			.orElseThrow(() -> new UnsupportedPlatformException("The bundled redis-server does not run here"));
	}

	/**
	 * A compatible server on the PATH.
	 * @param name the name of the program, such as {@code valkey-server}
	 * @return the program, if there is one
	 */
	public static Optional<RedisBinary> installed(String name) {
		return Programs.find(name).map((program) -> new RedisBinary(program.toString()));
	}

	/**
	 * Whether it was built with TLS.
	 * @return {@code true} if it can encrypt connections
	 */
	public boolean knowsTls() {
		// It ends at once, as it is to listen nowhere
		return !output("--port", "0", "--tls-port", "0").contains("tls-port");
	}

	/**
	 * Its version, up to the first dot.
	 * @return the major version, 0 if it does not tell
	 */
	public int majorVersion() {
		Matcher matcher = VERSION.matcher(output("--version"));
		return matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
	}

	private String output(String... arguments) {
		List<String> command = new ArrayList<>(List.of(this.path));
		command.addAll(List.of(arguments));
		try {
			Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
			return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static final class Bundled {

		private static final Optional<RedisBinary> BINARY = extract();

		private static Optional<RedisBinary> extract() {
			try {
				File extracted = ExecutableProvider.newJarResourceProvider().get();
				extracted.deleteOnExit();
				extracted.getParentFile().deleteOnExit();
				return Optional.of(new RedisBinary(extracted.getAbsolutePath()))
					.filter((binary) -> binary.majorVersion() > 0);
			}
			catch (IOException | RuntimeException ex) {
				// There is none for this processor, or it needs another C library
				return Optional.empty();
			}
		}

	}

}
