package io.quorumlock.records.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.NodeVote;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three instances that add to one number under a lock, without a fence, while a test
 * causes faults. Each instance also holds a lock of its own the whole time.
 */
public final class SharedNumber implements AutoCloseable {

	private static final LeaseRequest NUMBER = LeaseRequest.of("number");

	private final List<QuorumLockManager> managers = new ArrayList<>();

	private final List<Lease> held = new ArrayList<>();

	private final List<AtomicLong> additions = new ArrayList<>();

	private final List<Thread> threads = new ArrayList<>();

	private final List<Throwable> failures = new CopyOnWriteArrayList<>();

	private final AtomicLong number = new AtomicLong();

	private final AtomicLong highestToken = new AtomicLong();

	private volatile boolean isStopped;

	/**
	 * Starts the instances.
	 * @param instances connects a lock manager with the given settings
	 */
	public SharedNumber(Function<QuorumSettings, QuorumLockManager> instances) throws InterruptedException {
		for (int i = 0; i < 3; i++) {
			QuorumLockManager manager = instances.apply(PatientSettings.of("shop", "instance-" + i, 1));
			this.managers.add(manager);
			this.held.add(manager.acquire(LeaseRequest.of("own", "instance-" + i)));
			AtomicLong count = new AtomicLong();
			this.additions.add(count);
			this.threads.add(new Thread(() -> keepAdding(manager, count), "adder-" + i));
		}
		this.threads.forEach(Thread::start);
	}

	private void keepAdding(LockManager manager, AtomicLong count) {
		while (!this.isStopped) {
			try (Lease lease = manager.acquire(NUMBER)) {
				long token = lease.fencingToken().value();
				assertThat(token).as("the token").isGreaterThan(this.highestToken.getAndSet(token));
				long read = this.number.get();
				// Holds at any speed: a longer pause only gives a rival more time.
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
				this.number.set(read + 1);
				count.incrementAndGet();
			}
			catch (QuorumUnavailableException | LockNotAcquiredException ex) {
				// A fault may fail a call, but must not cost a lock or an update
			}
			catch (InterruptedException | RuntimeException | AssertionError ex) {
				this.failures.add(ex);
				return;
			}
		}
	}

	/** Waits until each instance has added to the number a few more times. */
	public void awaitProgress() {
		for (AtomicLong count : this.additions) {
			long aim = count.get() + 3;
			Await.until("each instance adds to the number", () -> count.get() >= aim || !this.failures.isEmpty());
		}
		assertThat(this.failures).isEmpty();
	}

	/**
	 * Stops adding, and requires that no update and no lock was lost, and that the store
	 * is not in quarantine.
	 */
	public void verify() throws InterruptedException {
		awaitProgress();
		stop();
		assertThat(this.failures).isEmpty();
		assertThat(this.number.get()).isEqualTo(this.additions.stream().mapToLong(AtomicLong::get).sum());
		for (int i = 0; i < 3; i++) {
			this.held.get(i).ensureHeld();
			LockManager other = this.managers.get((i + 1) % 3);
			LeaseRequest own = LeaseRequest.of("own", "instance-" + i);
			Await.until("the store says that the lock is taken", () -> isTaken(other, own));
		}
	}

	private static boolean isTaken(LockManager manager, LeaseRequest request) {
		try {
			assertThat(manager.tryAcquireAsync(request).toCompletableFuture().join()).isEmpty();
			return true;
		}
		catch (CompletionException ex) {
			// The instance may still be reconnecting after the last fault
			assertThat(ex).hasCauseInstanceOf(QuorumUnavailableException.class);
			assertThat(((QuorumUnavailableException) ex.getCause()).getVotes())
				.noneMatch((vote) -> vote.vote() == NodeVote.Vote.QUARANTINED);
			return false;
		}
	}

	private void stop() throws InterruptedException {
		this.isStopped = true;
		for (Thread thread : this.threads) {
			thread.join();
		}
	}

	@Override
	public void close() {
		this.isStopped = true;
		this.held.forEach(Lease::release);
		this.managers.forEach(QuorumLockManager::close);
	}

}
