package io.quorumlock.benchmark.versions;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes locks in a JVM of its own, with the version that comes first on its class path.
 * Each line that it reads says for how many threads and milliseconds; the answer is the
 * number of locks.
 */
final class VersionClient {

	/** Writes messages as they are, and so the answers too. */
	private static final Logger logger = LoggerFactory.getLogger(VersionClient.class);

	private static final int KEYS = 64;

	private VersionClient() {
	}

	/**
	 * Runs until its input ends.
	 * @param arguments the address of the server
	 */
	public static void main(String[] arguments) {
		Library library = arguments[0].startsWith("jdbc:") ? Library.QUORUM_LOCK_JDBC : Library.QUORUM_LOCK;
		ExecutorService threads = Executors.newCachedThreadPool();
		try (LockClient client = library.connect(List.of(arguments[0]));
				Scanner tasks = new Scanner(System.in, StandardCharsets.UTF_8)) {
			while (tasks.hasNextInt()) {
				int callers = tasks.nextInt();
				long end = System.nanoTime() + tasks.nextLong() * 1_000_000;
				List<CompletableFuture<Integer>> counts = IntStream.range(0, callers)
					.mapToObj((caller) -> CompletableFuture.supplyAsync(() -> run(client, caller, end), threads))
					.toList();
				logger.info("{}", counts.stream().mapToInt(CompletableFuture::join).sum());
			}
		}
		threads.shutdown();
	}

	private static int run(LockClient client, int caller, long end) {
		int calls = 0;
		try {
			while (System.nanoTime() - end < 0) {
				client.acquire(caller + "-" + calls % KEYS).run();
				calls++;
			}
			return calls;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
