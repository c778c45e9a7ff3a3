package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.election.term.Transitions;
import org.jspecify.annotations.Nullable;

/**
 * The campaign of this instance for one role, in the order of its methods: announce
 * itself, try for the lease, lead for one {@link TermLifecycle term}, cool down, and try
 * again, until it is paused or stopped. Changed on the engine's thread, read by any.
 */
final class Campaign {

	private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(1);

	final RoleContext context;

	final RoleChannel channel;

	final Transitions transitions = new Transitions();

	final LeaderWatch leaders;

	final Candidates candidates;

	final RoleAcquirer acquirer;

	final PreemptionCheck preemption;

	final FirstAttempt firstAttempt;

	private final CompletableFuture<Void> stopped = new CompletableFuture<>();

	volatile @Nullable TermLifecycle term;

	/** Why this instance does not campaign now. Each is resumed separately. */
	final Set<PauseReason> pauses = new CopyOnWriteArraySet<>();

	volatile boolean started;

	volatile boolean quiesced;

	private boolean stopping;

	boolean ended;

	Campaign(RoleContext context, RoleChannel channel, LeaderCounts counts) {
		this.context = context;
		this.channel = channel;
		this.firstAttempt = new FirstAttempt(context);
		this.leaders = new LeaderWatch(context);
		this.candidates = new Candidates(context, channel, counts, this::isAvailable);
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

	private void beginTerm(Lease lease) {
		TermLifecycle begun = new TermLifecycle(this.context, this.transitions, lease, new TermEndListener(this));
		String previous = this.leaders.previous();
		GrantCause cause = this.leaders.vacancy();
		this.term = begun;
		begun.begin(previous, cause);
		this.firstAttempt.end();
		long number = begun.gate().number();
		this.leaders.saw(this.context.self(), number);
		this.channel.post(new RoleMessage.Leads(this.context.role(), number, this.context.self()));
		// Only a candidate that answers now could take over
		this.candidates.startAnnouncing();
		this.preemption.check();
	}

	void termEnded(boolean planned) {
		TermLifecycle former = Objects.requireNonNull(this.term);
		this.term = null;
		this.leaders.left(former.gate().number(), planned);
		this.candidates.withdraw();
	}

	/** Called once the listeners have handled the end of the term. */
	void campaignAgain(Duration cooldown) {
		if (this.stopping) {
			this.transitions.to(LeadershipState.STANDBY, 0, "stopped", this.context.events().now());
			end();
		}
		else if (cooldown.isZero()) {
			this.transitions.to(LeadershipState.STANDBY, 0, "", this.context.events().now());
			this.candidates.announce();
		}
		else {
			this.acquirer.coolDown(cooldown, this.candidates::announce);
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
		}
		if (isCampaigning()) {
			this.candidates.startAnnouncing();
			this.acquirer.tryNow(true);
		}
		return CommandResult.DONE;
	}

	/** Closes the gate, and starts no new term. */
	void quiesce() {
		this.context.later(this::close);
	}

	private void close() {
		if (!this.quiesced) {
			this.quiesced = true;
			this.firstAttempt.end();
			this.acquirer.cancel("shutdown");
			if (this.started) {
				this.candidates.withdraw();
			}
			if (this.term != null) {
				this.term.stepDown(StepDownPlan.shutdown(this.context.settings()));
			}
		}
	}

	/**
	 * Closes the gate, informs the listeners, waits for work under way, then releases the
	 * lease.
	 */
	CompletableFuture<Void> stop() {
		boolean accepted = this.context.later(() -> {
			// Also if a listener never returns
			this.context.engine()
				.timers()
				.schedule(this.context.settings().drainTimeout().plus(RELEASE_TIMEOUT).toNanos(),
						() -> this.context.complete(() -> this.stopped.complete(null)));
			shut(TermLifecycle::permitRelease);
		});
		if (!accepted) {
			this.stopped.complete(null);
		}
		return this.stopped;
	}

	/**
	 * Ends at once, as this process is about to end: work under way is cancelled, and no
	 * other instance leads before the lease would have expired.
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

	/** Whether this instance leads, or would take the role if it were free. */
	private boolean isAvailable() {
		LeadershipState state = this.transitions.state();
		boolean waiting = state == LeadershipState.STANDBY || state == LeadershipState.ACQUIRING;
		return isCampaigning() && ((waiting && this.leaders.isQuorumReached())
				|| (this.term != null && state != LeadershipState.DRAINING && state != LeadershipState.RELEASING));
	}

}
