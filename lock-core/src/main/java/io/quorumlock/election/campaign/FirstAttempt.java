package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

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

	private volatile boolean pending;

	private long begunAt;

	/** The future of the callers that wait. It exists only if there is such a caller. */
	private @Nullable CompletableFuture<Void> outcome;

	FirstAttempt(RoleContext context) {
		this.context = context;
	}

	synchronized void begin() {
		this.begunAt = this.context.engine().ticker().nanos();
		this.pending = true;
	}

	void end() {
		if (this.pending) {
			CompletableFuture<Void> awaited = takeOutcome();
			if (awaited != null) {
				this.context.complete(() -> awaited.complete(null));
			}
		}
	}

	private synchronized @Nullable CompletableFuture<Void> takeOutcome() {
		CompletableFuture<Void> awaited = this.outcome;
		this.outcome = null;
		this.pending = false;
		return awaited;
	}

	/**
	 * Returns a future that completes when the attempt ends, or {@code null} if there is
	 * nothing to wait for.
	 */
	@Nullable CompletableFuture<Void> outcome() {
		return this.pending ? awaitedOutcome() : null;
	}

	private synchronized @Nullable CompletableFuture<Void> awaitedOutcome() {
		if (this.pending && this.outcome == null) {
			long left = LIMIT.toNanos() - (this.context.engine().ticker().nanos() - this.begunAt);
			this.pending = left > 0
					&& this.context.later(() -> this.context.engine().timers().schedule(left, this::end));
			this.outcome = this.pending ? new CompletableFuture<>() : null;
		}
		return this.outcome;
	}

}
