package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.Leader;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.RoleStatus;
import io.quorumlock.election.term.LeaderGate;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.election.term.Transitions;
import org.jspecify.annotations.Nullable;

/**
 * The campaign of this instance for one role: it starts again after each term, and knows
 * the leader. Changed on the engine's thread, read by any.
 */
final class Campaign implements Leadership {

	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private final RoleContext context;

	private final RoleChannel channel;

	private final Transitions transitions = new Transitions();

	private final LeaderWatch leaders;

	private final Candidates candidates;

	private final RoleAcquirer acquirer;

	private final CommandHandler commands;

	private final PreemptionCheck preemption;

	private final RoleMessageHandler messages;

	private final CompletableFuture<Void> stopped = new CompletableFuture<>();

	private volatile @Nullable TermLifecycle term;

	private final Pauses pauses = new Pauses();

	private volatile boolean started;

	private volatile boolean watching;

	private volatile boolean quiesced;

	private boolean stopping;

	private boolean ended;

	/**
	 * A campaign that has not started.
	 * @param context the role
	 * @param channel leads to the other instances
	 * @param counts how many roles each instance leads
	 */
	Campaign(RoleContext context, RoleChannel channel, LeaderCounts counts) {
		this.context = context;
		this.channel = channel;
		this.leaders = new LeaderWatch(context);
		this.candidates = new Candidates(context, channel, counts, this::isAvailable);
		this.acquirer = new RoleAcquirer(context, this.transitions, this.leaders, this::isCampaigning,
				this.candidates::standBackNanos, this::won);
		this.commands = new CommandHandler(context, channel, this.leaders, this.candidates, () -> this.term);
		this.preemption = new PreemptionCheck(context, this.candidates, () -> this.term);
		this.messages = new RoleMessageHandler(context.self(), this.leaders, this.candidates, this.acquirer,
				this.preemption, this.commands, () -> this.term == null);
	}

	@Override
	public String role() {
		return this.context.role();
	}

	@Override
	public boolean isLeader() {
		LeaderGate gate = gate();
		return gate != null && gate.isOpen();
	}

	@Override
	public Optional<FencingToken> term() {
		LeaderGate gate = gate();
		return (gate != null && gate.isOpen()) ? Optional.of(gate.lease().fencingToken()) : Optional.empty();
	}

	@Override
	public Optional<Lease> enter() {
		LeaderGate gate = gate();
		return (gate != null) ? Optional.ofNullable(gate.enter()) : Optional.empty();
	}

	@Override
	public Optional<Leader> leader() {
		if (!this.watching) {
			this.watching = true;
			this.context.later(this::watch);
		}
		return this.leaders.leader();
	}

	private void watch() {
		if (!this.ended) {
			this.channel.listen();
			this.acquirer.watch();
		}
	}

	@Override
	public RoleStatus status() {
		LeaderGate gate = gate();
		Duration trust = (gate != null && gate.isOpen()) ? gate.lease().remaining() : Duration.ZERO;
		return new RoleStatus(role(), this.transitions.state(), this.started && this.acquirer.isAlive(),
				this.pauses.reasons(), leader().orElse(null), trust, (gate != null) ? gate.inFlight() : 0,
				this.candidates.all(), this.transitions.recent(), this.context.events().busy());
	}

	@Override
	public CompletionStage<CommandResult> command(LeadershipCommand command) {
		CompletableFuture<CommandResult> result = new CompletableFuture<>();
		boolean accepted = this.context.later(() -> {
			CommandResult outcome = this.quiesced ? CommandResult.NOT_CAMPAIGNING : handle(command);
			this.context.complete(() -> result.complete(outcome));
		});
		if (!accepted) {
			result.complete(CommandResult.NOT_CAMPAIGNING);
		}
		return result.minimalCompletionStage();
	}

	/**
	 * The gate of the current term of this instance, {@code null} if it has none.
	 */
	@Nullable LeaderGate gate() {
		TermLifecycle current = this.term;
		return (current != null) ? current.gate() : null;
	}

	/**
	 * The public id of the instance that leads, as last seen, {@code null} if none was.
	 */
	@Nullable String leaderId() {
		return (this.term != null) ? this.context.self() : this.leaders.leader().map(Leader::instanceId).orElse(null);
	}

	/**
	 * Whether the role has a known leader that is not giving it up. Also {@code true} if
	 * this instance does not campaign for the role.
	 */
	boolean isSettled() {
		TermLifecycle current = this.term;
		return !this.started || ((current != null) ? !current.isEnding()
				: this.leaders.leader().filter((leader) -> !leader.stale()).isPresent());
	}

	RoleAcquirer acquirer() {
		return this.acquirer;
	}

	LeadershipState state() {
		return this.transitions.state();
	}

	void start() {
		this.context.later(() -> {
			if (!this.started && !this.quiesced) {
				this.started = true;
				this.watching = true;
				this.channel.listen();
				this.candidates.startAnnouncing();
				this.acquirer.start();
			}
		});
	}

	/**
	 * Closes the gate, and starts no new term.
	 */
	void quiesce() {
		this.context.later(this::close);
	}

	private void close() {
		if (!this.quiesced) {
			this.quiesced = true;
			this.acquirer.cancel("shutdown");
			if (this.started) {
				this.candidates.withdraw();
			}
			if (this.term != null) {
				this.term.giveUp(StepDownPlan.shutdown(this.context.settings()));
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
				.schedule(this.context.settings().drainTimeout().plus(PATIENCE).toNanos(),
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

	/**
	 * Whether this instance leads, or would take the role if it were free.
	 */
	private boolean isAvailable() {
		LeadershipState state = state();
		boolean waiting = state == LeadershipState.STANDBY || state == LeadershipState.ACQUIRING;
		return isCampaigning() && ((waiting && this.leaders.isQuorumReached())
				|| (this.term != null && state != LeadershipState.DRAINING && state != LeadershipState.RELEASING));
	}

	private void won(Lease lease) {
		TermLifecycle begun = new TermLifecycle(this.context, this.transitions, lease, new AfterTerm());
		String previous = this.leaders.previous();
		GrantCause cause = this.leaders.vacancy();
		this.term = begun;
		begun.begin(previous, cause);
		long number = begun.gate().number();
		this.leaders.saw(this.context.self(), number);
		this.channel.post(new RoleMessage.Leads(role(), number, this.context.self()));
		// Only a candidate that answers now could take over
		this.candidates.startAnnouncing();
		this.preemption.check();
	}

	/**
	 * Receives a message that another instance or this one has announced.
	 */
	void receive(RoleMessage message) {
		if (!this.ended) {
			this.messages.handle(message);
		}
	}

	private CommandResult handle(LeadershipCommand command) {
		if (command instanceof LeadershipCommand.Pause pause) {
			return pause(pause.reason());
		}
		return (command instanceof LeadershipCommand.Resume resume) ? resume(resume.reason())
				: this.commands.handle(command);
	}

	private CommandResult pause(PauseReason reason) {
		this.pauses.add(reason);
		this.acquirer.cancel("paused");
		this.candidates.withdraw();
		if (this.term != null) {
			RevokeCause cause = (reason == PauseReason.UNHEALTHY) ? RevokeCause.UNHEALTHY : RevokeCause.STEP_DOWN;
			this.term.giveUp(StepDownPlan.planned(cause, null, this.context.settings()));
		}
		return CommandResult.DONE;
	}

	private CommandResult resume(PauseReason reason) {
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

	@Override
	public String toString() {
		return "Leadership[" + role() + "]";
	}

	/**
	 * Informs the other instances of the end of a term, and continues the campaign.
	 */
	private final class AfterTerm implements TermLifecycle.Listener {

		@Override
		public void lapses(long number) {
			Campaign.this.channel.post(new RoleMessage.SteppedDown(role(), number));
		}

		@Override
		public void reserved(long number, String successor) {
			Campaign.this.channel.post(new RoleMessage.HandedOver(role(), number, successor));
		}

		@Override
		public void vacated(long number) {
			Campaign.this.channel.post(new RoleMessage.Vacant(role(), number));
		}

		@Override
		public void ended(boolean planned) {
			TermLifecycle former = Objects.requireNonNull(Campaign.this.term);
			Campaign.this.term = null;
			Campaign.this.leaders.left(former.gate().number(), planned);
			Campaign.this.candidates.withdraw();
		}

		@Override
		public void announced(Duration cooldown) {
			if (Campaign.this.stopping) {
				to(LeadershipState.STANDBY, "stopped");
				end();
			}
			else if (cooldown.isZero()) {
				to(LeadershipState.STANDBY, "");
				Campaign.this.candidates.announce();
			}
			else {
				Campaign.this.acquirer.coolDown(cooldown, Campaign.this.candidates::announce);
			}
		}

		@Override
		public void reservationEnded(long number, String successor) {
			if (Campaign.this.leaders.lastTerm() == number) {
				Campaign.this.candidates.withdrew(successor);
			}
		}

		@Override
		public boolean isFollower() {
			return Campaign.this.term == null;
		}

		private void to(LeadershipState state, String reason) {
			Campaign.this.transitions.to(state, 0, reason, Campaign.this.context.events().now());
		}

	}

}
