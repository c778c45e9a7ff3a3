package io.quorumlock.spring.listener;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.LeadershipRevoking;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.leader.ListenerGate;
import io.quorumlock.spring.leader.StoppedContainer;
import io.quorumlock.spring.method.AnnotatedBeans;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.Assert;
import org.springframework.util.function.SingletonSupplier;

/**
 * All containers of the application that follow the leader of a role. This class passes
 * events on to them, and {@link ContainerControl} decides what each one does.
 */
public final class RoleContainers implements LeaderContainers, ListenerGate, DisposableBean {

	/**
	 * How long a caller waits until the containers have been told to start or stop. It
	 * never waits for their messages.
	 */
	private static final Duration BRIEFLY = Duration.ofSeconds(1);

	private static final Logger logger = Loggers.get(RoleContainers.class);

	private final List<ControlThread> threads = new CopyOnWriteArrayList<>();

	private final Set<Method> methods = ConcurrentHashMap.newKeySet();

	private final Set<Method> acknowledging = ConcurrentHashMap.newKeySet();

	/** The listeners that have no container, because it could not be guarded. */
	private final Map<LeaderListener, StoppedContainer> unguarded = new ConcurrentHashMap<>();

	/** The containers that were added, but must never start. */
	private final Set<Lifecycle> heldBack = ConcurrentHashMap.newKeySet();

	/** Completes with the context. The election of a parent context lives longer. */
	private final CompletableFuture<Void> destroyed = new CompletableFuture<>();

	private final Supplier<LeaderElection> election;

	private final Function<String, Duration> shutdownTimeouts;

	private final Consumer<String> campaign;

	private final ApplicationContext context;

	private final Ticker ticker;

	private final StreamBindings bindings;

	private boolean refreshed;

	/**
	 * Creates an instance without containers.
	 * @param shutdownTimeouts returns the time that the containers of a role have to
	 * drain at shutdown
	 * @param campaign makes the application campaign for a role once it is ready
	 */
	public RoleContainers(Supplier<LeaderElection> election, Function<String, Duration> shutdownTimeouts,
			Consumer<String> campaign, ApplicationContext context, Ticker ticker) {
		this.election = SingletonSupplier.of(election);
		this.shutdownTimeouts = shutdownTimeouts;
		this.campaign = campaign;
		this.context = context;
		this.ticker = ticker;
		this.bindings = new StreamBindings(context);
	}

	@Override
	public void add(String role, Lifecycle container) {
		LockName.requireLegal("role", role);
		Assert.notNull(container, "'container' must not be null");
		if (this.bindings.admits(role, container)) {
			add(create(new AddedContainer(role, container, this::applicationRuns)), Set.of());
			this.campaign.accept(role);
		}
		else {
			this.heldBack.add(container);
		}
	}

	/**
	 * Keeps those bindings of Spring Cloud Stream stopped that would discard their
	 * messages, and watches the others. Call this method before the bindings start.
	 */
	public void inspectBindings(AnnotatedBeans beans) {
		this.bindings.holdBackReactiveFunctions(beans);
		this.bindings.expectBindings(beans);
	}

	LateBindings lateBindings() {
		return this.bindings.late();
	}

	/** Returns {@code false} once the application has begun to shut down. */
	boolean applicationRuns() {
		return !(this.context instanceof ConfigurableApplicationContext application && application.isClosed());
	}

	/** Creates the control of a container, which does nothing until it is added. */
	ControlThread create(ManagedContainer container) {
		return new ControlThread(container, () -> this.election.get().leadership(container.role()),
				() -> this.shutdownTimeouts.apply(container.role()), this.ticker);
	}

	synchronized void add(ControlThread thread, Collection<Method> listeners) {
		ManagedContainer container = thread.control().container();
		Assert.isTrue(threadsOf(container.lifecycle()).findAny().isEmpty(),
				() -> "Cannot add " + container.name() + ", because it follows a role already. Add it only once");
		this.methods.addAll(listeners);
		this.threads.add(thread);
		if (this.refreshed) {
			begin(thread);
		}
	}

	private void begin(ControlThread thread) {
		CompletableFuture<Void> unused = thread.submit((control) -> drainBeforeStepDown(thread));
		thread.begin();
	}

	private void drainBeforeStepDown(ControlThread thread) {
		ManagedContainer container = thread.control().container();
		if (container.finishesFetched() && this.election.get() instanceof QuorumLeaderElection own) {
			Runnable removal = own.beforeStepDown(container.role(), thread::prepareStepDown);
			CompletableFuture<Void> unused = this.destroyed.thenRun(removal);
		}
	}

	/** Reports a listener that gets no container, because its library has changed. */
	void addUnguarded(LeaderListener listener, LinkageError cause) {
		String reason = "does not start, because @LeaderOnly cannot guard it with this version of its messaging "
				+ "library: " + cause;
		if (this.unguarded.putIfAbsent(listener,
				new StoppedContainer("the container of " + listener.name() + ", which " + reason, true)) == null) {
			logger.atError()
				.addKeyValue("role", listener.role())
				.setCause(cause)
				.log("The listener {} {}. No instance consumes its messages while this one leads role '{}'. {}",
						listener.name(), reason, listener.role(), IncompatibleLibraryWarning.REMEDY);
		}
	}

	boolean isEmpty() {
		return this.threads.isEmpty();
	}

	void addAcknowledging(Collection<Method> listeners) {
		this.acknowledging.addAll(listeners);
	}

	/**
	 * Returns the containers of a role that do not consume although this instance leads
	 * it.
	 */
	public List<StoppedContainer> stopped(String role) {
		Stream<StoppedContainer> withoutGuard = this.unguarded.entrySet()
			.stream()
			.filter((each) -> each.getKey().role().equals(role))
			.map(Map.Entry::getValue);
		Stream<StoppedContainer> neverStarted = Stream.concat(withoutGuard, lateBindings().of(role))
			.filter((each) -> this.election.get().leadership(role).isLeader());
		return Stream
			.concat(threadsOf(role).flatMap((thread) -> Stream.ofNullable(thread.control().stopped())), neverStarted)
			.toList();
	}

	/** Returns whether the application has added a container of its own for a role. */
	public boolean hasAdded(String role) {
		return threadsOf(role).anyMatch((thread) -> thread.control().container() instanceof AddedContainer);
	}

	@Override
	public void stop(Lifecycle container) {
		setWanted(container, false);
	}

	@Override
	public void start(Lifecycle container) {
		setWanted(container, true);
	}

	private void setWanted(Lifecycle container, boolean running) {
		Assert.notNull(container, "'container' must not be null");
		boolean isKnown = threadsOf(container).findAny().isPresent() || this.heldBack.contains(container);
		Assert.isTrue(isKnown, () -> "The container " + container.getClass().getName()
				+ " does not follow a role. Put @LeaderOnly on its listener, or add it to LeaderContainers first");
		awaitBriefly(threadsOf(container), (thread) -> thread.submit((control) -> control.setWanted(running)));
	}

	@Override
	public boolean delivers(Method method) {
		return this.methods.contains(method);
	}

	@Override
	public boolean acknowledgesManually(Method method) {
		return this.acknowledging.contains(method);
	}

	@Override
	public @Nullable Lease admit(String role) {
		List<ContainerControl> controls = threadsOf(role).map(ControlThread::control).toList();
		for (ContainerControl control : controls) {
			Lease share = control.share();
			if (share != null) {
				return share;
			}
		}
		controls.forEach(ContainerControl::callRefused);
		return null;
	}

	@EventListener
	synchronized void onRefreshed(ContextRefreshedEvent event) {
		if (event.getApplicationContext().equals(this.context) && !this.refreshed) {
			this.refreshed = true;
			this.threads.forEach(this::begin);
		}
	}

	/**
	 * Restores the containers after a restart of the context. This listener runs first,
	 * so that a container that was restarted on a follower stops without delay.
	 */
	@EventListener
	@Order(Ordered.HIGHEST_PRECEDENCE)
	void onStarted(ContextStartedEvent event) {
		if (event.getApplicationContext().equals(this.context)) {
			awaitBriefly(this.threads.stream(), (thread) -> thread.submit(ContainerControl::restarted));
		}
	}

	/**
	 * Stops the containers of a role that is ending. This listener runs first, so that no
	 * other listener can delay or prevent the stop.
	 */
	@EventListener({ LeadershipRevoking.class, LeadershipRevoked.class })
	@Order(Ordered.HIGHEST_PRECEDENCE)
	void onEnding(LeadershipEvent event) {
		follow(event);
	}

	@EventListener
	void onGranted(LeadershipGranted event) {
		follow(event);
	}

	private void follow(LeadershipEvent event) {
		awaitBriefly(threadsOf(event.role()), (thread) -> thread.submit(ContainerControl::follow));
	}

	@Override
	public void destroy() {
		this.destroyed.complete(null);
		awaitBriefly(this.threads.stream(), ControlThread::close);
	}

	Stream<ControlThread> threadsOf(String role) {
		return this.threads.stream().filter((thread) -> thread.control().container().role().equals(role));
	}

	Stream<ControlThread> threadsOf(Lifecycle container) {
		return this.threads.stream().filter((thread) -> thread.control().container().lifecycle() == container);
	}

	static void awaitBriefly(Stream<ControlThread> threads, Function<ControlThread, CompletableFuture<Void>> step) {
		try {
			Waits.get(CompletableFuture.allOf(threads.map(step).toArray(CompletableFuture<?>[]::new)), BRIEFLY);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.debug("A listener container is still starting or stopping", ex);
		}
	}

}
