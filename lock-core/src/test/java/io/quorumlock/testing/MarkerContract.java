package io.quorumlock.testing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.NodeHealth;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.event.LockEvent;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.LockMonitor;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.status.NodeOwnerReport;
import io.quorumlock.status.NodeStatistics;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a store has to do when something happens to its server or its data. If it may have
 * forgotten grants, it grants nothing new for one lease time. Otherwise it goes on at
 * once. The leases are long, and the tests assert the quarantine instead of waiting for
 * its end.
 * <p>
 * The quarantine counts from the moment in which the former server has stopped granting
 * and renewing. Unless a store can prove an earlier time, that is the moment in which it
 * notices the change, however long its present server has been running.
 */
public abstract class MarkerContract {

	/** A lease time whose quarantine a test can wait for. */
	protected static final Duration SHORT_LEASE = Duration.ofSeconds(2);

	/** Servers report their start, and health reports the time left, in whole seconds. */
	private static final Duration ROUNDING = Duration.ofSeconds(2);

	private static final Pattern QUARANTINE = Pattern
		.compile("(.+), may have forgotten locks, and grants locks again in (\\d+) s(?: at the latest; .*)?");

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private static final LeaseRequest FREE = LeaseRequest.of("free");

	/**
	 * Returns what may happen to a store.
	 * @return the situations, whose positions are the numbers of their stores
	 */
	protected abstract List<Situation> situations();

	/**
	 * Starts an instance.
	 * @param store the number of its store, which is created if there is none
	 * @param settings the settings of the instance
	 * @return its lock manager
	 */
	protected abstract QuorumLockManager start(int store, QuorumSettings settings);

	/**
	 * Starts an instance with long leases, and waits until its store votes.
	 * @param store the number of the store
	 * @param instance the name of the instance
	 * @return its lock manager
	 */
	protected final QuorumLockManager connect(int store, String instance) {
		return connect(store, settings(instance));
	}

	private QuorumLockManager connect(int store, QuorumSettings settings) {
		QuorumLockManager manager = start(store, settings);
		Voters.awaitAll(manager);
		// The instance has a session then, as it would have in an application at work
		manager.acquireAsync(LeaseRequest.of("first")).toCompletableFuture().join().close();
		return manager;
	}

	protected static QuorumSettings settings(String instance) {
		return PatientSettings.of("shop", instance, 1);
	}

	protected static QuorumSettings shortLeases(String instance) {
		return new QuorumSettings("shop", instance, 1, SHORT_LEASE, TestTimeouts.LIMIT, null, Duration.ofMillis(330),
				PatientSettings.DRIFT, RetrySettings.DEFAULTS);
	}

	@TestFactory
	Stream<DynamicTest> grantsThatMayBeForgottenAreNotGivenAgain() {
		List<Situation> situations = situations();
		return IntStream.range(0, situations.size())
			.mapToObj((i) -> DynamicTest.dynamicTest(situations.get(i).name(), () -> check(i, situations.get(i))));
	}

	/**
	 * Lets something happen to a store while a lock is held, and checks what follows.
	 * @param store the number of a store that no other test uses
	 * @param situation what happens
	 */
	protected final void check(int store, Situation situation) throws InterruptedException {
		try (QuorumLockManager holder = connect(store, "holder");
				QuorumLockManager other = connect(store, "other");
				Lease held = holder.acquire(JOB)) {
			List<LockEvent> events = new CopyOnWriteArrayList<>();
			holder.engine().monitor().listen(events::add);
			if (situation.standby() != null) {
				situation.standby().happen(store);
				letPass(ROUNDING.plusSeconds(1));
			}
			long start = nanos();
			situation.event().happen(store);
			if (situation.causes().isEmpty()) {
				assertThat(ask(other, FREE)).as("a new lock").isEqualTo(NodeVote.Vote.GRANTED);
				assertThat(ask(other, JOB)).as("a second holder").isEqualTo(NodeVote.Vote.TAKEN);
			}
			else {
				// The store cannot know which locks it has forgotten, so it grants none
				assertThat(ask(other, FREE)).as("a new lock").isEqualTo(NodeVote.Vote.QUARANTINED);
				assertThat(ask(other, JOB)).as("a second holder").isNotEqualTo(NodeVote.Vote.GRANTED);
				requireQuarantine(other, situation.causes(), start);
				awaitRegistration(holder, held, events);
			}
			held.ensureHeld();
		}
	}

	/**
	 * Waits for at least some time, where waiting for longer does no harm.
	 * @param time how long to wait
	 */
	protected static void letPass(Duration time) {
		long end = nanos() + time.toNanos();
		Await.sparinglyUntil(time + " have passed", () -> nanos() - end > 0);
	}

	/**
	 * Requires that a server which was restarted more than a lease time ago grants locks
	 * at once, although it may have lost its latest writes.
	 * @param store the number of a store that no other test uses
	 * @param restart restarts the server in its place, while no instance runs
	 */
	@RealTime
	protected final void requireQuarantineCountsFromRestart(int store, Event restart) {
		connect(store, shortLeases("former")).close();
		restart.happen(store);
		letPass(SHORT_LEASE.plusSeconds(1));
		try (QuorumLockManager next = start(store, shortLeases("next"))) {
			assertThat(ask(next, FREE)).as("a new lock").isEqualTo(NodeVote.Vote.GRANTED);
		}
	}

	private static void requireQuarantine(LockManager manager, Set<QuarantineCause> causes, long start) {
		NodeHealth health = health(manager);
		Duration elapsed = Duration.ofNanos(nanos() - start);
		assertThat(health.voting()).isFalse();
		Matcher detail = QUARANTINE.matcher(health.detail());
		assertThat(detail.matches()).as(health.detail()).isTrue();
		assertThat(detail.group(1)).as("the cause").isIn(causes.stream().map(QuarantineCause::phrase).toList());
		assertThat(Duration.ofSeconds(Long.parseLong(detail.group(2)))).as("the rest of the quarantine")
			.isBetween(TestTimeouts.LEASE_TIME.minus(elapsed).minus(ROUNDING), TestTimeouts.LEASE_TIME);
	}

	/** The holder learns of the quarantine with its next call, here a health check. */
	private static void awaitRegistration(QuorumLockManager holder, Lease held, List<LockEvent> events) {
		health(holder);
		LockMonitor monitor = holder.engine().monitor();
		Await.until("the holder has registered its lock again", () -> {
			held.ensureHeld();
			NodeOwnerReport owner = monitor.queryOwner(held.lock()).toCompletableFuture().join().get(0);
			return new Registration(owner, monitor.nodes().get(0), events);
		}, (seen) -> held.fencingToken().equals(seen.owner().token()));
	}

	/**
	 * Requires that an instance which starts now gets no lock that is held.
	 * @param store the number of the store
	 * @param cause what happens to the store before
	 */
	protected final void requireGuardOfNewInstance(int store, Runnable cause) throws InterruptedException {
		try (QuorumLockManager holder = connect(store, "holder"); Lease held = holder.acquire(JOB)) {
			cause.run();
			try (QuorumLockManager next = start(store, settings("next"))) {
				assertThat(ask(next, FREE)).as("a new lock").isEqualTo(NodeVote.Vote.QUARANTINED);
				assertThat(ask(next, JOB)).as("a second holder").isNotEqualTo(NodeVote.Vote.GRANTED);
				held.ensureHeld();
			}
		}
	}

	/**
	 * Waits for the end of a real quarantine. It has to last for a lease time, the holder
	 * has to keep its lock beyond it, and the next holder has to get a higher token.
	 * @param store the number of a store that no other test uses. If a stall of the
	 * machine costs the holder its lease, the test starts anew with a number that is
	 * 1,000 higher.
	 * @param event what makes the store forget its grants
	 */
	@RealTime
	protected final void requireQuarantineEnds(int store, Event event) {
		AtomicInteger next = new AtomicInteger(store);
		Scenario.repeatUntil("the holder keeps its lock through a quarantine",
				() -> holderOutlastsQuarantine(next.getAndAdd(1000), event));
	}

	/**
	 * Waits for the end of a real quarantine after an event that may take longer than a
	 * short lease, so that the holder need not keep its lock.
	 * @param store the number of a store that no other test uses
	 * @param event what makes the store forget its grants
	 */
	@RealTime
	protected final void requireQuarantineEndsAfterOutage(int store, Event event) throws InterruptedException {
		holderOutlastsQuarantine(store, event);
	}

	@RealTime
	private boolean holderOutlastsQuarantine(int store, Event event) throws InterruptedException {
		try (QuorumLockManager holder = connect(store, shortLeases("holder"));
				QuorumLockManager other = connect(store, shortLeases("other"));
				Lease held = holder.acquire(JOB)) {
			long start = System.nanoTime();
			event.happen(store);
			other.acquire(FREE).close();
			assertThat(Duration.ofNanos(System.nanoTime() - start)).as("the time without new locks")
				.isGreaterThanOrEqualTo(SHORT_LEASE.minus(PatientSettings.DRIFT.fixed()));
			boolean kept = !Exclusion.isGrantedOnlyAfter(held, () -> ask(other, JOB) == NodeVote.Vote.GRANTED)
					&& held.isHeld();
			held.release();
			try (Lease next = other.acquire(JOB)) {
				assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
			}
			return kept;
		}
	}

	/**
	 * Asks for a lock until the store answers, and releases the lock if it is granted.
	 * @param manager the instance that asks
	 * @param request the lock
	 * @return {@code GRANTED}, {@code TAKEN} or {@code QUARANTINED}
	 */
	protected static NodeVote.Vote ask(LockManager manager, LeaseRequest request) {
		AtomicReference<NodeVote.Vote> vote = new AtomicReference<>();
		Await.until("the store answers", () -> {
			try {
				Optional<Lease> lease = manager.tryAcquireAsync(request).toCompletableFuture().join();
				lease.ifPresent(Lease::close);
				vote.set(lease.isPresent() ? NodeVote.Vote.GRANTED : NodeVote.Vote.TAKEN);
				return true;
			}
			catch (CompletionException ex) {
				if (!(ex.getCause() instanceof QuorumUnavailableException unavailable)) {
					throw ex;
				}
				vote.set(unavailable.getVotes().get(0).vote());
				return vote.get() == NodeVote.Vote.QUARANTINED;
			}
		});
		return vote.get();
	}

	private static NodeHealth health(LockManager manager) {
		AtomicReference<NodeHealth> health = new AtomicReference<>();
		Await.until("the store is up", () -> {
			health.set(manager.health().toCompletableFuture().join().nodes().get(0));
			return health.get().up();
		});
		return health.get();
	}

	private static long nanos() {
		// Holds at any speed: the longer a test takes, the less time it expects to be
		// left.
		return System.nanoTime();
	}

	/** What a failure shows about a holder that has not registered its lock again. */
	private record Registration(NodeOwnerReport owner, NodeStatistics requests, List<LockEvent> events) {
	}

	/**
	 * Something that happens to a store while a lock is held.
	 *
	 * @param name a few words
	 * @param causes the causes that the store may give for its quarantine, or none if it
	 * has forgotten nothing
	 * @param standby starts another server, which runs for a while before the event, or
	 * {@code null}
	 * @param event lets it happen
	 */
	public record Situation(String name, Set<QuarantineCause> causes, @Nullable Event standby, Event event) {

		public Situation(String name, Event event, QuarantineCause... causes) {
			this(name, Set.of(causes), null, event);
		}

		/**
		 * Returns the same situation with another server that is started beforehand. Its
		 * time of running must not shorten the quarantine.
		 */
		public Situation withStandby(Event standby) {
			return new Situation(this.name, this.causes, standby, this.event);
		}

	}

	/**
	 * Lets something happen.
	 */
	public interface Event {

		/**
		 * Lets it happen, and returns when it is over.
		 * @param store the number of the store
		 */
		void happen(int store);

	}

}
