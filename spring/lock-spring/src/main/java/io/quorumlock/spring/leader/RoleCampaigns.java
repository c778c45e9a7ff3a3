package io.quorumlock.spring.leader;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.context.event.EventListener;

/**
 * Campaigns for the application's roles, from when the application first accepts traffic
 * until it shuts down. A role is then handed over as soon as its work has ended. The
 * drain timeout begins after the web server has drained, because that work may be part of
 * a request, and before the executors and the connections to the store are closed.
 */
public final class RoleCampaigns implements SmartLifecycle, ApplicationContextAware,
		ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

	/**
	 * The lifecycle phase in which the campaigns end. It comes after the phases of the
	 * web server, which drains at {@code DEFAULT_PHASE - 1024} and stops at
	 * {@code DEFAULT_PHASE - 2048}, and long before the executors stop at
	 * {@code DEFAULT_PHASE / 2}.
	 */
	public static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 3072;

	private final LeaderElection election;

	private final Supplier<Set<String>> roles;

	private final RoleCheck check;

	/** Whether the election belongs to a parent context, and so must not be stopped. */
	private final boolean borrowed;

	/** The running campaigns of all application contexts that share the election. */
	private final Set<RoleCampaigns> family;

	/** Completes when the campaigns have begun, or will never begin. */
	private final CompletableFuture<Void> startup = new CompletableFuture<>();

	private Set<String> campaigns = Set.of();

	private boolean running;

	private boolean ready;

	/** Whether the shutdown has begun, so that no campaign or work may begin. */
	private boolean quiesced;

	private @Nullable ApplicationContext context;

	public RoleCampaigns(LeaderElection election, Supplier<Set<String>> roles, RoleCheck check) {
		this(election, roles, check, null);
	}

	/**
	 * Creates the campaigns of a context that may have a parent.
	 * @param parent the campaigns of the nearest ancestor that has any
	 */
	public RoleCampaigns(LeaderElection election, Supplier<Set<String>> roles, RoleCheck check,
			@Nullable RoleCampaigns parent) {
		this.borrowed = parent != null && parent.election == election;
		this.family = (parent != null && this.borrowed) ? parent.family : ConcurrentHashMap.newKeySet();
		this.election = election;
		this.roles = roles;
		this.check = check;
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public synchronized void start() {
		this.running = true;
		this.family.add(this);
	}

	/**
	 * Begins the campaigns when the application accepts traffic. Spring Boot publishes
	 * that state only after all listeners of {@code ApplicationReadyEvent} have returned,
	 * so a warm-up in such a listener is complete.
	 */
	@Override
	public synchronized void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
		if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC && this.running && !this.quiesced && !this.ready) {
			this.ready = true;
			update();
			this.startup.complete(null);
			this.check.check(this.election.roles());
		}
	}

	/**
	 * Campaigns for the roles that were added since the last call, if the application is
	 * ready.
	 */
	public synchronized void update() {
		if (this.ready && !this.quiesced) {
			Set<String> former = this.campaigns;
			this.campaigns = Set.copyOf(this.roles.get());
			this.campaigns.stream().filter((role) -> !former.contains(role)).forEach(this::campaign);
		}
	}

	private void campaign(String role) {
		Leadership leadership = this.election.campaign(role);
		if (this.borrowed) {
			// A child that was closed earlier may have given up the role
			leadership.command(new LeadershipCommand.Resume(PauseReason.SUSPENDED));
		}
	}

	/**
	 * Gives up the roles while the application context is stopped or paused, because it
	 * does no work then. Spring pauses a test context, for example, while tests run on
	 * other contexts.
	 */
	@EventListener
	void onStopped(ContextStoppedEvent event) {
		command(event, new LeadershipCommand.Pause(PauseReason.SUSPENDED));
	}

	@EventListener
	void onStarted(ContextStartedEvent event) {
		command(event, new LeadershipCommand.Resume(PauseReason.SUSPENDED));
	}

	/**
	 * Returns whether the context is only being stopped, not closed. The election is then
	 * left running, because a stopped election cannot campaign again.
	 */
	private boolean mayStartAgain() {
		return this.context instanceof ConfigurableApplicationContext application && !application.isClosed();
	}

	private void command(ApplicationContextEvent event, LeadershipCommand command) {
		if (event.getApplicationContext().equals(this.context)) {
			command(command);
		}
	}

	/** Applies a command to all roles, or in a child to those that only it needs. */
	private void command(LeadershipCommand command) {
		Set<String> own = new HashSet<>(this.election.roles());
		if (this.borrowed) {
			own.retainAll(this.roles.get());
			this.family.stream().filter((other) -> other != this).forEach((other) -> own.removeAll(other.roles.get()));
		}
		own.forEach((role) -> this.election.leadership(role).command(command));
	}

	/**
	 * Returns the roles that this instance campaigns for. The set is empty until the
	 * application is ready, and again once it shuts down.
	 */
	public synchronized Set<String> roles() {
		return this.quiesced ? Set.of() : this.campaigns;
	}

	/** Returns the roles whose campaigns will begin when the application is ready. */
	synchronized Set<String> awaitingReadiness() {
		return (this.ready || this.quiesced) ? Set.of() : this.roles.get();
	}

	/** Returns a future that completes when the startup of the application is over. */
	CompletableFuture<Void> startup() {
		return this.startup;
	}

	/**
	 * Refuses all further work of a leader, and hands each role over when its work has
	 * ended, if the application is being closed.
	 */
	synchronized void quiesce() {
		if (!mayStartAgain()) {
			this.quiesced = true;
			this.startup.complete(null);
			if (this.borrowed) {
				return;
			}
			if (this.election instanceof QuorumLeaderElection own) {
				own.quiesceAndHandOver();
			}
			else {
				this.election.quiesce();
			}
		}
	}

	@Override
	public void stop(Runnable callback) {
		end().whenComplete((done, failure) -> callback.run());
	}

	@Override
	public void stop() {
		Waits.join(end());
	}

	private CompletionStage<Void> end() {
		if (mayStartAgain()) {
			return CompletableFuture.completedFuture(null);
		}
		synchronized (this) {
			this.running = false;
			this.quiesced = true;
		}
		this.family.remove(this);
		if (this.borrowed) {
			command(new LeadershipCommand.Pause(PauseReason.SUSPENDED));
			return CompletableFuture.completedFuture(null);
		}
		return this.election.stop();
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
