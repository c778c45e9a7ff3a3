package io.quorumlock.testkit.junit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Prints to the log of the build. A logger would not do, because the applications in
 * tests reconfigure logging, and Maven redirects {@code System.err} to a file.
 */
final class BuildLog {

	private static final PrintStream stream = new PrintStream(new FileOutputStream(FileDescriptor.err), true,
			StandardCharsets.UTF_8);

	private BuildLog() {
	}

	static void print(String text) {
		stream.println(text);
	}

}
