package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.testing.ManualTimers;
import io.quorumlock.time.Timers;

/**
 * Timers on a real event loop whose timeouts expire only when a test advances them. A
 * delay of a minute or more counts as a timeout. Shorter ones, such as the pause before a
 * reconnect, pass by themselves.
 */
final class ControlledTimeouts implements Timers {

	private static final long SHORTEST_NANOS = Duration.ofMinutes(1).toNanos();

	private final Timers loop;

	/** Used on the thread of the loop only. */
	private final ManualTimers timeouts = new ManualTimers();

	ControlledTimeouts(Timers loop) {
		this.loop = loop;
	}

	@Override
	public void execute(Runnable task) {
		this.loop.execute(task);
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		return ((delayNanos < SHORTEST_NANOS) ? this.loop : this.timeouts).schedule(delayNanos, task);
	}

	@Override
	public boolean inThread() {
		return this.loop.inThread();
	}

	/** Lets time pass after the tasks that are queued, and waits for what expires. */
	void advance(Duration duration) {
		CompletableFuture.runAsync(() -> this.timeouts.advance(duration), this.loop::execute).join();
	}

}
