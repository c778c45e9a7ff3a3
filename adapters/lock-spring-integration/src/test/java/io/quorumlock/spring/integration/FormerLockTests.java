package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;

/**
 * Tests for a {@link QuorumLockRegistry} that also takes the locks of a former registry.
 */
// When each lock is released is what is tested
@SuppressWarnings("LockNotBeforeTry")
class FormerLockTests {

	private static final Duration TTL = Duration.ofMinutes(1);

	private final LockManager manager = mock();

	private final Lease lease = mock();

	private final Ticker ticker = mock();

	private final FormerRegistry formerRegistry = mock();

	private final DistributedLock former = mock();

	private final QuorumLockRegistry registry = new QuorumLockRegistry(this.manager, "shop", this.formerRegistry,
			this.ticker, (task) -> {
			});

	private final DistributedLock lock = this.registry.obtain("foo");

	@BeforeEach
	void free() throws InterruptedException {
		given(this.manager.tryAcquire(any())).willReturn(Optional.of(this.lease));
		given(this.manager.acquire(any())).willReturn(this.lease);
		given(this.lease.extend(any(), any())).willReturn(true);
		given(this.formerRegistry.obtain("foo")).willReturn(this.former);
		given(tryFormer()).willReturn(true);
	}

	@Test
	void leaseIsTakenFirstAndReleasedLast() throws InterruptedException {
		this.lock.lock();
		this.lock.unlock();
		InOrder order = inOrder(this.manager, this.former, this.lease);
		order.verify(this.manager).acquire(any());
		order.verify(this.former).tryLock(anyLong(), any());
		order.verify(this.former).unlock();
		order.verify(this.lease).close();
	}

	@Test
	void formerLockIsLeftAloneWithoutTheLease() throws InterruptedException {
		given(this.manager.tryAcquire(any())).willReturn(Optional.empty());
		assertThat(this.lock.tryLock()).isFalse();
		then(this.former).shouldHaveNoInteractions();
	}

	@Test
	void leaseIsReleasedIfAnOldInstanceHoldsTheLock() throws InterruptedException {
		given(tryFormer()).willReturn(false);
		assertThat(this.lock.tryLock()).isFalse();
		then(this.lease).should().close();
		assertThatIllegalStateException().isThrownBy(this.lock::unlock);
		then(this.former).should(never()).unlock();
	}

	@Test
	void leaseIsReleasedIfTheFormerRegistryFails() throws InterruptedException {
		given(tryFormer()).willThrow(new IllegalStateException("down"));
		assertThatIllegalStateException().isThrownBy(this.lock::lock).withMessage("down");
		then(this.lease).should().close();
	}

	@Test
	void leaseIsReleasedIfTheFormerLockHasExpired() {
		willThrow(new ConcurrentModificationException()).given(this.former).unlock();
		this.lock.lock();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(this.lock::unlock);
		then(this.lease).should().close();
	}

	@Test
	void unlimitedWaitLetsOthersHaveTheLeaseBetweenItsAttempts() throws InterruptedException {
		given(tryFormer()).willReturn(false, false, true);
		this.lock.lock();
		then(this.manager).should(times(3)).acquire(any());
		then(this.lease).should(times(2)).close();
	}

	@Test
	void leaseThatIsLostDuringTheWaitFreesTheFormerLock() {
		given(this.lease.extend(any(), any())).willReturn(false);
		assertThat(this.lock.tryLock()).isFalse();
		then(this.former).should().unlock();
	}

	@Test
	void locksShareTheWaitTimeAndTheirTimeToLiveBeginsWithTheSecond() throws InterruptedException {
		given(this.manager.acquire(LeaseRequest.of("shop", "foo").withWaitTime(Duration.ofSeconds(5))))
			.willAnswer((call) -> {
				given(this.ticker.nanos()).willReturn(TimeUnit.SECONDS.toNanos(2));
				return this.lease;
			});
		given(this.former.tryLock(Duration.ofSeconds(3), TTL)).willReturn(true);
		assertThat(this.lock.tryLock(Duration.ofSeconds(5), TTL)).isTrue();
		then(this.lease).should().extend(TTL, null);
	}

	@Test
	void nestedLockRenewsTheFormerLockUnderOneLease() throws InterruptedException {
		this.lock.lock();
		assertThat(this.lock.tryLock()).isTrue();
		this.lock.unlock();
		then(this.lease).should(never()).close();
		this.lock.unlock();
		then(this.former).should(times(2)).tryLock(anyLong(), any());
		then(this.former).should(times(2)).unlock();
		then(this.lease).should().close();
	}

	@Test
	void nestedLockFailsIfAnOldInstanceHasTakenOver() throws InterruptedException {
		given(tryFormer()).willReturn(true, false);
		this.lock.lock();
		assertThat(this.lock.tryLock()).isFalse();
		assertThatExceptionOfType(ConcurrentModificationException.class)
			.isThrownBy(() -> this.lock.tryLock(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS));
		this.lock.unlock();
		then(this.lease).should().close();
	}

	@Test
	void wrappedInterruptionIsAnInterruption() throws InterruptedException {
		RuntimeException wrapped = new IllegalStateException(new InterruptedException());
		given(tryFormer()).willThrow(wrapped, wrapped).willReturn(true);
		assertThatExceptionOfType(InterruptedException.class).isThrownBy(this.lock::lockInterruptibly);
		this.lock.lock();
		assertThat(Thread.interrupted()).isTrue();
		then(this.lease).should(times(2)).close();
	}

	@Test
	void formerRegistryGetsTheCallsOfTheRegistry() throws Exception {
		TaskScheduler scheduler = mock();
		this.lock.lock();
		this.registry.renewLock("foo");
		this.registry.renewLock("foo", TTL);
		this.registry.setRenewalTaskScheduler(scheduler);
		this.registry.expireUnusedOlderThan(7);
		this.registry.destroy();
		then(this.formerRegistry).should().renewLock("foo");
		then(this.formerRegistry).should().renewLock("foo", TTL);
		then(this.formerRegistry).should().setRenewalTaskScheduler(scheduler);
		then(this.formerRegistry).should().expireUnusedOlderThan(7);
		then(this.formerRegistry).should().destroy();
	}

	private boolean tryFormer() throws InterruptedException {
		return this.former.tryLock(anyLong(), any());
	}

	interface FormerRegistry
			extends ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock>, DisposableBean {

	}

}
