package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * Copies of the data directories of empty database servers, because copying one takes
 * much less time than initializing one. All JVMs share them in the directory that the
 * environment variable {@code DATA_TEMPLATES} names. Without that variable, each server
 * initializes its own data.
 */
final class DataTemplates {

	private static final String DIRECTORY = System.getenv().getOrDefault("DATA_TEMPLATES", "");

	private DataTemplates() {
	}

	/**
	 * Creates a data directory from the template of a product.
	 * @return {@code false} if there is no template, and nothing was created
	 */
	static boolean restore(String product, Path data) {
		Path template = Path.of(DIRECTORY, product);
		if (DIRECTORY.isEmpty() || !Files.exists(template)) {
			return false;
		}
		try {
			copy(template, data);
			return true;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Keeps a copy of the data of an empty server, which must not be running. */
	static void save(String product, Path data) {
		if (DIRECTORY.isEmpty()) {
			return;
		}
		try {
			Path draft = Files.createTempDirectory(Files.createDirectories(Path.of(DIRECTORY)), "draft");
			copy(data, draft.resolve(product));
			publish(draft.resolve(product), Path.of(DIRECTORY, product));
			Directories.delete(draft);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void publish(Path draft, Path template) throws IOException {
		try {
			Files.move(draft, template, StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			// Another JVM may have been faster
			if (!Files.exists(template)) {
				throw ex;
			}
		}
	}

	private static void copy(Path from, Path to) throws IOException {
		try (Stream<Path> files = Files.walk(from)) {
			for (Path file : files.toList()) {
				// MySQL keeps its identity in this file, and makes up a new one without
				// it
				if (!file.endsWith("auto.cnf")) {
					Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
				}
			}
		}
	}

}
