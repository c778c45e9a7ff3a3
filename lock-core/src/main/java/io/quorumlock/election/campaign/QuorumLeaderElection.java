package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.term.LeaderGate;
import io.quorumlock.election.term.LeadershipListener;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.RoleEventDispatcher;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.election.term.StepDownPreparation;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.Coordination;
import io.quorumlock.time.NonBlockingMarker;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LeaderElection} that represents each role as a lease in the store. It
 * creates one {@code Campaign} for each role, and routes the messages between instances
 * to them.
 */
public final class QuorumLeaderElection implements LeaderElection, AutoCloseable {

	/** The longest time that the first attempt of a campaign can take. */
	public static final Duration FIRST_ATTEMPT_LIMIT = FirstAttempt.LIMIT;

	private final Coordination engine;

	private final Function<String, RoleSettings> settings;

	private final Function<String, RoleEventDispatcher> events;

	private final LeaderGate.Factory gates;

	private final Map<String, CampaignLeadership> campaigns = new ConcurrentHashMap<>();

	private final RoleChannel channel;

	private final RunCommands runs;

	private volatile boolean stopped;

	/**
	 * Creates an election that delivers the events of each role on a thread of its own.
	 */
	public QuorumLeaderElection(QuorumLockManager manager, Function<String, RoleSettings> settings,
			LeadershipListener listener) {
		this(manager.engine().coordination(), settings,
				(role) -> RoleEventDispatcher.threaded(role, manager.engine().ticker(), listener), LeaderGate::new);
	}

	/** Creates an election that delivers all events on the given executor. */
	public QuorumLeaderElection(QuorumLockManager manager, Function<String, RoleSettings> settings,
			LeadershipListener listener, Executor events) {
		this(manager.engine().coordination(), settings,
				(role) -> new RoleEventDispatcher(role, manager.engine().ticker(), listener, events), LeaderGate::new);
	}

	QuorumLeaderElection(Coordination engine, Function<String, RoleSettings> settings,
			Function<String, RoleEventDispatcher> events, LeaderGate.Factory gates) {
		this.engine = engine;
		this.settings = settings;
		this.events = events;
		this.gates = gates;
		this.channel = new RoleChannel(engine, this::receive, this::listed);
		this.runs = new RunCommands(engine, this.channel);
	}

	@Override
	public String instanceId() {
		return this.engine.settings().instanceId();
	}

	@Override
	public Leadership leadership(String role) {
		return view(role);
	}

	@Override
	public Collection<String> roles() {
		return Set.copyOf(this.campaigns.keySet());
	}

	@Override
	public void quiesce() {
		this.stopped = true;
		CompletableFuture<Void> prepared = prepareAll(true);
		this.campaigns.values().forEach((each) -> each.campaign.quiesceAfter(prepared));
	}

	/**
	 * Does what {@link #quiesce()} does, but releases each role as soon as its work is
	 * done and its listeners have returned. The drain timeout still begins only with
	 * {@link #stop()}. If the application has called {@code quiesce()} before, the roles
	 * are kept as that method promises. Internal: may change in any version.
	 */
	public void quiesceAndHandOver() {
		boolean keepsRoles = this.stopped;
		quiesce();
		if (!keepsRoles) {
			this.campaigns.values().forEach((each) -> each.campaign.releaseWhenIdle());
		}
	}

	/**
	 * Runs the preparations of all roles, which the caller must pause afterwards.
	 * Internal: may change in any version.
	 * @return a future that completes when the roles may be paused
	 */
	public CompletableFuture<Void> prepareToPauseAll() {
		return prepareAll(false);
	}

	/**
	 * Closes no gate, because the preparation of one role may call the work of another.
	 */
	private CompletableFuture<Void> prepareAll(boolean isShutdown) {
		return CompletableFuture.allOf(this.campaigns.values()
			.stream()
			.map((each) -> each.campaign.prepareStepDown(isShutdown))
			.toArray(CompletableFuture<?>[]::new));
	}

	/**
	 * Adds work that precedes each planned step-down from a role. Internal: may change in
	 * any version.
	 * @param role the role
	 * @param preparation the work
	 * @return a task that removes the preparation
	 */
	public Runnable beforeStepDown(String role, StepDownPreparation preparation) {
		Collection<StepDownPreparation> preparations = view(role).campaign.context.preparations();
		preparations.add(preparation);
		return () -> preparations.remove(preparation);
	}

	@Override
	public Leadership campaign(String role) {
		this.engine.requireStore();
		if (this.stopped) {
			throw new IllegalStateException("This instance cannot campaign for role '" + role
					+ "', because its leader election has been stopped. Start campaigns before the shutdown");
		}
		CampaignLeadership leadership = view(role);
		leadership.campaign.start();
		if (this.stopped) {
			// Another thread has stopped the election, and may have missed this campaign
			leadership.campaign.quiesce();
		}
		return leadership;
	}

	/**
	 * Returns the end of the first attempt to acquire a role, for callers that should not
	 * be treated as followers merely because the campaign has just begun. Internal: may
	 * change in any version.
	 * @param role the role
	 * @return a future that completes when it is known whether this instance leads, or
	 * {@code null} if that is known already or there is no campaign
	 */
	public @Nullable CompletableFuture<Void> firstAttempt(String role) {
		return view(role).campaign.firstAttempt.outcome();
	}

	/**
	 * Returns whether the calling thread may block until the {@link #firstAttempt} has
	 * ended. An event loop must not, and the engine thread would hold up the attempt for
	 * which it waits. Internal: may change in any version.
	 * @return {@code false} if the calling thread must not block
	 */
	public boolean mayBlockCurrentThread() {
		return !NonBlockingMarker.isOnCurrentThread() && !this.engine.thread().timers().inThread();
	}

	/**
	 * Does what {@link Leadership#enter()} does, for work that is
	 * {@linkplain LeaderGate#enter(boolean) continuous}. Internal: may change in any
	 * version.
	 * @param leadership a role of any election. Only this class tells such work apart
	 * @return a work lease, or {@code null} if this instance does not lead
	 */
	public static @Nullable Lease enterContinuous(Leadership leadership) {
		if (leadership instanceof CampaignLeadership own) {
			LeaderGate gate = own.gate();
			return (gate != null) ? gate.enter(true) : null;
		}
		return LibraryRequest.run(leadership::enter).orElse(null);
	}

	/**
	 * Does what {@link Leadership#command} does, and adds the details that an operator
	 * needs. Internal: may change in any version.
	 * @param role the role
	 * @param command the command
	 * @return a stage that never completes exceptionally
	 */
	public CompletionStage<CommandReport> command(String role, LeadershipCommand command) {
		return view(role).report(command);
	}

	/**
	 * Asks the store whether a role has a leader, without adding it to the
	 * {@link #roles()}. Internal: may change in any version.
	 * @param role the role
	 * @return a stage that completes on the engine's thread
	 */
	public CompletionStage<Boolean> hasLeader(String role) {
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		this.engine.queryAgreedOwner(LockName.ofRole(LockName.requireLegal("role", role)),
				(report) -> result.complete(report.holder() != null));
		return result;
	}

	/**
	 * Asks the leader of a role to run a job. Internal: may change in any version.
	 * @param role the role
	 * @param job the name of the job
	 * @return a stage that never completes exceptionally. Its result is
	 * {@link CommandResult#DONE} if this instance leads, and has to run the job itself
	 */
	public CompletionStage<CommandReport> requestRun(String role, String job) {
		return view(role).requestRun(job, this.runs);
	}

	/**
	 * Allows other instances to {@linkplain #requestRun request runs}. Internal: may
	 * change in any version.
	 * @param jobs the jobs of this instance
	 */
	public void acceptRuns(LeaderJobs jobs) {
		this.engine.thread().run(() -> this.runs.accept(jobs));
	}

	/**
	 * Brings the candidates in the {@linkplain Leadership#status() status} of all roles
	 * up to date, which a follower without messages does not do by itself. Internal: may
	 * change in any version.
	 * @return a stage that completes on the engine's thread, even if the store is down
	 */
	public CompletionStage<Void> refreshCandidates() {
		CompletableFuture<Void> done = new CompletableFuture<>();
		boolean isQueued = this.channel.polls() && !this.campaigns.isEmpty()
				&& this.engine.thread()
					.timers()
					.later(() -> this.channel.board.refresh().thenRun(() -> done.complete(null)));
		if (!isQueued) {
			done.complete(null);
		}
		return done;
	}

	@Override
	public CompletionStage<Void> stop() {
		this.stopped = true;
		return CompletableFuture.allOf(this.campaigns.values()
			.stream()
			.map((each) -> each.campaign.stop())
			.toArray(CompletableFuture<?>[]::new));
	}

	/**
	 * Ends all campaigns immediately, and cancels the work in progress. The lease of a
	 * role with unfinished work is left to expire. Call this method before closing the
	 * lock manager. It has no effect after {@link #stop()} has completed.
	 */
	@Override
	public void close() {
		this.stopped = true;
		this.campaigns.values().forEach((each) -> each.campaign.abandon());
	}

	private CampaignLeadership view(String role) {
		CampaignLeadership known = this.campaigns.get(role);
		return (known != null) ? known
				: this.campaigns.computeIfAbsent(LockName.requireLegal("role", role), this::newCampaign);
	}

	private CampaignLeadership newCampaign(String role) {
		RoleContext context = new RoleContext(role, this.engine, this.settings.apply(role), this.events.apply(role),
				this.gates, new CopyOnWriteArrayList<>());
		return new CampaignLeadership(
				new Campaign(context, this.channel, new RolesPerInstance(this.campaigns.values())));
	}

	private void receive(RoleMessage message) {
		CampaignLeadership campaign = this.campaigns.get(message.role());
		if (campaign != null) {
			campaign.receive(message);
			this.runs.receive(message, campaign.campaign.term);
		}
	}

	private void listed(Map<String, List<CandidateBoard.Entry>> candidates) {
		this.campaigns.forEach((role, campaign) -> campaign.listed(candidates.getOrDefault(role, List.of())));
	}

}
