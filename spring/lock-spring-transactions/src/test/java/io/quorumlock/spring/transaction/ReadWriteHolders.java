package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.method.call.ForwardingLease;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Two instances that grant real leases of read-write locks. Each lease is released before
 * the test gets it, but claims to be held, like that of a paused holder. Only a fence can
 * therefore stop its transactions.
 */
final class ReadWriteHolders implements AutoCloseable {

	static final LockName TENANT = LockName.of("tenant", "7");

	private final H2Locks store = new H2Locks();

	private final List<QuorumLockManager> instances = Stream.of("one", "two")
		.map((name) -> this.store.connect(name, TestTimeouts.LIMIT))
		.toList();

	List<String> names(LockName lock) {
		return manager(0).engine().settings().fullNames(lock);
	}

	Lease reader() {
		return reader(TENANT);
	}

	Lease reader(LockName lock) {
		return paused(acquire(0, lock, LockAccess.SHARED).join());
	}

	Lease writer() {
		return writer(TENANT);
	}

	Lease writer(LockName lock) {
		return paused(acquire(1, lock, LockAccess.EXCLUSIVE).join());
	}

	/** Returns readers that have held the lock together, in turn of the two instances. */
	List<Lease> readers(int count) {
		List<Lease> held = IntStream.range(0, count)
			.mapToObj((i) -> acquire(i % 2, TENANT, LockAccess.SHARED).join())
			.toList();
		return held.stream().map(ReadWriteHolders::paused).toList();
	}

	/**
	 * Returns two writers, of which the first has handed its reader slots on to the
	 * second.
	 */
	List<Lease> writersOnTheSameReaderSlots() {
		for (;;) {
			List<CompletableFuture<Lease>> line = Stream
				.generate(() -> acquire(1, TENANT, LockAccess.EXCLUSIVE).thenApplyAsync(ReadWriteHolders::paused,
						ReadWriteHolders::inNewThread))
				.limit(4)
				.toList();
			List<Lease> writers = line.stream().map(CompletableFuture::join).toList();
			for (int i = 1; i < writers.size(); i++) {
				if (FenceTokenSelector.readerSlots(writers.get(i - 1))
					.equals(FenceTokenSelector.readerSlots(writers.get(i)))) {
					return writers.subList(i - 1, i + 1);
				}
			}
		}
	}

	private CompletableFuture<Lease> acquire(int instance, LockName lock, LockAccess access) {
		return manager(instance)
			.acquireAsync(LeaseRequest.of(lock).withAccess(access).withWaitTime(Duration.ofMinutes(5)))
			.toCompletableFuture();
	}

	private QuorumLockManager manager(int instance) {
		return this.instances.get(instance);
	}

	private static Lease paused(Lease lease) {
		lease.release().toCompletableFuture().join();
		return new ForwardingLease(lease) {

			@Override
			public void ensureHeld() {
			}

		};
	}

	static void under(Lease lease, Runnable work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(lease, lease));
		try (scope) {
			work.run();
		}
	}

	static CompletableFuture<Void> inOtherThread(Runnable work) {
		return CompletableFuture.runAsync(work, ReadWriteHolders::inNewThread);
	}

	private static void inNewThread(Runnable task) {
		new Thread(task).start();
	}

	static void meet(CyclicBarrier barrier) {
		try {
			barrier.await();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Waits for all tasks, but not for those that a failed task has left waiting. */
	static void joinAll(List<CompletableFuture<Void>> tasks) {
		Await.until("all tasks have ended, or one has failed", () -> tasks.stream().allMatch(CompletableFuture::isDone)
				|| tasks.stream().anyMatch(CompletableFuture::isCompletedExceptionally));
		tasks.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
	}

	static void assertRefused(Runnable transaction) {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(transaction::run)
			.withMessageContaining("later holder")
			.satisfies(ReadWriteHolders::assertNoInnerName);
	}

	static void assertNoInnerName(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			assertThat(String.valueOf(cause.getMessage())).doesNotContain("@seat");
		}
	}

	@Override
	public void close() {
		this.instances.forEach(QuorumLockManager::close);
	}

}
