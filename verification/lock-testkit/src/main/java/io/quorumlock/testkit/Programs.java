package io.quorumlock.testkit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds the programs that are installed on this machine. {@code mvn verify} sets
 * {@code tests.installed} to {@code false} and then finds none, so that its result does
 * not depend on the {@code PATH}.
 */
public final class Programs {

	private Programs() {
	}

	/**
	 * Returns whether this run may use installed programs.
	 * @return {@code false} in {@code mvn verify}
	 */
	public static boolean mayBeUsed() {
		return !"false".equals(System.getProperty("tests.installed"));
	}

	/**
	 * Looks for a program on the {@code PATH} and in {@code /usr/sbin}.
	 * @param name the name of the program
	 * @return its location, or an empty value if it is not installed or may not be used
	 */
	public static Optional<Path> find(String name) {
		if (!mayBeUsed()) {
			return Optional.empty();
		}
		return Arrays.stream((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator))
			.map((directory) -> Path.of(directory, name))
			.filter(Files::isExecutable)
			// MariaDB installs itself under the name of MySQL, too
			.filter((program) -> !name.equals("mysqld") || !Files.exists(program.resolveSibling("mariadbd")))
			.findFirst();
	}

}
