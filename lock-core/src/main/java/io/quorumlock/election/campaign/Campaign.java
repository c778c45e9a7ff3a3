package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;

import io.quorumlock.election.CommandResult;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.election.term.TransitionHistory;
import io.quorumlock.quorum.lease.CallerLease;
import org.jspecify.annotations.Nullable;

/**
 * The campaign of this instance for one role. It announces the instance as a candidate,
 * tries to acquire the role's lease, leads for one {@link TermLifecycle term}, cools
 * down, and tries again, until it is paused or stopped.
 * <p>
 * This class only connects the parts, which share one state in {@link TransitionHistory}:
 * <ul>
 * <li>{@link RoleAcquirer} runs the states of a follower: {@code STANDBY},
 * {@code ACQUIRING} and {@code COOLDOWN}.</li>
 * <li>{@link TermLifecycle} runs all other states, from the grant to the end of a
 * term.</li>
 * <li>{@link LeaderTracker} remembers who leads, and {@link CandidateTracker} who else
 * campaigns. {@link PreemptionCheck} lets a leader make way for a better candidate.</li>
 * </ul>
 * <p>
 * Independently of that state, a campaign is first {@code started}, then {@code quiesced}
 * (no new term, no new work), then {@code stopping} (the drain timeout runs), and finally
 * {@code ended}. These flags are never reset. Pauses, in contrast, can be resumed.
 * <p>
 * There is at most one term at a time. The next attempt starts only after the listeners
 * have handled the end of the previous term, so granted and revoked events strictly
 * alternate. Only the lease decides who leads. Messages between instances merely speed up
 * a hand-over and influence who wins it, so losing one is harmless.
 * <p>
 * All state changes on the engine's thread, which is why there are no locks. The methods
 * {@code start}, {@code prepareStepDown}, {@code quiesce}, {@code quiesceAfter},
 * {@code releaseWhenIdle}, {@code stop} and {@code abandon} may be called from any
 * thread, and pass their work to the engine's thread. Any thread may read the volatile
 * fields.
 */
final class Campaign {

	/**
	 * How long {@link #stop()} waits for the release, in addition to the drain timeout.
	 */
	private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(1);

	final RoleContext context;

	final RoleChannel channel;

	final TransitionHistory transitions = new TransitionHistory();

	final LeaderTracker leaders;

	final CandidateTracker candidates;

	final PriorityBackoff backoff;

	final RoleAcquirer acquirer;

	final PreemptionCheck preemption;

	final FirstAttempt firstAttempt;

	private final CompletableFuture<Void> stopped = new CompletableFuture<>();

	/** The current term, or {@code null} while this instance is a follower. */
	volatile @Nullable TermLifecycle term;

	/** The reasons why the campaign is paused. Each reason is resumed separately. */
	final Set<PauseReason> pauses = new CopyOnWriteArraySet<>();

	volatile boolean started;

	volatile boolean quiesced;

	private boolean stopping;

	/** Whether the last term has ended as planned. */
	private boolean hasGivenUp;

	boolean ended;

	Campaign(RoleContext context, RoleChannel channel, RolesPerInstance counts) {
		this.context = context;
		this.channel = channel;
		this.firstAttempt = new FirstAttempt(context);
		this.leaders = new LeaderTracker(context, () -> channel.board.termBegan(context.role()));
		this.backoff = new PriorityBackoff(context);
		this.candidates = new CandidateTracker(context, channel, counts, this::isAvailable, this.backoff);
		this.acquirer = new RoleAcquirer(context, this.transitions, this.leaders, this::isCampaigning,
				this.candidates::standBackNanos, this::beginTerm, this.firstAttempt);

		this.preemption = new PreemptionCheck(context, this.candidates, () -> this.term);

	}

	void start() {
		if (!this.started && !this.quiesced && this.pauses.isEmpty()) {
			this.firstAttempt.begin();
		}
		this.context.later(() -> {
			if (!this.started && !this.quiesced) {
				this.started = true;

				this.channel.listen();
				this.candidates.startAnnouncing();
				this.acquirer.start();
			}
		});
	}

	private void beginTerm(CallerLease lease, @Nullable String expired) {
		TermLifecycle begun = new TermLifecycle(this.context, this.transitions, lease, new TermEndListener(this));
		String previous = this.leaders.previous();
		GrantCause cause = this.leaders.vacancy();
		this.term = begun;
		begun.begin(previous, cause, expired);
		this.firstAttempt.end();
		long number = begun.gate().number();
		this.leaders.saw(this.context.self(), number);
		this.channel.post(new RoleMessage.Leads(this.context.role(), number, this.context.self()));
		// Asks for the candidates again, because the role is only handed to a candidate
		// that has answered during this term
		this.candidates.startAnnouncing();
		this.preemption.check();
		if (this.backoff.hasFailed()) {
			this.context.afterListeners(() -> grantHandled(begun));
		}
	}

	private void grantHandled(TermLifecycle begun) {
		if (!begun.isEnding()) {
			this.backoff.reset();
			this.candidates.announce();
		}
	}

	void termEnded(boolean planned) {
		TermLifecycle former = Objects.requireNonNull(this.term);
		this.term = null;
		this.leaders.left(former.gate().number(), planned);
		this.hasGivenUp = planned;
		this.candidates.withdraw();
	}

	/**
	 * Continues after a term, once the listeners have handled its end: cools down,
	 * returns to standby, or ends the campaign if it is stopping.
	 */
	void campaignAgain(Duration configured, Duration reservation) {
		boolean leavesToOthers = this.hasGivenUp && this.channel.board.isAnybodyPolling();
		if (leavesToOthers) {
			this.acquirer.leaveToOthers(configured, reservation);
		}
		// Leaving the role to others covers the reservation, and can end with it
		Duration cooldown = leavesToOthers ? configured : configured.plus(reservation);
		if (this.stopping) {
			this.transitions.to(LeadershipState.STANDBY, 0, "stopped", this.context.events().now());
			end();
		}
		else if (cooldown.isZero()) {
			this.transitions.to(LeadershipState.STANDBY, 0, "", this.context.events().now());
			this.candidates.announce();
		}
		else {
			this.acquirer.coolDown(cooldown, this::cooledDown);
		}
	}

	private void cooledDown() {
		this.candidates.announce();
		if (this.channel.board.isAnybodyPolling()) {
			// The next leader may have stepped down meanwhile, and waits for the others
			this.acquirer.queryLeader();
		}
	}

	CommandResult pause(PauseReason reason) {
		this.pauses.add(reason);
		this.firstAttempt.end();
		this.acquirer.cancel("paused");
		this.candidates.withdraw();
		if (this.term != null) {
			RevokeCause cause = (reason == PauseReason.UNHEALTHY) ? RevokeCause.UNHEALTHY : RevokeCause.STEP_DOWN;
			this.term.stepDown(StepDownPlan.planned(cause, null, this.context.settings()));
		}
		return CommandResult.DONE;
	}

	CommandResult resume(PauseReason reason) {
		this.pauses.remove(reason);
		if (reason == PauseReason.OPERATOR) {
			this.acquirer.endCooldown();
			this.backoff.reset();
		}
		if (isCampaigning()) {
			this.acquirer.stopLeavingToOthers();
			this.candidates.startAnnouncing();
			this.acquirer.tryNow(true);
		}
		return CommandResult.DONE;
	}

	/**
	 * Stops admitting new work and starts no new term. A leader keeps its lease until
	 * {@link #stop()} or {@link #releaseWhenIdle()}.
	 */
	void quiesce() {
		this.context.later(this::close);
	}

	/** Lets a quiesced leader give up its role as soon as its work is done. */
	void releaseWhenIdle() {
		this.context.later(() -> {
			if (this.term != null) {
				this.term.releaseWhenIdle();
			}
		});
	}

	/** Starts no new term, and stops admitting new work once all roles are prepared. */
	void quiesceAfter(CompletableFuture<Void> prepared) {
		if (!prepared.isDone()) {
			this.context.later(this::retire);
		}
		CompletableFuture<Void> unused = prepared.thenRun(this::quiesce);
	}

	/** Lets a leader finish what it has to do before the gate of any role closes. */
	CompletableFuture<Void> prepareStepDown(boolean isShutdown) {
		CompletableFuture<Void> prepared = new CompletableFuture<>();
		Runnable done = () -> prepared.complete(null);
		Runnable prepare = () -> {
			if (isShutdown) {
				retire();
			}
			if (this.term != null) {
				this.term.prepareStepDown(done);
			}
			else {
				done.run();
			}
		};
		if (this.context.preparations().isEmpty() || !this.context.later(prepare)) {
			done.run();
		}
		return prepared;
	}

	private void close() {
		retire();
		if (this.term != null) {
			this.term.stepDown(StepDownPlan.shutdown(this.context.settings()));
		}
	}

	private void retire() {
		if (!this.quiesced) {
			this.quiesced = true;
			this.firstAttempt.end();
			this.acquirer.cancel("shutdown");
			if (this.started) {
				this.candidates.withdraw();
			}
		}
	}

	/**
	 * Ends the campaign in an orderly way. A leader stops admitting work, notifies the
	 * listeners, waits for the work in progress, and then releases its lease.
	 */
	CompletableFuture<Void> stop() {
		boolean accepted = this.context.later(() -> {
			// Completes the future even if a listener never returns
			this.context.schedule(this.context.settings().drainTimeout().plus(RELEASE_TIMEOUT).toNanos(),
					() -> this.context.complete(() -> this.stopped.complete(null)));
			shut(TermLifecycle::allowRelease);
		});
		if (!accepted) {
			this.stopped.complete(null);
		}
		return this.stopped;
	}

	/**
	 * Ends the campaign immediately, because the process is about to exit. Work in
	 * progress is cancelled. That work may still be running, so its lease is left to
	 * expire, and no other instance leads before then.
	 */
	void abandon() {
		this.context.later(() -> shut(TermLifecycle::abandon));
	}

	private void shut(Consumer<TermLifecycle> how) {
		close();
		this.stopping = true;
		if (this.term != null) {
			how.accept(this.term);
		}
		else {
			end();
		}
	}

	private void end() {
		if (!this.ended) {
			this.ended = true;
			this.acquirer.stop();
			this.context.events().close(() -> this.stopped.complete(null));
		}
	}

	private boolean isCampaigning() {
		return this.started && !this.quiesced && this.pauses.isEmpty();
	}

	/** Returns whether this instance leads, or would take the role if it were free. */
	private boolean isAvailable() {
		LeadershipState state = this.transitions.state();
		boolean waiting = state == LeadershipState.STANDBY || state == LeadershipState.ACQUIRING;
		return isCampaigning() && ((waiting && this.leaders.isQuorumReached() && !this.acquirer.awaitsAdmission())
				|| (this.term != null && state != LeadershipState.DRAINING && state != LeadershipState.RELEASING));
	}

}
