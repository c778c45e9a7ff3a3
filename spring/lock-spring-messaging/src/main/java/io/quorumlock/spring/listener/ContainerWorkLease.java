package io.quorumlock.spring.listener;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.method.call.ForwardingLease;
import org.jspecify.annotations.Nullable;

/**
 * The work lease that a container holds from before it starts until it has stopped. A
 * planned hand-over waits for this lease. The messages that still arrive in the meantime
 * share it, so none of them is refused. Thread-safe.
 */
final class ContainerWorkLease {

	private final Supplier<Leadership> leadership;

	private final Runnable onLost;

	/**
	 * The latest work lease. Messages may still share it after the container has released
	 * it.
	 */
	private @Nullable SharedLease shared;

	/** Whether the container itself still holds the work lease. */
	private boolean kept;

	private long messages;

	/** The number of messages that have a share and have not released it. */
	private final AtomicInteger unfinished = new AtomicInteger();

	ContainerWorkLease(Supplier<Leadership> leadership, Runnable onLost) {
		this.leadership = leadership;
		this.onLost = onLost;
	}

	/**
	 * Takes a work lease, unless the container has one.
	 * @return whether the container has a work lease that is still valid
	 */
	synchronized boolean keep() {
		if (!this.kept) {
			Lease workLease = QuorumLeaderElection.enterContinuous(this.leadership.get());
			if (workLease != null) {
				this.shared = new SharedLease(this, workLease);
				this.kept = true;
				workLease.onLost(this.onLost);
			}
		}
		return isHeld();
	}

	synchronized void release() {
		if (this.kept && this.shared != null) {
			this.kept = false;
			CompletionStage<Void> unused = this.shared.leave();
		}
	}

	synchronized boolean isHeld() {
		return this.kept && this.shared != null && this.shared.lease().isHeld();
	}

	/**
	 * Returns whether the container has no right to consume, because its work lease is
	 * lost or, if it has none, because this instance is not the leader.
	 */
	synchronized boolean isLost() {
		return this.kept ? !isHeld() : !this.leadership.get().isLeader();
	}

	/**
	 * Shares the work lease with one message.
	 * @return a lease that the caller must release, or {@code null} if the work lease is
	 * gone
	 */
	synchronized @Nullable Lease share() {
		SharedLease workLease = this.shared;
		if (workLease == null || !workLease.lease().isHeld() || !workLease.join()) {
			return null;
		}
		this.messages++;
		this.unfinished.incrementAndGet();
		return new MessageLease(workLease);
	}

	/** Returns how many messages have got a share so far. */
	synchronized long messages() {
		return this.messages;
	}

	/** Returns whether any message has a share at the moment. */
	boolean hasMessage() {
		return this.unfinished.get() > 0;
	}

	private final class MessageLease extends ForwardingLease {

		private final SharedLease workLease;

		private final AtomicBoolean released = new AtomicBoolean();

		MessageLease(SharedLease workLease) {
			super(workLease.lease());
			this.workLease = workLease;
		}

		@Override
		public CompletionStage<Void> release() {
			if (!this.released.compareAndSet(false, true)) {
				return CompletableFuture.completedFuture(null);
			}
			ContainerWorkLease.this.unfinished.decrementAndGet();
			return this.workLease.leave();
		}

		@Override
		public void close() {
			CompletionStage<Void> unused = release();
		}

	}

}
