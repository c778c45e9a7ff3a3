package io.quorumlock.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets the calling thread wait for a limited time. The timeouts of
 * {@link CompletableFuture} are no alternative: they start a thread of the JDK that never
 * ends, and that keeps the class loader of a WAR after it was undeployed.
 */
public final class TimedWaits {

	private TimedWaits() {
	}

	/**
	 * Waits until a future is done or the time is over. An interrupt does not end the
	 * wait, and the thread stays interrupted. If the future has failed, this method
	 * throws what {@link CompletableFuture#join()} throws.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	public static void atMost(Duration time, CompletableFuture<?> future) {
		CountDownLatch done = new CountDownLatch(1);
		future.whenComplete((value, failure) -> done.countDown());
		long end = System.nanoTime() + time.toNanos();
		boolean interrupted = false;
		boolean isOver = false;
		while (!isOver) {
			try {
				isOver = done.await(end - System.nanoTime(), TimeUnit.NANOSECONDS) || end - System.nanoTime() <= 0;
			}
			catch (InterruptedException ex) {
				interrupted = true;
			}
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
		if (future.isDone()) {
			future.join();
		}
	}

}
