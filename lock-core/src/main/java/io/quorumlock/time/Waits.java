package io.quorumlock.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The one way in which the library lets a thread wait. The caller may be a worker of a
 * {@link ForkJoinPool}, where the other ways do harm:
 * <ul>
 * <li>{@link CompletableFuture#get()} and {@code join()} run queued tasks of the common
 * pool, which then share the caller's transaction, thread-locals and locks.</li>
 * <li>A latch or a semaphore does not tell the pool that its worker is blocked. If all
 * workers wait for a lock whose holder needs the pool, none of them goes on.</li>
 * </ul>
 * If a pool cannot add a spare thread, its worker waits without a replacement.
 */
public final class Waits {

	private Waits() {
	}

	/** Waits with the outcomes of {@link CompletableFuture#join()}. */
	public static <T extends @Nullable Object> T join(CompletionStage<T> stage) {
		CompletableFuture<T> future = stage.toCompletableFuture();
		if (!future.isDone()) {
			uninterruptibly(latchOf(future)::await);
		}
		return future.join();
	}

	/** Waits with the outcomes of {@link CompletableFuture#get()}. */
	public static <T extends @Nullable Object> T get(CompletionStage<T> stage)
			throws InterruptedException, ExecutionException {
		CompletableFuture<T> future = stage.toCompletableFuture();
		if (!future.isDone()) {
			interruptibly(future, latchOf(future)::await);
		}
		return future.get();
	}

	/** Waits with the outcomes of {@link CompletableFuture#get(long, TimeUnit)}. */
	public static <T extends @Nullable Object> T get(CompletionStage<T> stage, Duration timeout)
			throws InterruptedException, ExecutionException, TimeoutException {
		CompletableFuture<T> future = stage.toCompletableFuture();
		if (!future.isDone()) {
			interruptibly(future, limited(future, timeout));
			if (!future.isDone()) {
				throw new TimeoutException();
			}
		}
		return future.get();
	}

	/**
	 * Waits like {@link #join}, but returns normally when the time is over. The timeouts
	 * of {@link CompletableFuture} are no alternative: they start a thread of the JDK
	 * that never ends, and that keeps the class loader of a WAR after it was undeployed.
	 */
	public static void atMost(Duration time, CompletableFuture<?> future) {
		if (!future.isDone()) {
			uninterruptibly(limited(future, time));
		}
		if (future.isDone()) {
			future.join();
		}
	}

	/**
	 * Waits until a future is done or the time is over, and returns whether it is done.
	 */
	public static boolean isDoneWithin(CompletableFuture<?> future, Duration time) throws InterruptedException {
		if (!future.isDone()) {
			interruptibly(future, limited(future, time));
		}
		return future.isDone();
	}

	/**
	 * Makes a call that blocks on something other than a future, such as a semaphore, and
	 * returns its result.
	 */
	public static <T extends @Nullable Object> T call(BlockingCall<T> call) throws InterruptedException {
		CompletableFuture<T> result = new CompletableFuture<>();
		run(() -> result.complete(call.call()));
		return result.join();
	}

	/** Like {@link #call}, for a call without a result. */
	public static void run(BlockingAction action) throws InterruptedException {
		if (ForkJoinTask.inForkJoinPool()) {
			Blocker blocker = new Blocker(action);
			try {
				ForkJoinPool.managedBlock(blocker);
				return;
			}
			catch (RejectedExecutionException | InterruptedException ex) {
				if (blocker.begun) {
					throw ex;
				}
				// The pool has no spare thread left, or it is stopping
			}
		}
		action.run();
	}

	/**
	 * Like {@link #run}, but repeats the action if it is interrupted. The thread stays
	 * interrupted afterwards.
	 */
	public static void uninterruptibly(BlockingAction action) {
		despiteInterrupts(() -> run(action));
	}

	/**
	 * Like {@link #uninterruptibly}, for an action that waits with the methods of this
	 * class.
	 */
	public static void despiteInterrupts(BlockingAction action) {
		boolean interrupted = false;
		try {
			while (true) {
				try {
					action.run();
					return;
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/**
	 * Calls another library that waits for a future, such as the blocking API of Lettuce.
	 * A worker of the common pool hands the call to a new thread, and passes on an
	 * interrupt. Any other thread makes the call itself.
	 */
	public static <T extends @Nullable Object> T outsideCommonPool(Supplier<T> call) {
		if (!isOnCommonPool()) {
			return call.get();
		}
		CompletableFuture<T> result = new CompletableFuture<>();
		Thread thread = DaemonThreads.thread(() -> result.completeAsync(call, Runnable::run), "lock-call");
		thread.start();
		try {
			run(thread::join);
		}
		catch (InterruptedException ex) {
			thread.interrupt();
			Thread.currentThread().interrupt();
		}
		try {
			return join(result);
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	/** Returns whether the current thread is a worker of the common pool. */
	static boolean isOnCommonPool() {
		return ForkJoinPool.commonPool().equals(ForkJoinTask.getPool());
	}

	/** A result that arrives together with an interrupt is not thrown away. */
	private static void interruptibly(CompletableFuture<?> future, BlockingAction wait) throws InterruptedException {
		try {
			run(wait);
		}
		catch (InterruptedException ex) {
			if (!future.isDone()) {
				throw ex;
			}
			Thread.currentThread().interrupt();
		}
	}

	private static BlockingAction limited(CompletableFuture<?> future, Duration time) {
		CountDownLatch done = latchOf(future);
		long end = System.nanoTime() + Math.max(0, TimeUnit.NANOSECONDS.convert(time));
		return () -> done.await(end - System.nanoTime(), TimeUnit.NANOSECONDS);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private static CountDownLatch latchOf(CompletableFuture<?> future) {
		CountDownLatch done = new CountDownLatch(1);
		future.whenComplete((value, failure) -> done.countDown());
		return done;
	}

	/**
	 * A call that blocks its thread.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface BlockingCall<T extends @Nullable Object> {

		T call() throws InterruptedException;

	}

	/** A call that blocks its thread and has no result. */
	@FunctionalInterface
	public interface BlockingAction {

		void run() throws InterruptedException;

	}

	private static final class Blocker implements ForkJoinPool.ManagedBlocker {

		private final BlockingAction action;

		private boolean begun;

		Blocker(BlockingAction action) {
			this.action = action;
		}

		@Override
		public boolean block() throws InterruptedException {
			this.begun = true;
			this.action.run();
			return true;
		}

		@Override
		public boolean isReleasable() {
			return false;
		}

	}

}
