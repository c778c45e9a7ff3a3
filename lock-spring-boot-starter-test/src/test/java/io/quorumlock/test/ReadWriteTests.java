package io.quorumlock.test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests for read-write locks with {@link TestLocks}, through the lock manager. */
class ReadWriteTests {

	private static final LeaseRequest TENANT = LeaseRequest.of("tenant", "7").withWaitTime(Duration.ofHours(1));

	private static final LeaseRequest READ = TENANT.withAccess(LockAccess.SHARED);

	private static final LeaseRequest WRITE = TENANT.withAccess(LockAccess.EXCLUSIVE);

	private final TestLocks locks = TestLocks.create();

	private final LockManager manager = this.locks.lockManager();

	@AfterEach
	void close() {
		this.locks.close();
	}

	@Test
	void writerCannotDowngradeButItsNestedReaderSharesItsLease() throws Exception {
		this.manager.execute(WRITE, (writer) -> {
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> this.manager.acquire(READ.withWaitTime(Duration.ofSeconds(5))))
				.withMessageContaining("It has requested a lock that it already holds");
			return assertThat(this.manager.execute(READ, Lease::fencingToken)).isEqualTo(writer.fencingToken());
		});
	}

	@Test
	void readerElsewhereKeepsOnlyWritersOut() throws Exception {
		Lease writer = this.manager.acquire(WRITE);
		this.locks.shareElsewhere("tenant/7");
		assertThat(writer.isHeld()).isFalse();
		assertThatExceptionOfType(LockNotAcquiredException.class)
			.isThrownBy(() -> this.manager.acquire(WRITE.withWaitTime(Duration.ofSeconds(5))));
		this.manager.tryAcquire(READ).orElseThrow().close();
		this.locks.letGo("tenant/7");
		assertThat(this.manager.tryAcquire(WRITE)).isPresent();
	}

	@Test
	void holderElsewhereEndsAllReadersAndKeepsBothSidesOut() throws Exception {
		this.manager.acquire(READ.withRetain(Duration.ofMinutes(1))).close();
		Lease first = this.manager.acquire(READ);
		Lease second = this.manager.acquire(READ);
		assertThat(this.locks.held()).containsExactly(LockName.of("tenant", "7"));
		this.locks.holdElsewhere("tenant/7", Duration.ofSeconds(10));
		assertThat(first.isHeld() || second.isHeld()).isFalse();
		assertThat(this.manager.tryAcquire(READ)).isEmpty();
		assertThat(this.manager.tryAcquire(WRITE)).isEmpty();
		assertThat(this.manager.acquire(READ).isHeld()).isTrue();
	}

	@Test
	void lockThatIsHeldElsewhereBeforeItsFirstUseKeepsReadersOut() throws Exception {
		this.locks.holdElsewhere("tenant/7");
		assertThat(this.manager.tryAcquire(READ)).isEmpty();
		this.locks.reset();
		assertThat(this.manager.tryAcquire(READ)).isPresent();
	}

	@Test
	void lossAndResetConcernTheWholeLock() throws Exception {
		Lease writer = this.manager.acquire(WRITE);
		assertThat(this.locks.held()).containsExactly(LockName.of("tenant", "7"));
		this.locks.lose("tenant/7");
		assertThat(writer.isHeld()).isFalse();
		this.manager.acquire(READ);
		this.locks.reset();
		assertThat(this.locks.held()).isEmpty();
		assertThat(this.manager.tryAcquire(WRITE)).isPresent();
	}

	@Test
	void readerOnAnotherThreadGoesOnAndAWriterWaitsInRealTime() throws Exception {
		Lease reader = this.manager.acquire(READ);
		FutureTask<LockAccess> second = start(READ);
		Await.until("the second reader", second::isDone);
		FutureTask<LockAccess> writer = start(WRITE);
		Await.until("the writer's wait",
				() -> this.locks.lockManager().engine().monitor().locks().get(0).waiting() == 1);
		reader.close();
		assertThat(writer.get()).isEqualTo(LockAccess.EXCLUSIVE);
	}

	@Test
	void upgradeIsRefusedAtOnceAndLeavesTheReaderAlone() throws Exception {
		try (Lease reader = this.manager.acquire(READ)) {
			assertThatIllegalStateException().isThrownBy(() -> this.manager.acquire(WRITE))
				.withMessageContaining("Lock 'tenant/7' cannot be upgraded");
			assertThat(reader.isHeld()).isTrue();
		}
		this.manager.execute(READ, (reader) -> assertThatIllegalStateException()
			.isThrownBy(() -> this.manager.execute(WRITE.withWaitTime(Duration.ZERO), (writer) -> "written")));
		assertThat(this.locks.held()).isEmpty();
	}

	@Test
	void nestedReadKeepsTheWriteLockAndNobodySlipsIn() throws Exception {
		CompletableFuture<Lease> next = this.manager.execute(WRITE, (writer) -> {
			CompletableFuture<Lease> waiting = this.manager.acquireAsync(WRITE).toCompletableFuture();
			Lease nested = this.manager.execute(READ, (reader) -> reader);
			assertThat(nested).isSameAs(writer);
			assertThat(this.manager.tryAcquire(READ)).as("a reader that is not nested").isEmpty();
			assertThat(writer.isHeld()).isTrue();
			assertThat(waiting).isNotDone();
			return waiting;
		});
		assertThat(next.get().isHeld()).isTrue();
	}

	private FutureTask<LockAccess> start(LeaseRequest request) {
		FutureTask<LockAccess> call = new FutureTask<>(() -> this.manager.execute(request, Lease::access));
		new Thread(call).start();
		return call;
	}

}
