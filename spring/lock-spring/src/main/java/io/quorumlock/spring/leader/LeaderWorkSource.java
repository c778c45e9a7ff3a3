package io.quorumlock.spring.leader;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.annotation.NotLeaderException;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.election.Leader;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.spring.method.ListenerKind;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.observation.LockObservationContext;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * The source of the lease for a {@code @LeaderOnly} method. It asks the election for a
 * work lease, which entitles one call to act as the leader of the role. On a follower, it
 * skips or refuses the call.
 */
record LeaderWorkSource(LeaderElection election, LeaderDefinition definition, SkipListener skips,
		Supplier<ListenerGate> listeners, JobSupport jobs, CallerCheck callers) implements CallLeaseSource {

	@Override
	public Object origin() {
		return this.election;
	}

	@Override
	public LockName lock() {
		return this.definition.lock();
	}

	@Override
	public LockObservationContext observation() {
		return new LockObservationContext(this.definition.role());
	}

	@Override
	public @Nullable Lease acquire() {
		Lease workLease = enter(leadership());
		if (workLease != null) {
			return workLease;
		}
		CompletableFuture<Void> first = mayBlock() ? firstAttempt() : null;
		if (first != null) {
			await(first);
		}
		return enterOrRefuse();
	}

	@Override
	public CompletionStage<@Nullable Lease> acquireAsync() {
		CompletableFuture<Void> first = leadership().isLeader() ? null : firstAttempt();
		return (first != null) ? first.thenCompose((ended) -> enterOrFail()) : enterOrFail();
	}

	private @Nullable Lease enter(Leadership leadership) {
		// A scheduled run has an end, even if its method also runs on grant
		boolean isContinuous = this.definition.isContinuous() && !this.jobs.isInScheduledWork();
		return isContinuous ? QuorumLeaderElection.enterContinuous(leadership)
				: LibraryRequest.run(leadership::enter).orElse(null);
	}

	/**
	 * Returns the first attempt to win the role, for which an early call waits, or
	 * {@code null} if there is nothing to wait for.
	 */
	private @Nullable CompletableFuture<Void> firstAttempt() {
		return (this.election instanceof QuorumLeaderElection own) ? own.firstAttempt(this.definition.role()) : null;
	}

	private boolean mayBlock() {
		return this.election instanceof QuorumLeaderElection own && own.mayBlockCurrentThread();
	}

	private static void await(CompletableFuture<Void> first) {
		try {
			Waits.get(first, QuorumLeaderElection.FIRST_ATTEMPT_LIMIT);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			// The election's clock may stand still in a test. Complete the attempt, so
			// that later calls do not wait as well
			first.complete(null);
		}
	}

	private CompletionStage<@Nullable Lease> enterOrFail() {
		try {
			return CompletableFuture.completedFuture(enterOrRefuse());
		}
		catch (NotLeaderException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private @Nullable Lease enterOrRefuse() {
		Leadership leadership = leadership();
		Lease workLease = enter(leadership);
		if (workLease != null) {
			return workLease;
		}
		boolean managed = isManaged();
		boolean listens = managed || this.definition.refusal().listener() != ListenerKind.NONE;
		if (listens) {
			workLease = this.listeners.get().admit(leadership.role());
			if (workLease != null) {
				return workLease;
			}
		}
		// This path creates no exception, because followers take it all the time
		if (!managed && this.definition.refusal().onFollower() == OnFollower.SKIP) {
			this.skips.skipped(leadership.role());
			this.callers.skipped(this.definition, leadership);
			return null;
		}
		String leader = leadership.leader().map(Leader::instanceId).orElse(null);
		throw listens ? NotLeaderException.ofListener(leadership.role(), leader)
				: new NotLeaderException(leadership.role(), leader);
	}

	/**
	 * Returns whether the library starts and stops the container that calls the method.
	 * It also asks the containers, because an endpoint that was registered in code has no
	 * listener annotation.
	 */
	private boolean isManaged() {
		LeaderDefinition.Refusal refusal = this.definition.refusal();
		return refusal.listener() == ListenerKind.MANAGED || this.listeners.get().delivers(refusal.method());
	}

	private Leadership leadership() {
		return this.election.leadership(this.definition.role());
	}

	@Override
	public CallStyle style() {
		// Such a listener would take the interrupt for a failure of its message, and give
		// the message up
		if (this.definition.interruptsByDefault()
				&& this.listeners.get().acknowledgesManually(this.definition.refusal().method())) {
			return this.definition.style().with(OnLeaseLost.CONTINUE);
		}
		return this.definition.style();
	}

	@Override
	public boolean isCheckedOnAcquire() {
		return true;
	}

	@Override
	public Class<? extends RuntimeException> refusalType() {
		return NotLeaderException.class;
	}

	@Override
	public @Nullable Object withoutLease(LockedWork work, RuntimeException refusal) throws Throwable {
		if (isManaged()) {
			// Never call a fallback here, because the container would take its normal
			// return for success
			throw refusal;
		}
		return this.definition.style().refused(work, refusal);
	}

}
