package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.spring.time.TimeSource;

import org.springframework.context.ApplicationContext;

/** Waits for the library's timers, which decide whether a job gets an extra call. */
final class DueTimers {

	private DueTimers() {
	}

	/** Waits until the timers that are due have run, and those that they have set. */
	static void await(ApplicationContext context) {
		TimeSource time = context.getBean(TimeSource.class);
		CompletableFuture<Void> done = new CompletableFuture<>();
		time.schedule(Duration.ZERO, () -> time.schedule(Duration.ZERO, () -> done.complete(null)));
		done.join();
	}

}
