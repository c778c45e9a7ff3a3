package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * Limits how long a thread of the application waits for the engine. The engine times each
 * request itself, so these limits apply only if its thread is blocked or has lost a
 * request. This class is thread-safe.
 */
public record EngineAnswers(EngineThread thread, QuorumSettings settings) {

	/**
	 * The most requests that a read-write lock or a checkpoint sends one after another.
	 */
	public static final int SEVERAL_REQUESTS = 6;

	/**
	 * How long a thread goes on waiting after it has noticed that the answer is overdue.
	 * After a pause of the whole process, the engine thus has time to answer first.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	/** Returns the time within which the engine ends some consecutive requests. */
	public Duration timeFor(int requests) {
		return Collections.max(List.of(this.settings.storeTimeout(), this.settings.nodeTimeout()))
			.multipliedBy(requests);
	}

	/** Returns the time within which the engine ends an acquisition. */
	public Duration timeFor(LeaseRequest request, Duration wait) {
		boolean isOrdinary = request.access() == LockAccess.PLAIN && request.permits() == 1
				&& request.lock().keys().size() < 2;
		int requests = isOrdinary ? 1 : SEVERAL_REQUESTS;
		return wait.isZero() ? timeFor(requests) : wait.plus(this.settings.nodeTimeout().multipliedBy(requests));
	}

	/**
	 * Waits for an answer, and returns whether it has come.
	 * @param time within which the engine should answer
	 */
	public boolean await(CompletableFuture<?> answer, Duration time) throws InterruptedException {
		return awaitUntil(answer, this.thread.nanos() + time.toNanos());
	}

	/** Waits like {@link #await}, but leaves an interrupt for later. */
	public boolean awaitUninterruptibly(CompletableFuture<?> answer, Duration time) {
		if (!answer.isDone()) {
			long due = this.thread.nanos() + time.toNanos();
			Waits.despiteInterrupts(() -> awaitUntil(answer, due));
		}
		return answer.isDone();
	}

	private boolean awaitUntil(CompletableFuture<?> answer, long due) throws InterruptedException {
		// In a test, the clock of the engine may stand still
		for (long left = due - this.thread.nanos(); left > 0; left = due - this.thread.nanos()) {
			if (Waits.isDoneWithin(answer, Duration.ofNanos(Math.max(left, PATIENCE.toNanos() / 50)))) {
				return true;
			}
		}
		return Waits.isDoneWithin(answer, PATIENCE);
	}

	/**
	 * Waits for the answer to some consecutive requests, and returns or throws it.
	 * @throws QuorumUnavailableException if the engine does not answer
	 */
	public <T extends @Nullable Object> T get(CompletableFuture<T> answer, LockName lock, int requests) {
		long since = this.thread.nanos();
		CompletableFuture<T> guarded = answer.isDone() ? answer : guard(answer.copy(), lock);
		if (!awaitUninterruptibly(guarded, timeFor(requests))) {
			throw notAsked(lock, since);
		}
		try {
			return Waits.join(guarded);
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	/** Lets a future of the library fail if the engine breaks down, and returns it. */
	public <T extends @Nullable Object> CompletableFuture<T> guard(CompletableFuture<T> answer, LockName lock) {
		return this.thread.guard(answer, failure(lock));
	}

	/** Returns a future for the application, which fails if the engine breaks down. */
	<T extends @Nullable Object> CompletableFuture<T> deliver(CompletableFuture<T> answer, LockName lock) {
		return this.thread.deliver(answer, Function.identity(), failure(lock));
	}

	private <T extends @Nullable Object> Supplier<T> failure(LockName lock) {
		long since = this.thread.nanos();
		return () -> {
			throw notAsked(lock, since);
		};
	}

	/** Returns the exception for an acquisition that the engine has not answered. */
	public QuorumUnavailableException notAcquired(LockName lock, long since) {
		return QuorumUnavailableException.ofEngine(lock, elapsed(since), this.settings.quorum(), reason(), true);
	}

	private QuorumUnavailableException notAsked(LockName lock, long since) {
		return QuorumUnavailableException.ofEngine(lock, elapsed(since), this.settings.quorum(), reason(), false);
	}

	private Duration elapsed(long since) {
		return Duration.ofNanos(this.thread.nanos() - since);
	}

	private String reason() {
		String breakdown = this.thread.breakdown().describe();
		return (breakdown != null) ? breakdown : "the thread 'lock-watchdog' of this instance has not answered. "
				+ "Take a thread dump to see what blocks it, such as a LockListener";
	}

}
