package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.election.term.RoleContext;
import org.jspecify.annotations.Nullable;

/**
 * The short time at the beginning of a campaign in which this instance does not know yet
 * whether it leads. Callers can wait for its end instead of being treated as a follower.
 * It ends when the role is granted, when another leader is found, when the store cannot
 * answer, or after {@link #LIMIT}. Thread-safe.
 */
final class FirstAttempt {

	static final Duration LIMIT = Duration.ofSeconds(5);

	private final RoleContext context;

	/**
	 * The attempt in progress, if any. It is not guarded by a monitor, which could
	 * deadlock with a virtual clock: such a clock holds its own lock while it calls
	 * {@link #end()}.
	 */
	private final AtomicReference<@Nullable Pending> pending = new AtomicReference<>();

	FirstAttempt(RoleContext context) {
		this.context = context;
	}

	void begin() {
		this.pending.compareAndSet(null, new Pending(this.context.nanos() + LIMIT.toNanos()));
	}

	void end() {
		Pending attempt = this.pending.get();
		if (attempt != null) {
			end(attempt);
		}
	}

	private void end(Pending attempt) {
		if (this.pending.compareAndSet(attempt, null) && attempt.awaited.get()) {
			this.context.complete(() -> attempt.outcome.complete(null));
		}
	}

	/**
	 * Returns a future that completes when the attempt ends, or {@code null} if there is
	 * nothing to wait for.
	 */
	@Nullable CompletableFuture<Void> outcome() {
		Pending attempt = this.pending.get();
		if (attempt == null) {
			return null;
		}
		if (attempt.awaited.compareAndSet(false, true)) {
			long left = attempt.deadline - this.context.nanos();
			if (left <= 0 || !this.context.later(() -> this.context.schedule(left, () -> end(attempt)))) {
				end(attempt);
			}
		}
		// Either this thread sees that the attempt has ended, or the thread that ends it
		// sees that somebody waits
		return (this.pending.get() == attempt) ? attempt.outcome : null;
	}

	/** One attempt. It costs a timer and a callback only if somebody waits for it. */
	private static final class Pending {

		final long deadline;

		final AtomicBoolean awaited = new AtomicBoolean();

		final CompletableFuture<Void> outcome = new CompletableFuture<>();

		Pending(long deadline) {
			this.deadline = deadline;
		}

	}

}
