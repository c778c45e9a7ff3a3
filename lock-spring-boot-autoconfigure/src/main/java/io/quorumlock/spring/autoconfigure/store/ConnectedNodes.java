package io.quorumlock.spring.autoconfigure.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.QuorumHealth;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.set.NodeSetAgreement;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.RegisteredInstance;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.properties.StartupCheck;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.core.env.Environment;

/**
 * The nodes of the application's store, after they have been told to connect. A node is a
 * server or cluster with one vote. This bean checks the nodes at startup, and closes them
 * when the application context closes.
 */
public final class ConnectedNodes implements LeaseNodes, AutoCloseable {

	private static final Logger logger = Loggers.get(ConnectedNodes.class);

	private final List<LeaseNode> nodes = new ArrayList<>();

	/** The type of each node, by the name of the node. */
	private final Map<String, StoreType> types = new HashMap<>();

	/** The connections, the most recent first. */
	private final Deque<StoreConnector.Connection> connections = new ArrayDeque<>();

	private final List<StoreConnector> stores;

	private final QuorumSettings settings;

	private final Duration maxClockSkew;

	private final OtherStoreDetector detector;

	private final StoreContext context;

	private @Nullable Supplier<RuntimeException> refusal;

	private ConnectedNodes(List<StoreConnector> stores, Supplier<Stream<UnusedStoreProbe.Finder>> others,
			LockProperties properties, LockSettings settings, Ticker ticker) {
		int votes = stores.stream().mapToInt(StoreConnector::votes).sum();
		boolean isStarted = stores.stream().anyMatch(StoreConnector::isStartedForApplication);
		this.stores = stores;
		this.settings = settings.quorum(votes, isStarted);
		this.maxClockSkew = settings.maxClockSkew();
		RegisteredLockManager member = settings.member(this.settings);
		NodeSetGuardSettings guard = stores.get(0).guardSettings(member, settings.refusesConflicts());
		if (votes > 1) {
			guard = NodeSetGuardSettings.of(member, guard.format(), this.settings.quorum(),
					settings.refusesConflicts());
		}
		this.detector = new OtherStoreDetector(isStarted ? Stream.empty() : others.get(), properties, settings,
				this.settings, ticker);
		this.context = new StoreContext(this.detector.inform(guard), ticker);
	}

	/**
	 * Connects to the {@link StoreConnector} beans, logs where the locks are kept, and
	 * checks whether the store can be used. Depending on the problem and on
	 * {@code lock.startup-check}, an unusable store is reported with a warning, or the
	 * nodes are closed and an exception is thrown.
	 */
	public static ConnectedNodes connect(ConfigurableListableBeanFactory beans, Environment environment,
			LockProperties properties, LockSettings settings, Ticker ticker) {
		StoreTypes known = StoreTypes.load(beans.getBeanClassLoader());
		StoreChoice choice = StoreChoice.inEffect(beans, environment);
		if (choice.stores().isEmpty()) {
			List<String> listed = properties.nodes();
			NoStore none = NoStore.notFound((listed != null) ? known.shown(listed) : null,
					NoStorePolicy.advice(beans, environment));
			return withoutStore(none, properties, settings, ticker);
		}
		for (StoreType type : known.listed(properties.nodes())) {
			if (choice.stores().stream().noneMatch(type.getClass()::isInstance)) {
				throw NoStorePolicy.failure(type, known, properties.nodes());
			}
		}
		Map<StoreConnector, StoreType> types = new LinkedHashMap<>();
		choice.stores().forEach((type) -> types.put(beans.getBean(type.beanName(), StoreConnector.class), type));
		List<StoreConnector> stores = types.keySet().stream().sorted(AnnotationAwareOrderComparator.INSTANCE).toList();
		for (StoreConnector store : stores) {
			if (store instanceof NoStore none) {
				return withoutStore(none, properties, settings, ticker);
			}
		}
		stores.forEach(StoreConnector::prepare);
		ConnectedNodes nodes = new ConnectedNodes(stores, beans.getBeanProvider(UnusedStoreProbe.Finder.class)::stream,
				properties, settings, ticker);
		try {
			stores.forEach((store) -> nodes.add(store, Objects.requireNonNull(types.get(store))));
			if (nodes.unsupported().isEmpty() && stores.stream().allMatch(StoreConnector::mayBeShared)) {
				settings.warnIfUnnamed();
			}
			nodes.check(properties.startupCheck(), known, choice);
			return nodes;
		}
		catch (RuntimeException ex) {
			nodes.close();
			throw ex;
		}
	}

	private static ConnectedNodes withoutStore(NoStore none, LockProperties properties, LockSettings settings,
			Ticker ticker) {
		if (properties.nodes() != null || properties.startupCheck() == StartupCheck.FAIL) {
			throw none.failure();
		}
		ConnectedNodes nodes = new ConnectedNodes(List.of(none), Stream::empty, properties, settings, ticker);
		nodes.nodes.addAll(none.connect(nodes.context).nodes());
		nodes.refusal = none::failure;
		logger.info("Locks: no store. Every attempt to take a lock fails, because {}", none.failure().getReason());
		return nodes;
	}

	private void add(StoreConnector store, StoreType type) {
		StoreConnector.Connection connection = store.connect(this.context);
		this.connections.push(connection);
		this.nodes.addAll(connection.nodes());
		connection.nodes().forEach((node) -> this.types.put(node.name(), type));
	}

	private void check(StartupCheck mode, StoreTypes known, StoreChoice choice) {
		StoreReason reason = this.stores.get(0).reason(choice);
		String names = this.nodes.stream().map(LeaseNode::name).collect(Collectors.joining(", "));
		String remarks = this.connections.stream()
			.map(StoreConnector.Connection::remarks)
			.collect(Collectors.joining());
		logger.info("Locks: {}, because {}{}. Namespace: {}. Instance: {}", names, reason.text(), remarks,
				this.settings.namespace(), this.settings.instanceId());
		if (reason.isImplicit()) {
			StoreType first = choice.stores().get(0);
			this.detector.requireSameStore(this.context.guard(),
					Objects.requireNonNullElse(first.entryOf(names), first.example()), known);
		}
		this.detector.start(this.context.guard(), timers());
		new QuorumCheck(mode).report(this);
		this.context.guard().started();
	}

	/**
	 * Returns the source of the exception for each request if the application has
	 * {@linkplain NoStore no store}, or else {@code null}.
	 */
	public @Nullable Supplier<RuntimeException> refusal() {
		return this.refusal;
	}

	/** Returns what a failover may do to locks, or {@code null} if no store says so. */
	public @Nullable String failover() {
		Stream<String> accepted = this.stores.stream().map(StoreConnector::failover).filter(Objects::nonNull).limit(1);
		Stream<String> hidden = this.nodes.stream()
			.filter(LeaseNode::hidesFailovers)
			.map((node) -> "A failover of " + node.name() + " goes unnoticed if the connection stays open");
		return Stream.concat(accepted, hidden).reduce((one, other) -> one + ". " + other).orElse(null);
	}

	/**
	 * Returns why two instances could currently hold the same lock, or {@code null} if no
	 * conflict with another instance is known.
	 */
	public @Nullable String conflict() {
		return this.context.guard().conflict();
	}

	/**
	 * Returns whether all instances used the same nodes and quorum when this instance
	 * last registered. It asks no node.
	 */
	public boolean lastAgreed() {
		return this.context.guard().lastAgreed();
	}

	/** Asks the nodes which instances are registered. */
	public CompletableFuture<List<RegisteredInstance>> readInstances() {
		return this.context.guard().readInstances();
	}

	/** Asks the nodes that are up whether all instances use the same nodes and quorum. */
	public CompletableFuture<NodeSetAgreement> readAgreement(QuorumHealth health) {
		return this.context.guard().readAgreement(health);
	}

	/** Returns what each node is, such as "PostgreSQL", by the name of the node. */
	public Map<String, String> products() {
		Map<String, String> products = new HashMap<>();
		this.types.forEach((name, type) -> products.put(name, type.description()));
		this.nodes.forEach((node) -> node.product().ifPresent((product) -> products.put(node.name(), product)));
		return products;
	}

	@Override
	public List<String> pauseWarnings() {
		List<String> warnings = new ArrayList<>();
		this.nodes.forEach((node) -> node.losesValuesIn()
			.ifPresent((event) -> warnings.add(node.name() + " may lose the pause in " + event)));
		List<String> older = this.context.guard().olderInstances();
		if (!older.isEmpty()) {
			warnings.add("Instances of version 0.2 know no pause, and still run the job: " + String.join(", ", older));
		}
		return warnings;
	}

	@Override
	public List<LeaseNode> nodes() {
		return List.copyOf(this.nodes);
	}

	@Override
	public QuorumSettings settings() {
		return this.settings;
	}

	@Override
	public Timers timers() {
		return this.context.timers();
	}

	/** Returns the type of each node, by the name of the node. */
	Map<String, StoreType> types() {
		return this.types;
	}

	/**
	 * Returns the problem of each unsupported node by its name, if the other nodes are
	 * too few for a quorum. The result is empty if a lock can ever be granted.
	 */
	Map<String, NodeProblem> unsupported() {
		Map<String, NodeProblem> unsupported = new LinkedHashMap<>();
		this.nodes.forEach((node) -> node.problem()
			.filter((problem) -> problem.kind() == NodeProblem.Kind.UNSUPPORTED)
			.ifPresent((problem) -> unsupported.put(node.name(), problem)));
		return (this.nodes.size() - unsupported.size() < this.settings.quorum()) ? unsupported : Map.of();
	}

	/** Asks all nodes, and returns the problem of each unusable node by its name. */
	Map<String, NodeProblem> problems() {
		return new NodeInspection(this.maxClockSkew, this.settings.restartGuard(), timers(), this.context.ticker())
			.problems(this.nodes);
	}

	/**
	 * Waits for the given time, and then returns the problems of the nodes. The pause is
	 * timed on the thread that connects to the nodes, so it lasts longer if that thread
	 * is held up.
	 */
	Map<String, NodeProblem> problemsAfter(Duration pause) {
		CompletableFuture<Void> over = new CompletableFuture<>();
		timers().schedule(pause.toNanos(), () -> over.complete(null));
		Waits.join(over);
		return problems();
	}

	@Override
	public void close() {
		this.detector.close();
		this.connections.forEach((connection) -> connection.close().run());
		this.context.close();
	}

}
