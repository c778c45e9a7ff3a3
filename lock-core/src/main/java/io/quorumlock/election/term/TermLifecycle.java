package io.quorumlock.election.term;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.quorumlock.LossCause;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeadershipAtRisk;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRecovered;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.LeadershipRevoking;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.RoleLease;
import org.jspecify.annotations.Nullable;

/**
 * One term of this instance as a leader, from the grant of the role's lease to the end of
 * the term. It opens the {@link LeaderGate}, monitors the lease, and steps down in an
 * orderly way. It posts the leadership events: {@link LeadershipGranted} in
 * {@link #begin}, and {@link LeadershipRevoked} at the end. The
 * {@link RoleEventDispatcher} delivers them to the application.
 * <p>
 * A term starts in {@code LEADING}, or in {@code WARMING} if the listeners have to handle
 * the grant first. It is {@code AT_RISK} while renewals are late. Stepping down waits for
 * any {@link StepDownPreparation}, closes the gate ({@code DRAINING}), and then gives up
 * the lease ({@code RELEASING}). The term ends in one of four ways:
 * <ul>
 * <li>The work is done in time, and the lease is released.</li>
 * <li>The work is done in time, and the role is reserved for a chosen successor.</li>
 * <li>The drain timeout passes first. The work is cancelled, and the lease is left to
 * expire, unless the settings say to release it. Cancelled work may still be running, so
 * the expiry delays the next leader by one lease time.</li>
 * <li>The lease is lost ({@code LOST}), which can happen in any state. The work is
 * cancelled immediately.</li>
 * </ul>
 * <p>
 * The gate is always closed before the lease is given up, so no work starts after that.
 * Every path leads to {@code end}, which takes effect only once. Each granted event is
 * therefore followed by exactly one revoked event. Timers are not cancelled; their tasks
 * check the flags instead.
 * <p>
 * The state changes on the engine's thread only. Listeners run on the role's own thread,
 * and report back through {@link RoleContext#later}. A loss cancels the work directly
 * from its callback, without waiting for the engine's thread.
 */
public final class TermLifecycle {

	private final RoleContext context;

	private final TransitionHistory transitions;

	private final RoleLease lease;

	private final LeaderGate gate;

	private final TermLog log;

	private final Listener listener;

	private final long begunAt;

	private final LeaseRiskDetector renewals;

	private final TermPreparation preparation;

	/** Whether the step-down has closed the gate. */
	private volatile boolean draining;

	/** How this instance is stepping down, or {@code null} if it has not begun to. */
	private volatile @Nullable StepDownPlan plan;

	/** Whether the listeners have returned from the {@link LeadershipRevoking} event. */
	private boolean revokingHandled;

	/** Whether the term has begun to give up its lease, by release or by expiry. */
	private boolean released;

	/** Whether a plan that waits for permission needs none once the work is done. */
	private boolean releasesWhenIdle;

	/** Whether the process is shutting down. */
	private boolean stopping;

	/**
	 * Whether the lease is still renewed after the term, for work that outlasts a
	 * shutdown.
	 */
	private boolean waitingForWork;

	/** For how long the role was reserved for a successor, if it was. */
	private Duration reservation = Duration.ZERO;

	/** Whether the term has ended. */
	private volatile boolean over;

	/** Creates the term for a lease that was just granted. */
	public TermLifecycle(RoleContext context, TransitionHistory transitions, CallerLease lease, Listener listener) {
		this.context = context;
		this.lease = new RoleLease(lease);
		this.transitions = transitions;
		this.listener = listener;
		this.gate = context.gates()
			.create(lease, context.engine().thread()::callBack, () -> context.later(this::releaseIfDrained));
		this.log = new TermLog(context.role(), this.gate.number(), context.self());
		this.begunAt = context.nanos();
		this.preparation = new TermPreparation(context, this.gate);
		this.renewals = new LeaseRiskDetector(context.engine().thread(), this.lease, context.leaseTime(),
				this::riskChanged, this::logOverdue);
	}

	public LeaderGate gate() {
		return this.gate;
	}

	/** Returns whether this instance is stepping down, or the term has ended. */
	public boolean isEnding() {
		return this.plan != null || this.over;
	}

	/** Returns the time since the role was granted. */
	public Duration led() {
		return Duration.ofNanos(this.context.nanos() - this.begunAt);
	}

	/**
	 * Opens the gate and publishes {@link LeadershipGranted}. With warm-up, the gate
	 * opens only after the listeners have handled that event.
	 * @param expired the instance whose lease was seen to expire, if any
	 */
	public void begin(@Nullable String previous, GrantCause cause, @Nullable String expired) {
		boolean warmUp = this.context.settings().warmUp();
		if (!warmUp) {
			this.gate.open();
		}
		to(warmUp ? LeadershipState.WARMING : LeadershipState.LEADING, cause.name());
		this.log.began(cause, previous, expired);
		this.context.events()
			.post(this.gate.number(), this.context.self(), () -> !isEnding() && this.gate.lease().isHeld(),
					(stamp) -> new LeadershipGranted(stamp, previous, cause),
					(failure) -> this.context.later(this::grantFailed));
		if (warmUp) {
			this.context.afterListeners(this::warmedUp);
		}
		this.renewals.start();
		this.gate.lease().onLost(() -> {
			this.gate.cancelWork();
			this.context.later(this::lost);
		});
	}

	private void warmedUp() {
		if (!isEnding()) {
			this.gate.open();
			to(LeadershipState.LEADING, "warmed up");
			if (this.renewals.isAtRisk()) {
				// The risk was not published during the warm-up
				riskChanged(true);
			}
		}
	}

	private void grantFailed() {
		if (this.context.settings().onGrantedFailure() == OnGrantedFailure.STEP_DOWN) {
			this.listener.grantFailed();
			stepDown(StepDownPlan.planned(RevokeCause.STEP_DOWN, null, this.context.settings()));
		}
	}

	private void logOverdue(boolean isOverdue) {
		if (this.draining || this.over) {
			return;
		}
		if (isOverdue) {
			this.log.atRisk(this.gate.lease().remaining());
		}
		else {
			this.log.recovered(this.gate.lease().remaining());
		}
	}

	private void riskChanged(boolean atRisk) {
		if (this.draining || this.over || !this.transitions.state().isLeading()) {
			return;
		}
		Duration remaining = this.gate.lease().remaining();
		int backers = this.lease.backers();
		LeadershipState state = atRisk ? LeadershipState.AT_RISK : LeadershipState.LEADING;
		to(state, atRisk ? "not renewed in time" : "renewed again");
		this.context.events()
			.post(this.gate.number(), this.context.self(),
					() -> !this.draining && !this.over && this.transitions.state() == state,
					(stamp) -> atRisk ? new LeadershipAtRisk(stamp, remaining, backers)
							: new LeadershipRecovered(stamp, remaining, backers));
	}

	/**
	 * Prepares a step-down from all roles, but leaves the gate open.
	 * @param next runs when the gate may close
	 */
	public void prepareStepDown(Runnable next) {
		this.preparation.prepare(this.context.settings().drainTimeout(), next);
	}

	/**
	 * Closes the gate after the preparations, and gives up the role once the work in
	 * progress is done.
	 */
	public void stepDown(StepDownPlan plan) {
		if (isEnding()) {
			return;
		}
		if (!this.gate.lease().isHeld()) {
			lost();
			return;
		}
		this.plan = plan;
		this.preparation.prepare(plan.drainTimeout(), this::closeGate);
	}

	private void closeGate() {
		StepDownPlan plan = this.plan;
		if (plan == null || this.released || this.over) {
			return;
		}
		this.gate.close();
		this.draining = true;
		Duration remainder = this.preparation.remainderOf(plan.drainTimeout());
		to(LeadershipState.DRAINING, plan.cause().name());
		int inFlight = this.gate.inFlight();
		this.context.events()
			.post(this.gate.number(), this.context.self(), () -> !this.over, (stamp) -> new LeadershipRevoking(stamp,
					plan.cause(), stamp.timestamp().plus(remainder), inFlight));
		this.context.afterListeners(() -> {
			this.revokingHandled = true;
			releaseIfDrained();
		});
		if (!plan.waitsForPermission()) {
			drain(plan);
		}
	}

	/**
	 * Lets a shutdown release the lease as soon as the work is done and the listeners
	 * have returned. The drain timeout still begins only with {@link #allowRelease()}.
	 */
	public void releaseWhenIdle() {
		this.releasesWhenIdle = true;
		releaseIfDrained();
	}

	/**
	 * Allows the lease to be released once no work is running, and begins the drain
	 * timeout of a shutdown.
	 */
	public void allowRelease() {
		this.stopping = true;
		StepDownPlan plan = this.plan;
		if (plan != null) {
			drain(plan.withReleaseAllowed(this.context.settings().drainTimeout()));
		}
	}

	/**
	 * Steps down without waiting for the work in progress, because the process is about
	 * to exit.
	 */
	public void abandon() {
		this.stopping = true;
		stepDown(StepDownPlan.shutdown(this.context.settings()));
		StepDownPlan plan = this.plan;
		if (plan != null) {
			drainedTooLong(plan.withReleaseAllowed(Duration.ZERO));
		}
	}

	private void drain(StepDownPlan plan) {
		this.plan = plan;
		this.context.schedule(this.preparation.remainderOf(plan.drainTimeout()).toNanos(), () -> drainedTooLong(plan));
		releaseIfDrained();
	}

	private void releaseIfDrained() {
		StepDownPlan plan = this.plan;
		if (plan != null && (this.releasesWhenIdle || !plan.waitsForPermission()) && this.revokingHandled
				&& this.gate.inFlight() == 0) {
			if (this.waitingForWork) {
				this.waitingForWork = false;
				this.gate.lease().release();
				vacate();
			}
			else {
				release(plan);
			}
		}
	}

	private void drainedTooLong(StepDownPlan plan) {
		if (this.released || this.over) {
			return;
		}
		int abandoned = this.gate.inFlight();
		this.gate.cancelWork();
		if (!this.gate.lease().isHeld()) {
			// After a pause of the process, this may come before the news of the loss
			lost();
			return;
		}
		if (abandoned > 0) {
			this.log.abandoned(abandoned, plan.drainTimeout());
		}
		// A listener that has not returned also counts as work in progress
		boolean done = this.revokingHandled && abandoned == 0;
		if (done || this.context.settings().releaseOnDrainTimeout()) {
			release(plan);
		}
		else {
			letExpire(plan);
		}
	}

	/**
	 * Ends the term but lets the lease expire, so that no other instance leads for one
	 * more lease time, even if this process exits. During a shutdown, the lease is also
	 * renewed until the work has ended or the process exits.
	 */
	private void letExpire(StepDownPlan plan) {
		this.released = true;
		to(LeadershipState.RELEASING, "lapses");
		// Cancelled work may still be running, so the lock has to stay taken
		this.gate.lease().extend(null, this.context.leaseTime());
		this.waitingForWork = this.stopping;
		if (!this.waitingForWork) {
			this.gate.lease().release();
			this.context.schedule(this.context.leaseTime().toNanos(), this::vacate);
		}
		this.listener.expires(this.gate.number());
		// No other instance can lead before the lease has expired
		end(plan.cause(), false, plan.cooldown().plus(this.context.leaseTime()));
	}

	private void release(StepDownPlan plan) {
		if (this.released || this.over) {
			return;
		}
		this.released = true;
		to(LeadershipState.RELEASING, "");
		String successor = plan.successor();
		if (successor != null) {
			handOver(plan, successor);
		}
		else if (this.gate.lease().isHeld()) {
			CompletionStage<Void> release = this.gate.lease().release();
			vacate();
			release.thenRun(() -> this.context.later(() -> end(plan.cause(), true, plan.cooldown())));
		}
	}

	private void handOver(StepDownPlan plan, String successor) {
		Duration timeout = this.context.settings().retryInterval().multipliedBy(2);
		// The hand-over fails if the lease is already lost. The loss then ends the term
		if (this.lease.handOver(successor, timeout, () -> this.listener.reserved(this.gate.number(), successor))) {
			this.context.schedule(timeout.toNanos(), () -> {
				// This has no effect if the successor has taken the role
				vacate();
				this.listener.reservationEnded(this.gate.number(), successor);
			});
			this.reservation = timeout;
			end(plan.cause(), true, plan.cooldown());
		}
	}

	private void vacate() {
		this.listener.vacated(this.gate.number());
	}

	private void lost() {
		if (!this.over) {
			boolean heldUp = this.lease.held().lossCause() == LossCause.HELD_UP;
			RevokeCause cause = heldUp ? RevokeCause.EXPIRED : RevokeCause.QUORUM_LOST;
			if (this.lease.held().isLossSimulated()) {
				this.log.lostInTest(cause);
			}
			else {
				this.log.lost(cause, this.context.engine().thread().breakdown().describe());
			}
			to(LeadershipState.LOST, cause.name());
			end(cause, false, Duration.ZERO);
		}
	}

	private void end(RevokeCause cause, boolean givenBack, Duration cooldown) {
		if (this.over) {
			return;
		}
		this.over = true;
		if (cause.isPlanned()) {
			this.log.ended(cause);
		}
		this.renewals.stop();
		this.listener.ended(cause.isPlanned());
		int abandoned = this.gate.inFlight();
		this.context.events()
			.post(this.gate.number(), this.context.self(), this.listener::isFollower,
					(stamp) -> new LeadershipRevoked(stamp, cause, givenBack, abandoned));
		this.context.afterListeners(() -> this.listener.revokedHandled(cooldown, this.reservation));
	}

	private void to(LeadershipState state, String reason) {
		this.transitions.to(state, this.gate.number(), reason, this.context.events().now());
	}

	/** Lets the campaign react to the end of a term. */
	public interface Listener {

		/** Called before the instance steps down because a listener has failed. */
		void grantFailed();

		/** Called when the lease is left to expire, after which the role is free. */
		void expires(long number);

		/** Called when the role has been reserved for a successor. */
		void reserved(long number, String successor);

		/** Called when the role is free, unless a successor has already taken it. */
		void vacated(long number);

		/**
		 * Called when the term has ended, before the application's listeners are
		 * notified.
		 */
		void ended(boolean planned);

		/**
		 * Called when the application's listeners have handled the end of the term.
		 * @param reservation for how long the role is reserved for a successor, or zero
		 */
		void revokedHandled(Duration cooldown, Duration reservation);

		/** Called when the role is no longer reserved for the successor. */
		void reservationEnded(long number, String successor);

		/** Returns whether this instance has no term. Any thread may call this. */
		boolean isFollower();

	}

}
