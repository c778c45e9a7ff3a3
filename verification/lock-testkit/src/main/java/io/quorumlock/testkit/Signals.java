package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Pauses, resumes and kills processes. Those that are still paused when this JVM ends are
 * resumed, as a paused process does not see its input end.
 */
final class Signals {

	private static final Set<Process> paused = ConcurrentHashMap.newKeySet();

	private Signals() {
	}

	static long pause(Process process) {
		Platform.requireProcesses();
		ResumeAtExit.install();
		paused.add(process);
		return send("STOP", process);
	}

	static long resume(Process process) {
		paused.remove(process);
		return send("CONT", process);
	}

	static long interrupt(Process process) {
		return send("INT", process);
	}

	static long kill(Process process) {
		long sentAt = System.nanoTime();
		process.destroyForcibly();
		awaitEnd(process);
		paused.remove(process);
		return sentAt;
	}

	/** Needs no other thread, which may not get to run while the JVM shuts down. */
	private static void awaitEnd(Process process) {
		boolean wasInterrupted = false;
		while (process.isAlive()) {
			try {
				process.waitFor();
			}
			catch (InterruptedException ex) {
				wasInterrupted = true;
			}
		}
		if (wasInterrupted) {
			Thread.currentThread().interrupt();
		}
	}

	static void killWithChildren(Process process) {
		// A running process might start another child
		stopUnlessEnded(process);
		List<ProcessHandle> children = process.children().toList();
		children.forEach(ProcessHandle::destroyForcibly);
		kill(process);
		Await.until("its children have ended", () -> children.stream().allMatch(Signals::hasEnded));
	}

	private static void stopUnlessEnded(Process process) {
		try {
			if (process.isAlive()) {
				send("STOP", process);
			}
		}
		catch (IllegalStateException ex) {
			// A server that is shutting down may end before the signal is sent
			if (process.toHandle().isAlive()) {
				throw ex;
			}
		}
	}

	/**
	 * For Java, an orphan is alive until it is reaped, which can take seconds in a
	 * container.
	 */
	private static boolean hasEnded(ProcessHandle process) {
		try {
			return Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat")).contains(") Z ");
		}
		catch (IOException ex) {
			return !process.isAlive();
		}
	}

	private static long send(String signal, Process process) {
		Platform.requireProcesses();
		long sentAt = System.nanoTime();
		try {
			// The shell's own command, because a minimal system has no program of that
			// name
			int exit = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()).start().waitFor();
			if (exit != 0) {
				throw new IllegalStateException("kill -" + signal + " " + process.pid() + " ended with " + exit);
			}
			return sentAt;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Initialized by the first pause: during the shutdown, when processes are killed, no
	 * hook can be added any more.
	 */
	private static final class ResumeAtExit {

		static {
			Runtime.getRuntime().addShutdownHook(new Thread(() -> paused.forEach(Signals::resume)));
		}

		static void install() {
		}

	}

}
