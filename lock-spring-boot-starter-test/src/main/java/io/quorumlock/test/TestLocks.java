package io.quorumlock.test;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipListener;
import io.quorumlock.election.RoleSettings;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.quorum.LockEngine;
import io.quorumlock.quorum.LockPolicy;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;

/**
 * Controls the locks and roles of the application under test. These are the ones of
 * production, on nodes in memory and on virtual time. Time stands still until the test
 * advances it, or until a thread waits for a lock: such a wait ends at once, however long
 * it is.
 * <p>
 * Locks are named as in messages: {@code orders}, or {@code orders/42} with a key. For a
 * lock on several keys, pass them after the name: {@code "accounts", "alice", "bob"}.
 * Each method returns when the resulting callbacks and event listeners have run, or after
 * two seconds at most. Thread-safe.
 */
public final class TestLocks implements AutoCloseable {

	/** The public id of the instance that stands for all others. */
	public static final String OTHER_INSTANCE = "other-instance";

	/**
	 * The same as {@link #OTHER_INSTANCE}.
	 * @deprecated since 0.3.0 in favor of {@link #OTHER_INSTANCE}
	 */
	@Deprecated(since = "0.3.0")
	public static final String SOMEBODY_ELSE = OTHER_INSTANCE;

	private final VirtualTime time = new VirtualTime();

	private final Effects effects = new Effects();

	private final List<MemoryNode> nodes;

	private final QuorumLockManager lockManager;

	private final QuorumLeaderElection leaderElection;

	private final Function<String, RoleSettings> election;

	private final Others others;

	/** The roles for which the application did not campaign by itself. */
	private final Set<String> appointed = new HashSet<>();

	/**
	 * Locks that are free, and roles without a leader.
	 * @param settings the settings of the engine
	 * @param nodes how many nodes vote
	 * @param election how the application campaigns for a role
	 * @param listener receives the events of roles
	 * @param policy which locks the application may take, and for how long
	 */
	public TestLocks(QuorumSettings settings, int nodes, Function<String, RoleSettings> election,
			LeadershipListener listener, LockPolicy policy) {
		this.nodes = IntStream.rangeClosed(1, nodes)
			.mapToObj((number) -> new MemoryNode("node-" + number, this.time))
			.toList();
		VirtualEntropy entropy = new VirtualEntropy();
		LockEngine engine = engine(settings, entropy);
		this.lockManager = new QuorumLockManager(engine, this.effects.callbacks(), new VirtualWaiter(this.time, engine),
				policy);
		this.leaderElection = new QuorumLeaderElection(this.lockManager, election, listener, this.effects.events());
		this.election = election;
		this.others = new Others(engine(Others.settings(settings), entropy));
	}

	/**
	 * Locks with the defaults of the properties on three nodes, for a test without
	 * Spring.
	 * @return new locks, all of them free
	 */
	public static TestLocks create() {
		return new TestLocks(QuorumSettings.defaults("test", "this-instance", 2), 3, (role) -> RoleSettings.defaults(),
				(event) -> {
				}, LockPolicy.NONE);
	}

	/**
	 * The locks of the application under test.
	 * @return its lock manager
	 */
	public QuorumLockManager lockManager() {
		return this.lockManager;
	}

	/**
	 * The roles of the application under test.
	 * @return its election
	 */
	public LeaderElection leaderElection() {
		return this.leaderElection;
	}

	/**
	 * Another instance holds a lock from now on. If the application holds the lock, its
	 * lease is lost.
	 * @param lock such as {@code orders/42}, or only its name if keys follow
	 * @param keys the keys, such as those of two accounts; may be empty
	 */
	public void holdElsewhere(String lock, String... keys) {
		holdElsewhere(parse(lock, keys));
	}

	/**
	 * Another instance holds a lock from now on. If the application holds the lock, its
	 * lease is lost.
	 * @param lock the lock
	 */
	public void holdElsewhere(LockName lock) {
		cause(() -> takeAway(lock));
	}

	/**
	 * Another instance holds a lock from now on, and releases it after a while, so
	 * callers with a longer wait time get it.
	 * @param lock such as {@code orders/42}
	 * @param time how long to hold it
	 */
	public void holdElsewhere(String lock, Duration time) {
		holdElsewhere(parse(lock), time);
	}

	/**
	 * Another instance holds a lock from now on, and releases it after a while, so
	 * callers with a longer wait time get it.
	 * @param lock the lock
	 * @param time how long to hold it
	 */
	public void holdElsewhere(LockName lock, Duration time) {
		cause(() -> {
			takeAway(lock);
			this.time.schedule(time.toNanos(), () -> this.others.letGoIfHeld(lock));
		});
	}

	/**
	 * The other instance releases a lock.
	 * @param lock such as {@code orders/42}, or only its name if keys follow
	 * @param keys the keys; may be empty
	 * @throws IllegalStateException if no other instance holds it
	 */
	public void letGo(String lock, String... keys) {
		letGo(parse(lock, keys));
	}

	/**
	 * The other instance releases a lock.
	 * @param lock the lock
	 * @throws IllegalStateException if no other instance holds it
	 */
	public void letGo(LockName lock) {
		cause(() -> this.others.letGo(lock));
	}

	/**
	 * The application loses a lock, as if it could not be renewed in time.
	 * @param lock such as {@code orders/42}, or only its name if keys follow
	 * @param keys the keys; may be empty
	 * @throws IllegalStateException if the application does not hold it
	 */
	public void lose(String lock, String... keys) {
		lose(parse(lock, keys));
	}

	/**
	 * The application loses a lock, as if it could not be renewed in time.
	 * @param lock the lock
	 * @throws IllegalStateException if the application does not hold it
	 */
	public void lose(LockName lock) {
		cause(() -> {
			if (!revoke(lock)) {
				throw new IllegalStateException("'" + lock + "' is not held by the application. Held locks: " + held());
			}
		});
	}

	/**
	 * From now on, too many nodes are down to grant or renew a lock. Held locks are lost
	 * when their lease time is over: call {@link #advance}.
	 */
	public void loseQuorum() {
		int down = this.nodes.size() - this.lockManager.engine().settings().quorum() + 1;
		cause(() -> this.nodes.subList(0, down).forEach((node) -> node.setDown(true)));
	}

	/**
	 * All nodes are up again.
	 */
	public void restoreQuorum() {
		cause(() -> this.nodes.forEach((node) -> node.setDown(false)));
	}

	/**
	 * The application becomes the leader of a role. Takes as long as a follower waits
	 * until it tries again.
	 * @param role the role
	 * @throws IllegalStateException if there is no quorum
	 */
	public void lead(String role) {
		cause(() -> this.others.letGoIfHeld(LockName.ofRole(role)));
		advance(this.election.apply(role).retryInterval());
		if (!leads(role)) {
			this.appointed.add(role);
			cause(() -> this.leaderElection.campaign(role));
		}
		if (!leads(role)) {
			throw new IllegalStateException("No instance can lead '" + role + "' now: is the quorum lost?");
		}
	}

	/**
	 * Another instance becomes the leader of a role. Takes as long as a follower waits
	 * until it tries again.
	 * @param role the role
	 */
	public void follow(String role) {
		holdElsewhere(LockName.ofRole(role));
		advance(this.election.apply(role).retryInterval());
	}

	/**
	 * Advances time: leases are renewed or expire, waits end, and so do shortest and
	 * longest holds. Waiting stages and publishers get their lock, or give up, only in
	 * this call, so a thread that blocks on one waits forever.
	 * @param duration how long
	 */
	public void advance(Duration duration) {
		cause(() -> this.time.advance(duration.toNanos()));
	}

	/**
	 * The locks that the application holds now, without roles.
	 * @return the locks
	 */
	public Set<LockName> held() {
		this.time.lock();
		try {
			return leases().stream()
				.map(Lease::lock)
				.filter((lock) -> !lock.name().equals(LockName.ofRole("any").name()))
				.collect(Collectors.toUnmodifiableSet());
		}
		finally {
			this.time.unlock();
		}
	}

	/**
	 * Whether the application holds a lock now, alone or with others as one lease.
	 * @param lock such as {@code orders/42}, or only its name if keys follow
	 * @param keys the keys; may be empty
	 * @return {@code true} if so
	 */
	public boolean isHeld(String lock, String... keys) {
		LockName name = parse(lock, keys);
		return held().stream().anyMatch((held) -> held.covers(name));
	}

	/**
	 * Resets everything: all locks are free, all nodes are up, and the application leads
	 * its roles. Time does not go back, and tokens still rise.
	 */
	public void reset() {
		restoreQuorum();
		// Ends the waits that are still under way
		advance(this.lockManager.engine().settings().waitTime());
		cause(() -> {
			this.others.letAllGo();
			leases().stream().filter((lease) -> held().contains(lease.lock())).forEach(Lease::release);
			// Including locks that are kept until their shortest hold is over
			this.nodes.forEach((node) -> node.free((name) -> !name.contains(LockName.ofRole("any").name())));
		});
		this.leaderElection.roles()
			.stream()
			.map((role) -> this.election.apply(role).retryInterval())
			.max(Comparator.naturalOrder())
			.ifPresent(this::advance);
		this.appointed.forEach(this::follow);
	}

	/**
	 * Returns when all callbacks and event listeners have run that the application caused
	 * by itself, for example at startup.
	 */
	public void settle() {
		this.effects.settle();
	}

	@Override
	public void close() {
		this.lockManager.close(Duration.ZERO);
		this.effects.close();
	}

	private static LockName parse(String lock, String... keys) {
		if (keys.length > 0) {
			return LockName.of(lock, List.of(keys));
		}
		int slash = lock.indexOf('/');
		return (slash < 0) ? LockName.of(lock) : LockName.of(lock.substring(0, slash), lock.substring(slash + 1));
	}

	private void takeAway(LockName lock) {
		leases().stream().filter((lease) -> VirtualWaiter.conflictsWith(lease.lock(), lock)).forEach(this::revoke);
		this.others.take(lock);
	}

	private boolean revoke(LockName lock) {
		List<Lease> leases = leases().stream().filter((lease) -> lease.lock().covers(lock)).toList();
		leases.forEach(this::revoke);
		return !leases.isEmpty();
	}

	private void revoke(Lease lease) {
		this.lockManager.engine().revoke(lease);
	}

	private List<Lease> leases() {
		return this.lockManager.engine().leases().stream().filter(Lease::isHeld).toList();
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
		return new LockEngine(this.nodes, settings, this.time, this.time, entropy, this.effects.callbacks());
	}

}
