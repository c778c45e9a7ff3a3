package io.quorumlock.spring.schedule;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;

/**
 * Waits for the calls that {@link ScheduledRuns} makes in the background, so that a test
 * can assert that they have not run a method.
 */
public final class BackgroundCalls {

	private BackgroundCalls() {
	}

	/**
	 * Waits until all calls that are due by now have ended. No job in this JVM may be
	 * blocked meanwhile.
	 */
	public static void awaitEnd(ScheduledRuns runs) {
		// Calls get their threads in the order of their times, so this one comes last
		CompletableFuture<Void> marker = new CompletableFuture<>();
		runs.runAt(runs.now(), () -> marker.complete(null));
		marker.join();
		Await.until("the calls in the background have ended",
				() -> Thread.getAllStackTraces()
					.entrySet()
					.stream()
					.noneMatch((thread) -> isCall(thread.getKey(), thread.getValue())));
	}

	/** The timer thread has the same kind of name, but belongs to a pool. */
	private static boolean isCall(Thread thread, StackTraceElement[] stack) {
		return thread.getName().startsWith(ScheduledRuns.THREADS) && Stream.of(stack)
			.noneMatch((frame) -> frame.getClassName().equals(ThreadPoolExecutor.class.getName()));
	}

}
