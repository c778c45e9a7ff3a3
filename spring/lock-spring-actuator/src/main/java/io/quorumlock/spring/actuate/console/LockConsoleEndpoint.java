package io.quorumlock.spring.actuate.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.LockScope;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.election.Candidate;
import io.quorumlock.election.Leader;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.RoleStatus;
import io.quorumlock.node.set.NodeSetAgreement;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.spring.actuate.EndpointWait;
import io.quorumlock.spring.actuate.NodeSyncDescriptor;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.status.HeldLock;
import io.quorumlock.status.HeldLocks;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.MimeType;

/**
 * {@link WebEndpoint @WebEndpoint} that shows all instances with their locks, jobs and
 * roles as a web page. This endpoint changes nothing. The page's buttons call the
 * {@code locks}, {@code lockjobs} and {@code leadership} endpoints, and appear only if
 * those endpoints allow changes.
 */
@WebEndpoint(id = "lockconsole", defaultAccess = Access.READ_ONLY)
public class LockConsoleEndpoint {

	private static final Map<String, MimeType> FILES = Map.of("console.css", utf8("text", "css"), "console.js",
			utf8("text", "javascript"), "icon.svg", utf8("image", "svg+xml"));

	/** A page is reused for this many times as long as it took to read its data. */
	private static final int SHARE = 3;

	private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final LockEngine engine;

	private final LeaderElection election;

	private final LockHistory history;

	private final JobCoordinator coordinator;

	private final ConsoleLinks links;

	private final @Nullable ConsoleStoreInfo store;

	private String page = "";

	private long readAt;

	private long readFor;

	/**
	 * Creates the endpoint.
	 * @param store {@code null} if the application has built its lock manager itself. The
	 * page then lists no instances
	 */
	public LockConsoleEndpoint(LockEngine engine, LeaderElection election, LockHistory history,
			JobCoordinator coordinator, ConsoleLinks links, @Nullable ConsoleStoreInfo store) {
		this.coordinator = coordinator;
		this.engine = engine;
		this.election = election;
		this.history = history;
		this.links = links;
		this.store = store;
	}

	private static MimeType utf8(String type, String subtype) {
		return new MimeType(type, subtype, StandardCharsets.UTF_8);
	}

	/**
	 * Returns the page. If the store has many locks, the page may be up to five seconds
	 * old, so that the console does not keep the store busy.
	 */
	@ReadOperation(produces = "text/html")
	public synchronized WebEndpointResponse<String> page() throws InterruptedException {
		long begun = this.engine.ticker().nanos();
		if (this.page.isEmpty() || begun - this.readAt > Math.min(SHARE * this.readFor, MAX_NANOS)) {
			this.page = read();
			this.readAt = this.engine.ticker().nanos();
			this.readFor = this.readAt - begun;
		}
		return new WebEndpointResponse<>(this.page, utf8("text", "html"));
	}

	private String read() throws InterruptedException {
		this.history.ask();
		CompletableFuture<List<JobStatus>> jobs = this.coordinator.readStatus();
		CompletableFuture<QuorumHealth> probe = new CompletableFuture<>();
		this.engine.monitor().probe(probe::complete);
		HeldLocks held = await(this.engine.monitor().heldLocks(), new HeldLocks(List.of(), false));
		QuorumHealth health = await(probe, new QuorumHealth(this.engine.settings().quorum(), List.of()));
		if (held.complete()) {
			EndpointWait.awaitCandidates(this.election);
		}
		ConsoleOverview overview = overview(held, health);
		return new ConsolePage(overview,
				new JobTable(await(jobs, this.coordinator.status()), overview.at(), this.links.jobs()),
				(this.store != null) ? instances(this.store, held, health) : null, this.links, this.history::isOfJob)
			.html();
	}

	private InstanceTable instances(ConsoleStoreInfo store, HeldLocks held, QuorumHealth health)
			throws InterruptedException {
		NodeSetAgreement agreement = store.agreement()
			.await(CompletableFuture.completedFuture(health))
			.with(this.engine.monitor().serverConflict());
		if (health.nodes().stream().filter(NodeHealth::up).count() < health.needed()) {
			// The page must not wait a second time for nodes that do not answer
			return new InstanceTable(agreement.instances().isEmpty() ? null : agreement.instances(), Set.of(),
					agreement.disagreement());
		}
		// The holder of a global lock may belong to another application
		Set<String> active = held.locks()
			.stream()
			.filter((lock) -> lock.lock().scope() != LockScope.GLOBAL && lock.nodes() >= health.needed())
			.flatMap((lock) -> lock.holders().stream())
			.map(HolderOrWaiter::instanceId)
			.collect(Collectors.toSet());
		// If a node is too slow for the agreement, a quorum may still list the instances
		return new InstanceTable(
				agreement.instances().isEmpty() ? EndpointWait.await(store.instances().get()) : agreement.instances(),
				active, agreement.disagreement());
	}

	private static <T> T await(CompletionStage<T> stage, T otherwise) throws InterruptedException {
		return Objects.requireNonNullElse(EndpointWait.await(stage), otherwise);
	}

	/** Returns a file that the page uses, {@code null} for any other name. */
	@ReadOperation(produces = { "text/css", "text/javascript", "image/svg+xml" })
	public @Nullable WebEndpointResponse<String> file(@Selector String name) throws IOException {
		MimeType type = FILES.get(name);
		return (type == null) ? null : new WebEndpointResponse<>(
				new ClassPathResource(name, LockConsoleEndpoint.class).getContentAsString(StandardCharsets.UTF_8),
				type);
	}

	private ConsoleOverview overview(HeldLocks held, QuorumHealth health) {
		List<HeldLock> locks = held.locks()
			.stream()
			.filter((lock) -> !lock.lock().isRole())
			.sorted(Comparator.comparing((HeldLock lock) -> lock.waiting().size())
				.reversed()
				.thenComparing(HeldLock::askedAt))
			.toList();
		return new ConsoleOverview(this.engine.settings().instanceId(), this.engine.settings().namespace(),
				this.engine.ticker().now().truncatedTo(ChronoUnit.MILLIS),
				new StoreTable(health, (this.store != null) ? this.store.products().get() : Map.of(),
						NodeSyncDescriptor.of(health, this.engine.monitor().syncStatus())),
				new HeldLocks(locks, held.complete()), roles(held), this.history.latest(HistoryEvent.Kind.WAITED),
				this.history.latest(HistoryEvent.Kind.HELD), this.history.latest(HistoryEvent.Kind.LOST),
				this.history.latest(HistoryEvent.Kind.LED), this.engine.coordination().commands().polls());
	}

	private List<ConsoleOverview.Role> roles(HeldLocks held) {
		Map<String, Leader> leaders = new TreeMap<>();
		held.locks()
			.stream()
			.filter((lock) -> lock.lock().isRole() && lock.nodes() >= this.engine.settings().quorum())
			.forEach((lock) -> leaders.put(lock.lock().keys().get(0),
					new Leader(lock.holder(), lock.token().value(), lock.askedAt(), false)));
		return Stream.concat(leaders.keySet().stream(), this.election.roles().stream())
			.distinct()
			.sorted()
			// Asking for a role also makes this instance follow its future leaders
			.map((role) -> this.election.leadership(role).status())
			.map((status) -> new ConsoleOverview.Role(status.role(),
					leaders.getOrDefault(status.role(), held.complete() ? null : known(status.leader())),
					candidates(status)))
			// Without the store, a role that seems unused may well have a leader
			.filter((role) -> !held.complete() || role.leader() != null || !role.candidates().isEmpty())
			.toList();
	}

	private static @Nullable Leader known(@Nullable Leader leader) {
		return (leader != null && !leader.stale()) ? leader : null;
	}

	private static List<String> candidates(RoleStatus status) {
		return status.candidates().stream().map(Candidate::instanceId).sorted().toList();
	}

}
