package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.link.ServerAgreement;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.time.EngineThread;
import org.jspecify.annotations.Nullable;

/**
 * Shuts an engine down without ending the work under its leases. It waits for the
 * holders, and leaves the locks that are not released in time to expire on the nodes.
 * Only the engine thread uses this class, unless a method says otherwise.
 */
@SuppressWarnings("FutureReturnValueIgnored")
final class EngineShutdown {

	private final EngineThread thread;

	private final LockLog log;

	private final AcquisitionRegistry acquisitions;

	private final LeaseGroups groups;

	private final RollCall rollCall;

	private final ServerAgreement servers;

	private final CompletableFuture<Void> done = new CompletableFuture<>();

	private boolean over;

	EngineShutdown(VotingNodes nodes, LockLog log, AcquisitionRegistry acquisitions, LeaseGroups groups,
			RollCall rollCall) {
		this.thread = nodes.thread();
		this.servers = nodes.servers();
		this.log = log;
		this.acquisitions = acquisitions;
		this.groups = groups;
		this.rollCall = rollCall;
	}

	/**
	 * Begins the shutdown, or shortens a shutdown that has already begun.
	 * @param caller the thread that waits for the shutdown. It cannot release its own
	 * leases meanwhile, so the shutdown does not wait for them
	 */
	void begin(Duration timeout, Thread caller) {
		if (timeout.isZero()) {
			end();
		}
		else {
			this.thread.schedule(timeout.toNanos(), this::end);
			awaitHolders(caller);
		}
	}

	/**
	 * Completes the shutdown at once, because the engine thread has already ended or has
	 * nothing left to tell the nodes. Any thread may call this method.
	 */
	void abandon() {
		this.done.complete(null);
	}

	/**
	 * Returns a stage that completes when the nodes have confirmed the releases or timed
	 * out. Any thread may call this method.
	 */
	CompletionStage<Void> done() {
		return this.done;
	}

	private void awaitHolders(Thread caller) {
		CompletableFuture<?>[] held = this.groups.callerLeases()
			.stream()
			.filter((callerLease) -> mayBeGivenBack(callerLease.expectedFrom(), caller))
			.map(CallerLease::released)
			.toArray(CompletableFuture<?>[]::new);
		if (held.length == 0) {
			end();
		}
		else if (!this.over) {
			// Check again in a later task, after pending releases and hand-offs
			CompletableFuture.allOf(held).thenRun(() -> this.thread.timers().execute(() -> awaitHolders(caller)));
		}
	}

	private static boolean mayBeGivenBack(@Nullable Thread holder, Thread caller) {
		return holder == null || (holder != caller && holder.isAlive());
	}

	private void end() {
		if (this.over) {
			return;
		}
		this.over = true;
		for (CallerLease callerLease : this.groups.callerLeases()) {
			if (callerLease.isHeld() && !callerLease.isOfRole()) {
				this.log.heldAtShutdown(callerLease);
			}
			// A caller that releases from now on must not wait for nodes that may be gone
			callerLease.confirmReleased();
		}
		this.acquisitions.extendKept()
			.thenCompose((tried) -> CompletableFuture.allOf(this.rollCall.leave(this.groups.keepsLocks()),
					this.servers.leave(this.groups.keepsLocks()), this.groups.close()))
			.thenRun(() -> this.done.complete(null));
	}

}
