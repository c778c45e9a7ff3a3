package io.quorumlock.testing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a store has to do when something happens to its server or its data: grant nothing
 * new for one lease time if it may have forgotten grants, and go on at once if not.
 */
public abstract class MarkContract {

	/** How long the leases are. */
	protected static final Duration LEASE = Duration.ofSeconds(6);

	/** If the whole server is concerned: they outlast its restart on a busy machine. */
	protected static final Duration LONG_LEASE = Duration.ofSeconds(15);

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	/**
	 * What may happen to a store.
	 * @return the situations, each for a store of its own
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
	 * Starts an instance, and waits until its store votes.
	 * @param store the number of the store
	 * @param instance the name of the instance
	 * @return its lock manager
	 */
	protected final QuorumLockManager connect(int store, String instance) {
		return connect(store, settings(instance));
	}

	private QuorumLockManager connect(int store, QuorumSettings settings) {
		QuorumLockManager manager = start(store, settings);
		try {
			manager.acquire(LeaseRequest.of("first").withWaitTime(Duration.ofMinutes(1))).close();
			return manager;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	protected static QuorumSettings settings(String instance) {
		return settings(instance, LEASE);
	}

	private static QuorumSettings settings(String instance, Duration lease) {
		ClockDrift drift = new ClockDrift(0.01, Duration.ofMillis(2));
		return new QuorumSettings("shop", instance, 1, lease, Duration.ZERO, null, Duration.ofMillis(900), drift,
				RetrySettings.DEFAULTS);
	}

	/**
	 * Most of the time is spent waiting, so all that concerns one store only happens at
	 * the same time.
	 */
	@TestFactory
	Stream<DynamicTest> grantsThatMayBeForgottenAreNotGivenAgain() {
		List<Situation> situations = situations();
		ExecutorService threads = Executors.newCachedThreadPool();
		List<CompletableFuture<Void>> running = IntStream.range(0, situations.size())
			.mapToObj((i) -> situations.get(i).concernsAll() ? CompletableFuture.<Void>completedFuture(null)
					: CompletableFuture.runAsync(() -> check(situations.get(i), i), threads))
			.toList();
		return IntStream.range(0, situations.size()).mapToObj((i) -> {
			Situation each = situations.get(i);
			return DynamicTest.dynamicTest(each.name(), () -> {
				if (each.concernsAll()) {
					running.forEach((other) -> other.exceptionally((ex) -> null).join());
					check(each, i);
				}
				running.get(i).join();
			});
		}).onClose(threads::shutdown);
	}

	private void check(Situation situation, int store) {
		Duration lease = situation.concernsAll() ? LONG_LEASE : LEASE;
		try (QuorumLockManager holder = connect(store, settings("holder", lease));
				QuorumLockManager other = connect(store, settings("other", lease))) {
			Lease held = holder.acquire(JOB);
			situation.cause().happen(store);
			if (situation.forgets()) {
				requireGuard(held, other, lease);
			}
			else {
				requireNoGuard(held, other, lease);
			}
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Requires that an instance which starts now gets no lock that is held.
	 * @param store the number of the store
	 * @param cause what happens to the store before
	 */
	protected final void requireGuardOfNewInstance(int store, Runnable cause) throws InterruptedException {
		try (QuorumLockManager holder = connect(store, "holder")) {
			Lease held = holder.acquire(JOB);
			cause.run();
			try (QuorumLockManager next = start(store, settings("next"))) {
				assertThat(acquire(next, JOB)).as("a second holder").isEmpty();
				held.ensureHeld();
			}
		}
	}

	/**
	 * A holder that is paused cannot register again, so no other lock may be granted
	 * either.
	 */
	private static void requireGuard(Lease held, LockManager other, Duration lease) throws InterruptedException {
		long start = System.nanoTime();
		long end = start + lease.plusMillis(500).toNanos();
		while (System.nanoTime() - start < lease.dividedBy(2).toNanos()) {
			assertThat(acquire(other, LeaseRequest.of("free"))).as("a new lock").isEmpty();
		}
		while (System.nanoTime() - end < 0) {
			assertThat(acquire(other, JOB)).as("a second holder").isEmpty();
			held.ensureHeld();
		}
		held.close();
		try (Lease next = other.acquire(JOB.withWaitTime(Duration.ofMinutes(1)))) {
			assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
		}
	}

	private static void requireNoGuard(Lease held, LockManager other, Duration lease) throws InterruptedException {
		long start = System.nanoTime();
		Optional<Lease> free = Optional.empty();
		while (free.isEmpty()) {
			free = acquire(other, LeaseRequest.of("free"));
		}
		Duration outage = Duration.ofNanos(System.nanoTime() - start);
		assertThat(outage).as("time without locks").isLessThan(lease.dividedBy(2));
		assertThat(acquire(other, JOB)).as("a second holder").isEmpty();
		held.ensureHeld();
		free.orElseThrow().close();
		held.close();
	}

	private static Optional<Lease> acquire(LockManager manager, LeaseRequest request) throws InterruptedException {
		try {
			return Optional.of(manager.acquire(request.withWaitTime(Duration.ofMillis(200))));
		}
		catch (LockNotAcquiredException | QuorumUnavailableException ex) {
			return Optional.empty();
		}
	}

	/**
	 * Something that happens to a store while a lock is held.
	 *
	 * @param name a few words
	 * @param forgets whether the store may have forgotten grants then
	 * @param concernsAll whether it happens to the stores of other situations as well
	 * @param cause lets it happen
	 */
	public record Situation(String name, boolean forgets, boolean concernsAll, Cause cause) {
	}

	/**
	 * Lets something happen.
	 */
	public interface Cause {

		/**
		 * Lets it happen, and returns when it is over.
		 * @param store the number of the store
		 */
		void happen(int store);

	}

}
