package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.QuorumHealth;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.memory.Allocations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A history in which one allocation fails while an instance uses every kind of lock. It
 * checks that every wait ends, that no lock is left behind, and that the instance either
 * works again or says that it cannot.
 */
final class FullHeapHistory {

	private static final Duration LEASE_TIME = Duration.ofSeconds(30);

	private static final Duration WAIT_TIME = Duration.ofSeconds(5);

	private static final LeaseRequest KEPT = LeaseRequest.of("kept");

	private static final LeaseRequest PLAIN = LeaseRequest.of("plain");

	private static final LeaseRequest ONE_KEY = LeaseRequest.of("keys", "a");

	private static final LeaseRequest TWO_KEYS = LeaseRequest
		.of(new LockName("keys", List.of("a", "b"), ONE_KEY.lock().scope()));

	private static final LeaseRequest PERMITS = LeaseRequest.of("permits").withPermits(2);

	private static final LeaseRequest WRITER = LeaseRequest.of("table").withAccess(LockAccess.EXCLUSIVE);

	private static final LeaseRequest RETAINED = LeaseRequest.of("retained").withRetain(Duration.ofSeconds(1));

	private static final List<LeaseRequest> ALL = List.of(PLAIN, TWO_KEYS, PERMITS, PERMITS, WRITER, RETAINED);

	private final World world = new World(1);

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private final FragileProcess process = new FragileProcess(this.world);

	private final List<CompletableFuture<?>> results = new ArrayList<>();

	private final AtomicInteger lossSignals = new AtomicInteger();

	private final QuorumLockManager locks;

	private final QuorumLockManager other;

	FullHeapHistory() {
		for (int i = 0; i < 3; i++) {
			this.nodes.add(new SimulatedNode(new SimulatedClock(this.world, 1, 0)));
			this.nodes.get(i).letVote();
		}
		this.locks = manager("fragile", this.process);
		this.other = manager("other", new FragileProcess(this.world));
	}

	private QuorumLockManager manager(String id, FragileProcess thread) {
		SimulatedClock clock = new SimulatedClock(this.world, 1, 0);
		List<LeaseNode> connections = IntStream.range(0, 3)
			.mapToObj((i) -> thread.connect("node-" + i, this.nodes.get(i)))
			.toList();
		LockEngine engine = new EngineAssembly(connections, QuorumSettings.defaults("test", id, 2), clock, thread,
				new SimulatedProcess(id, this.world, clock), thread::callBack)
			.engine();
		return new QuorumLockManager(engine, thread::callBack, (request, wait, start) -> {
			CompletableFuture<AcquireResult> result = start.get();
			thread.outside(() -> runUntilDone(result, wait.plus(WAIT_TIME)));
			// A real caller gives up here by itself, but only a breakdown may lose its
			// answer
			assertThat(result.isDone() || thread.breakdown().hasOccurred()).as("answered").isTrue();
			return result.getNow(new AcquireResult.Closed());
		}, LockPolicy.NONE);
	}

	private void runUntilDone(CompletableFuture<?> result, Duration limit) {
		long until = this.world.now() + limit.toNanos();
		boolean more = true;
		while (more && !result.isDone()) {
			more = this.world.runNext(until);
		}
	}

	/**
	 * Plays the history, and returns how many allocations could have failed.
	 * @param allocation the number of the allocation that fails, or -1 for none
	 */
	long play(long allocation, boolean staysFull) throws InterruptedException {
		Lease kept = this.locks.acquire(KEPT);
		kept.onLost(this.lossSignals::incrementAndGet);
		QuorumLeaderElection election = new QuorumLeaderElection(this.locks, (role) -> RoleSettings.defaults(),
				(event) -> {
				}, this.process::callBack);
		Leadership leadership = election.campaign("inbox");
		this.process.failAt(allocation, staysFull);
		try {
			work(leadership);
			Allocations.heal();
			check(kept, leadership);
			return this.process.allocations();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError("Allocation " + allocation + (staysFull ? " and the following ones: " : ": ") + ex,
					ex);
		}
		finally {
			Allocations.heal();
		}
	}

	boolean hasBrokenDown() {
		return this.process.breakdown().hasOccurred();
	}

	private void work(Leadership leadership) throws InterruptedException {
		for (LeaseRequest request : List.of(PLAIN, PERMITS, WRITER, WRITER.withAccess(LockAccess.SHARED), RETAINED,
				RETAINED)) {
			this.process.call(() -> this.locks.execute(request, (outer) -> this.locks.execute(request, Lease::isHeld)));
		}
		this.process.call(() -> this.locks.execute(ONE_KEY,
				(outer) -> this.locks.execute(TWO_KEYS, (both) -> this.locks.execute(TWO_KEYS, Lease::isHeld))));
		this.process.call(() -> this.locks.tryAcquire(PLAIN).ifPresent((lease) -> {
			try {
				this.results.add(lease.checkpoint("step").saveAsync("1", Duration.ofHours(1)).toCompletableFuture());
				this.results.add(lease.checkpoint("step").readAsync().toCompletableFuture());
				this.process.outside(() -> pass(Duration.ofMillis(20)));
			}
			finally {
				this.results.add(lease.release().toCompletableFuture());
			}
		}));
		this.other.acquireAsync(PLAIN).thenAccept((lease) -> this.world.schedule(1_000_000_000, lease::release));
		pass(Duration.ofMillis(20));
		for (int i = 0; i < 3; i++) {
			this.process.call(() -> this.results
				.add(this.locks.executeAsync(PLAIN, (lease) -> workFor(Duration.ofMillis(5))).toCompletableFuture()));
		}
		this.process.call(() -> this.results.add(this.locks.health().toCompletableFuture()));
		this.process.call(() -> leadership.enter().ifPresent(Lease::close));
		pass(LEASE_TIME.dividedBy(2));
	}

	private CompletableFuture<Void> workFor(Duration time) {
		CompletableFuture<Void> work = new CompletableFuture<>();
		this.world.schedule(time.toNanos(), () -> this.process.call(() -> work.complete(null)));
		return work;
	}

	private void check(Lease kept, Leadership leadership) throws InterruptedException {
		assertThat(this.results).as("results after their wait times").allMatch(CompletableFuture::isDone);
		CompletableFuture<Boolean> twoHolders = this.other
			.executeAsync(KEPT.withWaitTime(LEASE_TIME.multipliedBy(3).dividedBy(2)),
					(lease) -> CompletableFuture.completedFuture(kept.isHeld()))
			.toCompletableFuture();
		// With the time of the work, two lease times have passed after this
		pass(LEASE_TIME.multipliedBy(3).dividedBy(2).minusSeconds(2));
		int signals = this.lossSignals.get();
		takeAll(this.other);
		if (hasBrokenDown()) {
			assertThat(twoHolders).isCompletedWithValue(false);
			assertThat(signals).as("loss signals").isEqualTo(1);
			assertThat(leadership.isLeader()).isFalse();
			long before = this.world.now();
			assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> this.locks.acquire(PLAIN))
				.withMessageContaining("Restart the instance");
			assertThat(this.world.now()).as("time of the refusal").isEqualTo(before);
		}
		else {
			assertThat(kept.isHeld()).as("the lease that the application has kept").isTrue();
			assertThat(leadership.isLeader()).as("leader").isTrue();
			assertThat(leadership.status().inFlight()).as("work of the leader").isZero();
			takeAll(this.locks);
		}
		CompletableFuture<QuorumHealth> health = this.locks.health().toCompletableFuture();
		pass(Duration.ofSeconds(1));
		assertThat(health).isCompletedWithValueMatching((found) -> found.hasQuorum() != hasBrokenDown());
	}

	private void takeAll(QuorumLockManager manager) throws InterruptedException {
		List<Lease> leases = new ArrayList<>();
		for (LeaseRequest request : ALL) {
			leases.add(manager.acquire(request.withWaitTime(Duration.ofSeconds(2))));
		}
		leases.forEach(Lease::release);
		pass(Duration.ofMillis(20));
	}

	private void pass(Duration time) {
		this.world.runFor(time.toNanos());
	}

	/** Plays the histories within the class loader that lets allocations fail. */
	public static final class Search implements Callable<String> {

		@Override
		public String call() throws InterruptedException {
			long allocations = new FullHeapHistory().play(-1, false);
			long only = Long.getLong("allocation", -1);
			long step = Cases.count(23, 1);
			int histories = 0;
			int breakdowns = 0;
			Map<String, String> failures = new LinkedHashMap<>();
			for (long next = Math.floorMod(Cases.seed(), step); next < allocations; next += step) {
				for (boolean staysFull : new boolean[] { false, true }) {
					FullHeapHistory history = new FullHeapHistory();
					try {
						history.play((only < 0) ? next : only, staysFull);
					}
					catch (AssertionError ex) {
						failures.putIfAbsent(history.process.place(), ex.getMessage());
					}
					histories++;
					breakdowns += history.hasBrokenDown() ? 1 : 0;
				}
				next = (only < 0) ? next : allocations;
			}
			assertThat(failures).as("failures by their places").isEmpty();
			return breakdowns + " of " + histories;
		}

	}

}
