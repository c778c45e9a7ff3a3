package io.quorumlock.sample.instance;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Shuts this process down when the process at the other end of its standard input has
 * ended, for whatever reason. Until then, each line of the input is a command.
 */
final class ParentProcessMonitor {

	private static final int SECONDS_TO_END = 10;

	private ParentProcessMonitor() {
	}

	static void start(Consumer<String> commands) {
		daemon("parent-monitor", () -> {
			readToEnd(System.in, commands);
			daemon("end-by-force", ParentProcessMonitor::haltLater);
			System.exit(0);
		});
	}

	private static void readToEnd(InputStream input, Consumer<String> commands) {
		try {
			new BufferedReader(new InputStreamReader(input, StandardCharsets.US_ASCII)).lines().forEach(commands);
		}
		catch (UncheckedIOException ex) {
			// Treat a broken pipe like the end of the input
		}
	}

	private static void haltLater() {
		try {
			TimeUnit.SECONDS.sleep(SECONDS_TO_END);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		Runtime.getRuntime().halt(1);
	}

	private static void daemon(String name, Runnable task) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		thread.start();
	}

}
