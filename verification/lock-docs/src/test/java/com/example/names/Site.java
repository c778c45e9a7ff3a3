package com.example.names;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;

/**
 * The nodes and the instances of one situation, and the checks of what their health
 * endpoints say. A check that fails is noted in the {@link History} and the situation
 * goes on, so that the verdict has all consequences of a fault.
 */
@RealTime
final class Site implements AutoCloseable {

	/**
	 * The time within which all nodes have to vote again. The restart guard equals the
	 * lease time, and the 20 seconds leave room for a slow machine.
	 */
	private static final Duration RECOVERY_LIMIT = ShopApplication.CACHE_TIME.plus(ShopApplication.LEASE_TIME)
		.plusSeconds(20);

	/** The limit for what has no promised time, which keeps a failing run short. */
	private static final Duration PATIENCE = Duration.ofSeconds(100);

	/** It is longer than the 15 seconds after which an instance registers again. */
	private static final Duration LENGTH_OF_CONFLICT = Duration.ofSeconds(25);

	private static final Duration POLL_PAUSE = Duration.ofMillis(500);

	private final NamedNodes nodes;

	private final List<Instance> instances;

	private final History history;

	Site(String namePrefix, List<Instance> instances, History history) {
		this.nodes = new NamedNodes(namePrefix, instances.stream().map(Instance::nameServer).toList());
		this.instances = instances;
		this.history = history;
	}

	NamedNodes nodes() {
		return this.nodes;
	}

	/** Starts some instances, and waits until they are at work and one of them leads. */
	void start(int... indices) {
		List<Instance> added = IntStream.of(indices).mapToObj(this.instances::get).toList();
		added.forEach((instance) -> instance.start(this.nodes.uris(), this.history));
		added.forEach(Instance::awaitStart);
		await("an instance leads", this.history::hasLeader);
	}

	/** Starts all instances, and waits until each of them holds a lock on all nodes. */
	void startAll() {
		start(0, 1, 2);
		holdLocks();
	}

	/** Waits until all nodes vote, and lets each running instance take a lasting lock. */
	void holdLocks() {
		await("all nodes vote", this::allNodesVote);
		running().forEach(Instance::holdLock);
	}

	/** Saves a checkpoint once all nodes are in sync. */
	void saveState() {
		await("the instances agree, and all nodes are in sync", this::isSettled);
		this.instances.get(0).saveCheckpoint();
		await("the first node has the checkpoint", () -> hasCheckpoint(this.nodes.server(0)));
	}

	/**
	 * Runs steps during which fewer than two nodes are healthy, so that calls may fail
	 * and the role may be lost. The lasting locks are released for that time.
	 */
	void withoutQuorum(Runnable steps) {
		running().forEach(Instance::releaseLock);
		long begin = System.nanoTime();
		steps.run();
		// A lease from that time is now either renewed or lost
		pause(ShopApplication.LEASE_TIME);
		await("an instance leads", this.history::hasLeader);
		this.history.excuse(begin, System.nanoTime());
		holdLocks();
	}

	/**
	 * Waits until three nodes vote for each instance while nobody is connected to any
	 * other server. All instances then use the same servers.
	 * @param rightSince since when all names are right, on the monotonic clock
	 * @return whether that has happened in time
	 */
	boolean awaitRecovery(long rightSince) {
		boolean hasRecovered = holdsWithin(RECOVERY_LIMIT, rightSince,
				() -> !this.nodes.isOtherServerInUse() && allNodesVote() && !this.nodes.isOtherServerInUse());
		if (hasRecovered) {
			this.history.measured("all nodes vote", rightSince);
			// The load goes on with the votes of all nodes
			pause(Duration.ofSeconds(2));
		}
		else {
			this.history.violation("%d s after the names were right, the instances had %s voting nodes, and %s"
				.formatted(RECOVERY_LIMIT.toSeconds(), running().stream().map(Instance::votingNodes).toList(),
						this.nodes.isOtherServerInUse() ? "a server without a name was in use"
								: "used no other server"));
		}
		return hasRecovered;
	}

	/**
	 * Expects that every instance reports a conflict and keeps doing so, and that the
	 * checkpoint is not copied meanwhile.
	 */
	void expectLastingConflict(RedisServer newServer) {
		long begin = System.nanoTime();
		if (holdsWithin(RECOVERY_LIMIT, begin, () -> running().stream().allMatch(Instance::reportsDisagreement))) {
			this.history.measured("all instances report the conflict", begin);
			if (holdsWithin(LENGTH_OF_CONFLICT, begin, () -> running().stream().anyMatch(Instance::reportsAgreement))) {
				this.history.violation("An instance reported agreement again while the servers still differed");
			}
		}
		else {
			this.history.violation("While the servers differed, the instances reported a conflict: "
					+ running().stream().map(Instance::reportsDisagreement).toList());
		}
		if (hasCheckpoint(newServer)) {
			this.history.violation("Saved state was copied to the new server while the servers differed");
		}
	}

	/** Waits until the conflict has ended, and the new server has the checkpoint. */
	void awaitSync(RedisServer newServer, long rightSince) {
		await("the instances agree, and the new server has the checkpoint",
				() -> isSettled() && hasCheckpoint(newServer));
		this.history.measured("all nodes are in sync", rightSince);
	}

	/** Ends the situation unless a condition comes to hold. */
	void await(String what, BooleanSupplier condition) {
		if (!holdsWithin(PATIENCE, System.nanoTime(), condition)) {
			throw new AssertionError("Waited in vain until " + what + ". The health of the first instance is "
					+ this.instances.get(0).health());
		}
	}

	static void pause(Duration duration) {
		long end = System.nanoTime() + duration.toNanos();
		while (end - System.nanoTime() > 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

	private static boolean holdsWithin(Duration limit, long begin, BooleanSupplier condition) {
		while (System.nanoTime() - begin < limit.toNanos()) {
			if (condition.getAsBoolean()) {
				return true;
			}
			pause(POLL_PAUSE);
		}
		return false;
	}

	private static boolean hasCheckpoint(RedisServer server) {
		return NamedNodes.hasWritten(server, ShopApplication.CHECKPOINT);
	}

	private boolean allNodesVote() {
		return running().stream().allMatch((instance) -> instance.votingNodes() == 3);
	}

	private boolean isSettled() {
		return running().stream().allMatch(Instance::reportsAgreementAndSync);
	}

	private List<Instance> running() {
		return this.instances.stream().filter(Instance::isRunning).toList();
	}

	@Override
	public void close() {
		try {
			// The role moves on while the instances stop
			this.history.excuseRolesFrom(System.nanoTime());
			running().forEach(Instance::stop);
		}
		finally {
			this.nodes.close();
		}
	}

}
