package io.quorumlock.election.term;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LossCause;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeadershipAtRisk;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRecovered;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.LeadershipRevoking;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.OnGrantedFailure;
import io.quorumlock.election.RevokeCause;
import org.jspecify.annotations.Nullable;

/**
 * One term of this instance from its grant to its end: opens the gate, watches the lease,
 * and steps down in order. Used on the engine's thread only.
 */
public final class TermLifecycle {

	private final RoleContext context;

	private final Transitions transitions;

	private final LeaderGate gate;

	private final TermLog log;

	private final Listener listener;

	private final long begunAt;

	private final RenewalWatch renewals;

	private volatile @Nullable StepDownPlan plan;

	private boolean revokingHandled;

	private boolean released;

	private boolean stopping;

	private boolean waitingForWork;

	private volatile boolean over;

	/** Starts the term of a lease that was just granted. */
	public TermLifecycle(RoleContext context, Transitions transitions, Lease lease, Listener listener) {
		this.context = context;
		this.transitions = transitions;
		this.listener = listener;
		this.gate = context.gates()
			.create(lease, context.engine()::callBack, () -> context.later(this::releaseIfDrained));
		this.log = new TermLog(context.role(), this.gate.number(), context.self());
		this.begunAt = context.engine().ticker().nanos();
		this.renewals = new RenewalWatch(context.engine().timers(), lease, context.leaseTime(), this::riskChanged);
	}

	public LeaderGate gate() {
		return this.gate;
	}

	/** Whether this instance is stepping down, or has lost the role. */
	public boolean isEnding() {
		return this.plan != null || this.over;
	}

	/** The time since the role was granted. */
	public Duration led() {
		return Duration.ofNanos(this.context.engine().ticker().nanos() - this.begunAt);
	}

	/**
	 * Opens the gate, then publishes the grant; in the other order if listeners have to
	 * warm up first.
	 */
	public void begin(@Nullable String previous, GrantCause cause) {
		boolean warmUp = this.context.settings().warmUp();
		if (!warmUp) {
			this.gate.open();
		}
		to(warmUp ? LeadershipState.WARMING : LeadershipState.LEADING, cause.name());
		this.log.began(cause);
		this.context.events()
			.post(this.gate.number(), this.context.self(), () -> !isEnding() && this.gate.lease().isHeld(),
					(stamp) -> new LeadershipGranted(stamp, previous, cause),
					(failure) -> this.context.later(this::grantFailed));
		if (warmUp) {
			this.context.afterListeners(this::warmedUp);
		}
		this.renewals.checkLater();
		this.gate.lease().onLost(() -> {
			this.gate.cancelPermits();
			this.context.later(this::lost);
		});
	}

	private void warmedUp() {
		if (!isEnding()) {
			this.gate.open();
			to(LeadershipState.LEADING, "warmed up");
			if (this.renewals.isAtRisk()) {
				// Was not published during the warm-up
				riskChanged(true);
			}
		}
	}

	private void grantFailed() {
		if (this.context.settings().onGrantedFailure() == OnGrantedFailure.STEP_DOWN) {
			stepDown(StepDownPlan.planned(RevokeCause.STEP_DOWN, null, this.context.settings()));
		}
	}

	private void riskChanged(boolean atRisk) {
		if (isEnding() || !this.transitions.state().isLeading()) {
			return;
		}
		Duration remaining = this.gate.lease().remaining();
		int backers = this.context.engine().backers(this.gate.lease());
		LeadershipState state = atRisk ? LeadershipState.AT_RISK : LeadershipState.LEADING;
		if (atRisk) {
			this.log.atRisk(remaining, backers);
		}
		else {
			this.log.recovered(remaining);
		}
		to(state, atRisk ? "not renewed in time" : "renewed again");
		this.context.events()
			.post(this.gate.number(), this.context.self(), () -> !isEnding() && this.transitions.state() == state,
					(stamp) -> atRisk ? new LeadershipAtRisk(stamp, remaining, backers)
							: new LeadershipRecovered(stamp, remaining, backers));
	}

	/** Closes the gate, and gives the role up once the work under way is done. */
	public void stepDown(StepDownPlan plan) {
		if (isEnding()) {
			return;
		}
		if (!this.gate.lease().isHeld()) {
			lost();
			return;
		}
		this.gate.close();
		this.plan = plan;
		to(LeadershipState.DRAINING, plan.cause().name());
		int inFlight = this.gate.inFlight();
		this.context.events()
			.post(this.gate.number(), this.context.self(), () -> !this.over, (stamp) -> new LeadershipRevoking(stamp,
					plan.cause(), stamp.timestamp().plus(plan.drainTimeout()), inFlight));
		this.context.afterListeners(() -> {
			this.revokingHandled = true;
			releaseIfDrained();
		});
		if (!plan.waitsForPermission()) {
			drain(plan);
		}
	}

	/**
	 * Lets the lease be released once no work is under way, as the process needs the role
	 * no longer.
	 */
	public void permitRelease() {
		this.stopping = true;
		StepDownPlan plan = this.plan;
		if (plan != null) {
			drain(plan.permitted(this.context.settings().drainTimeout()));
		}
	}

	/** Steps down without waiting for work, as the process is about to end. */
	public void abandon() {
		this.stopping = true;
		stepDown(StepDownPlan.shutdown(this.context.settings()));
		StepDownPlan plan = this.plan;
		if (plan != null) {
			drainedTooLong(plan.permitted(Duration.ZERO));
		}
	}

	private void drain(StepDownPlan plan) {
		this.plan = plan;
		this.context.engine().timers().schedule(plan.drainTimeout().toNanos(), () -> drainedTooLong(plan));
		releaseIfDrained();
	}

	private void releaseIfDrained() {
		StepDownPlan plan = this.plan;
		if (plan != null && !plan.waitsForPermission() && this.revokingHandled && this.gate.inFlight() == 0) {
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
		this.gate.cancelPermits();
		if (abandoned > 0) {
			this.log.abandoned(abandoned, plan.drainTimeout());
		}
		// A listener that has not returned is work under way, too
		boolean done = this.revokingHandled && abandoned == 0;
		if (done || this.context.settings().releaseOnDrainTimeout()) {
			release(plan);
		}
		else {
			letExpire(plan);
		}
	}

	/**
	 * Lets the lease expire, so that no other instance leads before that, even if this
	 * process ends. If the process is shutting down, the lease is renewed until the work
	 * has ended, which is at the end of the process at the latest.
	 */
	private void letExpire(StepDownPlan plan) {
		this.released = true;
		to(LeadershipState.RELEASING, "lapses");
		// Work may go on although its future was cancelled
		this.gate.lease().extend(null, this.context.leaseTime());
		this.waitingForWork = this.stopping;
		if (!this.waitingForWork) {
			this.gate.lease().release();
			this.context.engine().timers().schedule(this.context.leaseTime().toNanos(), this::vacate);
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
		// If it is lost by now, the loss is about to be reported
		if (this.context.engine()
			.handOver(this.gate.lease(), successor, timeout,
					() -> this.listener.reserved(this.gate.number(), successor))) {
			this.context.engine().timers().schedule(timeout.toNanos(), () -> {
				// Without effect if the successor has taken it
				vacate();
				this.listener.reservationEnded(this.gate.number(), successor);
			});
			end(plan.cause(), true, plan.cooldown().plus(timeout));
		}
	}

	private void vacate() {
		this.listener.vacated(this.gate.number());
	}

	private void lost() {
		if (!this.over) {
			boolean heldUp = this.context.engine().monitor().lossCause(this.gate.lease()) == LossCause.HELD_UP;
			RevokeCause cause = heldUp ? RevokeCause.EXPIRED : RevokeCause.QUORUM_LOST;
			this.log.lost(cause);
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
		this.context.afterListeners(() -> this.listener.revokedHandled(cooldown));
	}

	private void to(LeadershipState state, String reason) {
		this.transitions.to(state, this.gate.number(), reason, this.context.events().now());
	}

	/** Continues after the end of a term. */
	public interface Listener {

		/** The role becomes free once the lease has expired. */
		void expires(long number);

		/** The role is free for one instance only. */
		void reserved(long number, String successor);

		/** The role is free, unless a successor has taken it. */
		void vacated(long number);

		/** The term has ended, and the listeners are about to be informed. */
		void ended(boolean planned);

		/** The listeners have handled the end of the term. */
		void revokedHandled(Duration cooldown);

		/** The role is no longer reserved for a successor. */
		void reservationEnded(long number, String successor);

		/** Whether this instance has no term. Called by any thread. */
		boolean isFollower();

	}

}
