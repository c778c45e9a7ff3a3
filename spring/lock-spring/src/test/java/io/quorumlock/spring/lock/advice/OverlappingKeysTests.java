package io.quorumlock.spring.lock.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests locked methods of each return type whose caller holds some of their keys.
 */
class OverlappingKeysTests {

	private static final LockName NINE = LockName.of("accounts", "9");

	private final FakeLockManager locks = new FakeLockManager();

	private final Bank bank = LockedProxies.of(this.locks, new Bank());

	@AfterEach
	void eachLeaseIsReleasedOnce() {
		assertThat(this.locks.leases).extracting(FakeLease::releases).containsOnly(1);
	}

	@Test
	void keysOfTwoLeasesNeedNoThirdLease() {
		this.bank.plain(7, 8, () -> this.bank.plain(7, 9, () -> this.bank.plain(8, 9, () -> {
			assertThat(held()).containsExactly("[7, 8]", "[9]");
			assertThat(Lease.current().fencingToken()).isEqualTo(this.locks.lastLease().fencingToken());
			assertThat(LeaseScope.all()).as("what fences see").hasSameElementsAs(this.locks.leases);
		})));
	}

	@Test
	void futureKeepsTheKeysOfACallerThatHasEnded() {
		CompletableFuture<Void> work = new CompletableFuture<>();
		this.bank.plain(7, 8, () -> assertThat(this.bank.future(7, 9, work)).isNotDone());
		assertThat(held()).containsExactly("[7, 8]", "[9]");
		work.complete(null);
	}

	@Test
	void lossOfAJoinedKeyCancelsTheWork() {
		CompletableFuture<Void> work = new CompletableFuture<>();
		this.bank.plain(7, 8, () -> assertThat(this.bank.future(7, 9, work)).isNotDone());
		this.locks.leases.get(0).lose();
		assertThat(work).isCancelled();
	}

	@Test
	void methodDoesNotRunIfAJoinedKeyIsLost() {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> this.bank.plain(7, 8, () -> {
			this.locks.lastLease().lose();
			this.bank.plain(7, 9, OverlappingKeysTests::mustNotRun);
		}));
	}

	@Test
	void publisherTakesOnlyTheMissingKeys() {
		Lease inner = this.bank.mono(7, 8, this.bank.mono(7, 9, ReactiveLease.current())).block();
		assertThat(inner.lock().keys()).containsExactly("7", "9");
		assertThat(this.locks.lastLease().lock()).isEqualTo(NINE);
	}

	@Test
	void refusedCallsLeaveTheJoinedKeys() {
		this.locks.heldElsewhere(NINE);
		this.bank.plain(7, 8, () -> {
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> this.bank.plain(7, 9, OverlappingKeysTests::mustNotRun));
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(this.bank.mono(7, 9, Mono.empty())::block);
			assertThat(this.bank.future(7, 9, new CompletableFuture<>())).isCompletedExceptionally();
		});
	}

	@Test
	void waitingPublisherKeepsTheJoinedKeysUntilItIsCancelled() {
		this.locks.heldElsewhere(NINE);
		this.locks.waitForEver();
		List<Disposable> waiting = new ArrayList<>();
		this.bank.plain(7, 8, () -> waiting.add(this.bank.mono(7, 9, Mono.empty()).subscribe()));
		assertThat(held()).containsExactly("[7, 8]");
		waiting.get(0).dispose();
	}

	@Test
	void cancelledPublisherDoesNotReleaseTheKeysOfItsCaller() {
		this.bank.plain(7, 8, () -> {
			this.bank.mono(7, 9, Mono.never()).subscribe().dispose();
			assertThat(held()).containsExactly("[7, 8]");
		});
	}

	@Test
	void observeModeReportsOnlyKeysThatOthersHold() {
		List<LockWouldHaveBlocked> blocks = new ArrayList<>();
		Bank observed = LockedProxies.observeMode(this.locks, new Bank(),
				new WouldHaveBlockedReporter(blocks::add, Ticker.system()));
		this.locks.heldElsewhere(NINE);
		observed.plain(7, 8, () -> {
			observed.plain(6, 7, () -> assertThat(held()).containsExactly("[7, 8]", "[6]"));
			assertThat(blocks).isEmpty();
			observed.plain(7, 9, () -> assertThat(Lease.current().isHeld()).isFalse());
			assertThat(blocks).hasSize(1);
			observed.plain(6, 7, () -> this.locks.lastLease().lose());
		});
	}

	private List<String> held() {
		return this.locks.leases.stream().filter(Lease::isHeld).map((lease) -> lease.lock().keys().toString()).toList();
	}

	private static void mustNotRun() {
		throw new AssertionError("The method has run");
	}

	static class Bank {

		@DistributedLock(name = "accounts", key = "{#from, #to}")
		public void plain(int from, int to, Runnable work) {
			work.run();
		}

		@DistributedLock(name = "accounts", key = "{#from, #to}", onLeaseLost = OnLeaseLost.CANCEL)
		public CompletableFuture<Void> future(int from, int to, CompletableFuture<Void> work) {
			return work;
		}

		@DistributedLock(name = "accounts", key = "{#from, #to}")
		public <T> Mono<T> mono(int from, int to, Mono<T> work) {
			return work;
		}

	}

}
