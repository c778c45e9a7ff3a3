package io.quorumlock.spring.schedule;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Waits for the calls of jobs that the library makes on threads of its own. A test class
 * registers it as an extension, so that threads which earlier tests have left behind are
 * not waited for.
 */
public final class BackgroundCalls implements BeforeEachCallback, AfterEachCallback {

	private static volatile Set<Thread> ofEarlierTests;

	@Override
	public void beforeEach(ExtensionContext context) {
		ofEarlierTests = calls();
	}

	@Override
	public void afterEach(ExtensionContext context) {
		ofEarlierTests = null;
	}

	/**
	 * Waits until all calls that are due by now have ended. No job of this test may be
	 * blocked meanwhile.
	 */
	public static void awaitEnd(ScheduledRuns runs) {
		assertThat(ofEarlierTests).withFailMessage("Add @ExtendWith(BackgroundCalls.class) to the test").isNotNull();
		// Calls get their threads in the order of their times, so this one comes last
		CompletableFuture<Void> marker = new CompletableFuture<>();
		runs.runAt(runs.now(), () -> marker.complete(null));
		marker.join();
		Await.until("the calls in the background have ended", () -> ofEarlierTests.containsAll(calls()));
	}

	private static Set<Thread> calls() {
		return Thread.getAllStackTraces()
			.entrySet()
			.stream()
			.filter((thread) -> isCall(thread.getKey(), thread.getValue()))
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	/** The timer thread has the same kind of name, but belongs to a pool. */
	private static boolean isCall(Thread thread, StackTraceElement[] stack) {
		return thread.getName().startsWith(ScheduledRuns.THREADS) && Stream.of(stack)
			.noneMatch((frame) -> frame.getClassName().equals(ThreadPoolExecutor.class.getName()));
	}

}
