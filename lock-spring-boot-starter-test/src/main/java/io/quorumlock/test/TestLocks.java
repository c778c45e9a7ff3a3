package io.quorumlock.test;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.LockOrderPolicy;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.LeadershipListener;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.spring.lock.advice.DefaultLockTemplate;
import io.quorumlock.template.LockTemplate;
import org.slf4j.Logger;

/**
 * Lets a test control the locks and roles of the application under test. For example, a
 * test can pretend that another instance holds a lock: <pre>
 * this.locks.holdElsewhere("orders/42");
 * assertThatExceptionOfType(LockNotAcquiredException.class)
 *     .isThrownBy(() -&gt; this.orders.pay("42"));
 * </pre>
 * <p>
 * In a Spring Boot test, add {@code @AutoConfigureTestLocks} and inject this class.
 * Without Spring, call {@link #create()}.
 * <p>
 * The application uses the production lock manager and leader election, but with an
 * in-memory store and virtual time. Time stands still until the test calls
 * {@link #advance}, or until a thread or a job waits for a lock. Such a wait ends at
 * once, however long its wait time is. Only if another thread of the application holds
 * the lock does the wait take real time.
 * <p>
 * You name a lock as it appears in messages: {@code orders}, or {@code orders/42} with a
 * key. For a lock with several keys, pass the keys after the name:
 * {@code "accounts", "alice", "bob"}. Each method waits for the callbacks and event
 * listeners that it triggers, for at most two seconds. Thread-safe.
 * <p>
 * In a Spring Boot test, the in-memory store has as many servers as {@code lock.nodes}
 * lists, or one server if that property is not set. In a test without Spring, pass
 * {@link #lockTemplate()}, {@link #lockManager()} or {@link #leaderElection()} to the
 * class that you test, and close this object afterwards.
 * <p>
 * Prefer this class to a mock. If a test replaces the {@code LockManager} with a
 * {@code @MockitoBean}, the library uses no store. A {@code @DistributedLock} method asks
 * the mock for its lock, and runs unless the mock throws an exception. The instance leads
 * no role, so {@code @LeaderOnly} methods do not run.
 * <p>
 * If you define a {@code LockManager} bean of your own, annotated methods take their
 * locks from it. Leader election uses your bean too, if you have created it with
 * {@code RedisLocks} or {@code JdbcLocks}. With any other implementation, leader election
 * uses the store of the application.
 */
public final class TestLocks implements AutoCloseable {

	/** The instance id of the simulated other instance. */
	public static final String OTHER_INSTANCE = "other-instance";

	/**
	 * The same as {@link #OTHER_INSTANCE}.
	 * @deprecated since 0.3.0 in favor of {@link #OTHER_INSTANCE}
	 */
	@Deprecated(since = "0.3.0")
	public static final String SOMEBODY_ELSE = OTHER_INSTANCE;

	private static final Logger logger = Loggers.get(TestLocks.class);

	private final VirtualTime time = new VirtualTime();

	private final TestCallbackExecutor effects = new TestCallbackExecutor();

	private final List<MemoryNode> nodes;

	private final JobLeases jobs = new JobLeases();

	private final QuorumLockManager lockManager;

	private final QuorumLeaderElection leaderElection;

	private final Function<String, RoleSettings> election;

	private final OtherInstances others;

	/**
	 * The roles that {@link #lead} made the application campaign for, because it did not
	 * do so by itself.
	 */
	private final Set<String> appointed = new HashSet<>();

	/**
	 * Creates test locks in which every lock is free and no role has a leader. This
	 * constructor is internal and may change in any version.
	 * @param settings the settings of the lock engine
	 * @param nodes the number of in-memory nodes that make up the store
	 * @param election returns the election settings for a role
	 * @param listener receives the leadership events
	 * @param policy which locks the application may take, and for how long
	 * @hidden
	 */
	public TestLocks(QuorumSettings settings, int nodes, Function<String, RoleSettings> election,
			LeadershipListener listener, LockPolicy policy) {
		this.nodes = IntStream.rangeClosed(1, nodes)
			.mapToObj((number) -> new MemoryNode("node-" + number, this.time))
			.toList();
		VirtualEntropy entropy = new VirtualEntropy();
		LockEngine engine = engine(settings, entropy);
		this.time.advanceWhile(new JobRetries(engine, this.nodes)::arePending);
		this.lockManager = new QuorumLockManager(engine, this.effects.callbacks(),
				new VirtualWaiter(this.time, engine, this.jobs), policy);
		this.leaderElection = new QuorumLeaderElection(this.lockManager,
				election.andThen(OtherInstances::withoutStandBack), listener, this.effects.events());
		this.election = election;
		this.others = new OtherInstances(engine(OtherInstances.settings(settings), entropy));
	}

	/**
	 * Creates test locks for a test without Spring. They use the default settings and a
	 * store of three in-memory nodes.
	 * @return test locks in which every lock is free
	 */
	public static TestLocks create() {
		return create(LockOrderPolicy.WARN);
	}

	/**
	 * Creates test locks like {@link #create()}, with a policy for the order of locks.
	 * With {@link LockOrderPolicy#REFUSE}, a call fails if it takes locks in the opposite
	 * order to an earlier call, even if {@link #reset()} was called in between.
	 * @param order what happens to a call that takes locks in an order that can deadlock
	 * @return test locks in which every lock is free
	 * @since 0.5.0
	 */
	public static TestLocks create(LockOrderPolicy order) {
		return new TestLocks(QuorumSettings.defaults("test", "this-instance", 2), 3, (role) -> RoleSettings.defaults(),
				(event) -> {
				}, LockPolicy.NONE.withOrder(order));
	}

	/**
	 * Returns the lock manager that the code under test should use.
	 * @return the lock manager
	 */
	public QuorumLockManager lockManager() {
		return this.lockManager;
	}

	/**
	 * Returns a template for a test without Spring. It takes its locks from the
	 * {@link #lockManager()}, and knows nothing of transactions. In a Spring Boot test,
	 * inject the {@link LockTemplate} bean instead.
	 * @return the template
	 * @since 1.0.0
	 */
	public LockTemplate lockTemplate() {
		return DefaultLockTemplate.of(this.lockManager, this.time);
	}

	/**
	 * Returns the leader election that the code under test should use.
	 * @return the leader election
	 */
	public LeaderElection leaderElection() {
		return this.leaderElection;
	}

	/**
	 * Lets another instance take a lock and keep it until you call {@link #letGo}. If the
	 * application holds the lock, it loses its lease. The other instance takes a
	 * read-write lock as its writer.
	 * @param lock the lock, such as {@code orders/42}, or only its name if you pass keys
	 * @param keys the keys of the lock, if they are not part of the first argument
	 */
	public void holdElsewhere(String lock, String... keys) {
		holdElsewhere(parse(lock, keys));
	}

	/**
	 * Lets another instance take a lock and keep it until you call {@link #letGo}. If the
	 * application holds the lock, it loses its lease.
	 * @param lock the lock
	 */
	public void holdElsewhere(LockName lock) {
		cause(() -> takeAway(lock));
	}

	/**
	 * Lets another instance hold a lock for a limited time. A caller whose wait time is
	 * longer gets the lock afterwards.
	 * @param lock the lock, such as {@code orders/42}
	 * @param time how long the other instance holds the lock, in virtual time
	 */
	public void holdElsewhere(String lock, Duration time) {
		holdElsewhere(parse(lock), time);
	}

	/**
	 * Lets another instance hold a lock for a limited time. A caller whose wait time is
	 * longer gets the lock afterwards.
	 * @param lock the lock
	 * @param time how long the other instance holds the lock, in virtual time
	 */
	public void holdElsewhere(LockName lock, Duration time) {
		cause(() -> {
			takeAway(lock);
			this.time.schedule(time.toNanos(), () -> this.others.letGoIfHeld(lock));
		});
	}

	/**
	 * Lets another instance read under a read-write lock until you call {@link #letGo}.
	 * The application's readers go on, and its writers have to wait. If the application
	 * holds the lock as a writer, it loses its lease.
	 * @param lock the lock, such as {@code tenant/42}
	 * @since 0.5.0
	 */
	public void shareElsewhere(String lock) {
		shareElsewhere(parse(lock));
	}

	/**
	 * Lets another instance read under a read-write lock, as
	 * {@link #shareElsewhere(String)} does.
	 * @param lock the lock
	 * @throws IllegalStateException if the application uses the name as a plain lock
	 * @since 0.5.0
	 */
	public void shareElsewhere(LockName lock) {
		cause(() -> {
			this.lockManager.engine().readWrite().kinds().require(LeaseRequest.of(lock).withAccess(LockAccess.SHARED));
			leases().stream()
				.filter((lease) -> lease.lock().equals(lock) && lease.access() != LockAccess.SHARED)
				.forEach(CallerLease::simulateLoss);
			this.others.take(lock, LockAccess.SHARED);
		});
	}

	/**
	 * Lets the other instance release a lock that it took with {@link #holdElsewhere} or
	 * {@link #shareElsewhere}.
	 * @param lock the lock, such as {@code orders/42}, or only its name if you pass keys
	 * @param keys the keys of the lock, if they are not part of the first argument
	 * @throws IllegalStateException if the other instance does not hold the lock
	 */
	public void letGo(String lock, String... keys) {
		letGo(parse(lock, keys));
	}

	/**
	 * Lets the other instance release a lock that it took with {@link #holdElsewhere} or
	 * {@link #shareElsewhere}.
	 * @param lock the lock
	 * @throws IllegalStateException if the other instance does not hold the lock
	 */
	public void letGo(LockName lock) {
		cause(() -> this.others.letGo(lock));
	}

	/**
	 * Makes the application lose a lock, as if its lease could not be renewed in time.
	 * @param lock the lock, such as {@code orders/42}, or only its name if you pass keys
	 * @param keys the keys of the lock, if they are not part of the first argument
	 * @throws IllegalStateException if the application does not hold the lock
	 */
	public void lose(String lock, String... keys) {
		lose(parse(lock, keys));
	}

	/**
	 * Makes the application lose a lock, as if its lease could not be renewed in time.
	 * @param lock the lock
	 * @throws IllegalStateException if the application does not hold the lock
	 */
	public void lose(LockName lock) {
		cause(() -> {
			if (!revoke(lock)) {
				throw new IllegalStateException("'" + lock + "' is not held by the application. Held locks: " + held()
						+ ". Call lose() while the locked method is running, with the name and the key of its lock");
			}
		});
	}

	/**
	 * Simulates an outage of the store, so that no lock can be acquired or renewed. The
	 * application loses the locks that it holds when their lease time is over. Call
	 * {@link #advance} to get there.
	 */
	public void loseQuorum() {
		int down = this.nodes.size() - this.lockManager.engine().settings().quorum() + 1;
		cause(() -> this.nodes.subList(0, down).forEach((node) -> node.setDown(true)));
	}

	/**
	 * Ends the outage that {@link #loseQuorum()} began.
	 */
	public void restoreQuorum() {
		cause(() -> this.nodes.forEach((node) -> node.setDown(false)));
	}

	/**
	 * Makes the application the leader of a role. This advances virtual time by the
	 * role's retry interval.
	 * @param role the role
	 * @throws IllegalStateException if the application cannot become the leader, as
	 * during an outage of the store
	 */
	public void lead(String role) {
		cause(() -> this.others.letGoIfHeld(LockName.ofRole(role)));
		advance(this.election.apply(role).retryInterval());
		if (!leads(role)) {
			this.appointed.add(role);
			cause(() -> this.leaderElection.campaign(role));
		}
		if (!leads(role)) {
			throw new IllegalStateException("The application cannot become the leader of '" + role
					+ "'. If you called loseQuorum(), call restoreQuorum() first");
		}
	}

	/**
	 * Makes another instance the leader of a role, so that the application is a follower.
	 * This advances virtual time by the role's retry interval. If the application has
	 * roles, but not this one, a warning lists them.
	 * @param role the role
	 */
	public void follow(String role) {
		Collection<String> roles = this.leaderElection.roles();
		if (!roles.isEmpty() && !roles.contains(role)) {
			logger.warn("follow(\"{}\") names a role that the application does not have, so the application goes on "
					+ "leading its roles {}. Pass one of these roles", role, new TreeSet<>(roles));
		}
		holdElsewhere(LockName.ofRole(role));
		advance(this.election.apply(role).retryInterval());
	}

	/**
	 * Advances virtual time. Leases are renewed or expire, and wait times and minimum and
	 * maximum hold times run out.
	 * <p>
	 * A future, {@code Mono} or {@code Flux} that waits for a lock does not advance time
	 * by itself. If your test blocks on it without calling this method, the test waits
	 * forever.
	 * @param duration how far to advance the time
	 */
	public void advance(Duration duration) {
		cause(() -> this.time.advance(duration.toNanos()));
	}

	/**
	 * Returns the locks that the application currently holds. Roles are not included.
	 * @return the locks
	 */
	public Set<LockName> held() {
		this.time.lock();
		try {
			return leases().stream()
				.filter((lease) -> !this.jobs.isLeftOver(lease))
				.map(Lease::lock)
				.filter((lock) -> !lock.name().equals(LockName.ofRole("any").name()))
				.collect(Collectors.toUnmodifiableSet());
		}
		finally {
			this.time.unlock();
		}
	}

	/**
	 * Returns whether the application currently holds a lock, either alone or as part of
	 * a lease with more keys. The keys may belong to different leases.
	 * @param lock the lock, such as {@code orders/42}, or only its name if you pass keys
	 * @param keys the keys of the lock, if they are not part of the first argument
	 * @return {@code true} if the application holds the lock
	 */
	public boolean isHeld(String lock, String... keys) {
		return covers(held(), parse(lock, keys));
	}

	/**
	 * Restores the initial state: all locks are free, the store is available, and the
	 * application leads the roles that it campaigns for. Virtual time does not go back,
	 * and fencing tokens keep rising. A scheduled method that is running keeps its locks
	 * until it ends or another call asks for them, but {@link #held()} no longer lists
	 * them.
	 */
	public void reset() {
		restoreQuorum();
		// Ends the waits that are still under way
		advance(this.lockManager.engine().settings().waitTime());
		cause(() -> {
			this.others.letAllGo();
			leases().stream().filter((lease) -> !lease.lock().isRole()).forEach(this.jobs::reset);
			// Also frees locks that are kept for their minimum hold time
			Set<String> inUse = leases().stream().flatMap(TestLocks::storedNames).collect(Collectors.toSet());
			this.nodes.forEach((node) -> node
				.free((name) -> !inUse.contains(name) && !name.contains(LockName.ofRole("any").name())));
		});
		this.leaderElection.roles()
			.stream()
			.map((role) -> this.election.apply(role).retryInterval())
			.max(Comparator.naturalOrder())
			.ifPresent(this::advance);
		this.appointed.forEach(this::follow);
	}

	/**
	 * Waits for the callbacks and event listeners that the application has triggered by
	 * itself, for example at startup.
	 */
	public void settle() {
		this.effects.settle();
	}

	@Override
	public void close() {
		this.lockManager.close(Duration.ZERO);
		this.effects.close();
	}

	private static Stream<String> storedNames(CallerLease held) {
		return Stream.concat(Stream.of(held.lease()), held.readerSlots().stream())
			.flatMap((part) -> part.names().stream());
	}

	private static LockName parse(String lock, String... keys) {
		if (keys.length > 0) {
			return LockName.of(lock, List.of(keys));
		}
		int slash = lock.indexOf('/');
		return (slash < 0) ? LockName.of(lock) : LockName.of(lock.substring(0, slash), lock.substring(slash + 1));
	}

	private void takeAway(LockName lock) {
		leases().stream()
			.filter((lease) -> VirtualWaiter.conflictsWith(lease.lock(), lock))
			.forEach(CallerLease::simulateLoss);
		boolean readWrite = this.lockManager.engine().readWrite().kinds().isReadWrite(lock.name());
		this.others.take(lock, readWrite ? LockAccess.EXCLUSIVE : LockAccess.PLAIN);
	}

	private boolean revoke(LockName lock) {
		List<CallerLease> leases = leases().stream()
			.filter((lease) -> VirtualWaiter.conflictsWith(lease.lock(), lock))
			.toList();
		if (!covers(leases.stream().map(Lease::lock).toList(), lock)) {
			return false;
		}
		leases.forEach(CallerLease::simulateLoss);
		return true;
	}

	private static boolean covers(Collection<LockName> held, LockName lock) {
		List<LockName> parts = held.stream().filter((each) -> VirtualWaiter.conflictsWith(each, lock)).toList();
		return !parts.isEmpty()
				&& parts.stream().flatMap((part) -> part.keys().stream()).toList().containsAll(lock.keys());
	}

	private List<CallerLease> leases() {
		return this.lockManager.engine().monitor().leases().stream().filter(Lease::isHeld).toList();
	}

	private boolean leads(String role) {
		return this.leaderElection.leadership(role).isLeader();
	}

	private void cause(Runnable action) {
		this.effects.cause(() -> {
			this.time.lock();
			try {
				action.run();
			}
			finally {
				this.time.unlock();
			}
		});
	}

	private LockEngine engine(QuorumSettings settings, VirtualEntropy entropy) {
		return new EngineAssembly(this.nodes, settings, this.time, this.time, entropy, this.effects.callbacks())
			.engine();
	}

}
