package io.quorumlock.spring.autoconfigure;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.LockPolicyException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LockInterruptedException;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.observation.LockObservationContext;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests the blocks of the template on a real database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LockTemplateTests {

	private final List<LockObservationContext> observed = new ArrayList<>();

	private final List<Lease> leases = new ArrayList<>();

	private LockingApplication application;

	private LockTemplate locks;

	private LeaseRequest request;

	private Warnings warnings;

	private int before;

	@BeforeAll
	void start() {
		ObservationRegistry registry = ObservationRegistry.create();
		registry.observationConfig().observationHandler((context) -> {
			if (context instanceof LockObservationContext ofLock) {
				this.observed.add(ofLock);
			}
			return true;
		});
		this.application = new LockingApplication((context) -> {
			context.register(Annotated.class);
			context.registerBean(ObservationRegistry.class, () -> registry);
		}, "lock.locks.impatient.wait-time=0", "lock.policy.names=account,impatient");
		this.locks = this.application.template();
	}

	@BeforeEach
	void useAnotherKey() {
		this.request = LeaseRequest.of("account", UUID.randomUUID().toString());
		this.before = this.application.database.count();
		this.observed.clear();
		this.leases.clear();
		this.warnings = new Warnings("io.quorumlock.unprotected");
	}

	@AfterEach
	void nobodyWasWarned() {
		this.warnings.close();
		assertThat(this.warnings.messages()).isEmpty();
	}

	@AfterAll
	void stop() {
		this.application.close();
	}

	@Test
	void blockRunsUnderItsLeaseWhichIsThenReleased() {
		assertThat(this.locks.execute(this.request, (lease) -> {
			assertThat(lease).isSameAs(Lease.current()).matches(Lease::isHeld);
			noteLease();
			return "done";
		}).length()).isEqualTo(4);
		this.locks.run(this.request, this::noteLease);
		assertThat(this.locks.tryRun(this.request.withWaitTime(Duration.ofMinutes(1)), this::noteLease)).isTrue();
		assertThat(this.leases).hasSize(3).doesNotHaveDuplicates().noneMatch(Lease::isHeld);
		assertThat(this.observed).hasSize(3).allMatch((context) -> context.getToken() != null);
	}

	@Test
	void takenLockThrowsOrSkips() {
		try (Lease other = this.application.holdElsewhere(this.request)) {
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> this.locks.run(this.request.withWaitTime(Duration.ZERO), this::noteLease));
			// Without a wait time of their own, these two would outlast the test
			assertThat(this.locks.tryRun(this.request, this::noteLease)).isFalse();
			assertThat(this.locks.tryExecute(this.request, (lease) -> this.leases.add(lease))).isEmpty();
			assertThat(other.isHeld()).isTrue();
		}
		assertThat(this.leases).isEmpty();
	}

	@Test
	void skippingCallWaitsForTheWaitTimeOfItsRequest() {
		Lease other = this.application.holdElsewhere(this.request);
		CompletableFuture<Optional<String>> result = new CompletableFuture<>();
		Thread caller = new Thread(() -> result
			.complete(this.locks.tryExecute(this.request.withWaitTime(Duration.ofHours(1)), (lease) -> "done")));
		caller.start();
		Await.until("the caller waits", () -> caller.getState() != Thread.State.RUNNABLE);
		other.close();
		assertThat(result.join()).contains("done");
	}

	@Test
	void refusalWithinTheBlockIsNotTakenForASkip() {
		LeaseRequest inner = LeaseRequest.of("impatient", "inner");
		try (Lease other = this.application.holdElsewhere(inner)) {
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> this.locks.tryRun(this.request, () -> this.locks.run(inner, this::nothing)))
				.matches((refusal) -> refusal.getLock().equals(other.lock()));
		}
	}

	@Test
	void propertiesOverrideTheRequestAndThePolicyApplies() {
		LeaseRequest patient = LeaseRequest.of("impatient").withWaitTime(Duration.ofHours(1));
		try (Lease other = this.application.holdElsewhere(patient)) {
			assertThat(this.locks.tryRun(patient, this::nothing)).isNotEqualTo(other.isHeld());
		}
		assertThatExceptionOfType(LockPolicyException.class)
			.isThrownBy(() -> this.locks.tryRun(LeaseRequest.of("unknown"), this::nothing));
	}

	@Test
	void checkedExceptionReachesTheCallerAsItIs() {
		IOException failure = new IOException();
		assertThatIOException().isThrownBy(() -> this.locks.execute(this.request, (lease) -> {
			noteLease();
			throw failure;
		})).isSameAs(failure);
		assertThat(this.leases).singleElement().matches((lease) -> !lease.isHeld());
	}

	@Test
	void interruptIsUnchecked() {
		try (Lease other = this.application.holdElsewhere(this.request)) {
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(LockInterruptedException.class)
				.isThrownBy(() -> this.locks.run(this.request, this::nothing))
				.matches((ex) -> ex.getLock().equals(other.lock()));
			assertThat(Thread.interrupted()).isTrue();
		}
	}

	@Test
	void blocksAndAnnotatedMethodsShareOneLease() {
		this.locks.run(this.request, () -> annotated(() -> this.locks.run(this.request, this::noteLease)));
		annotated(() -> {
			noteLease();
			this.locks.run(this.request, this::noteLease);
		});
		assertThat(this.leases.get(2)).isSameAs(this.leases.get(1));
		assertThat(this.observed).hasSize(2);
	}

	@Test
	void callersTransactionKeepsTheLock() {
		this.application.inTransaction(() -> {
			this.locks.run(this.request, this::noteLease);
			this.locks.run(this.request, this::noteLease);
			assertThat(this.leases.get(1)).isSameAs(this.leases.get(0)).matches(Lease::isHeld);
		});
		assertThat(this.leases).noneMatch(Lease::isHeld);
	}

	@ParameterizedTest
	@ValueSource(strings = { "run", "runUnder", "execute" })
	void formerHolderIsRolledBackAndSaysSo(String way) {
		this.locks.run(this.request, this.application::add);
		this.application.overtake();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> locked(way, this.application::add))
			.withMessageContaining("a later holder")
			.matches(LeaseLostException::isTransactionRolledBack);
		assertThat(added()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "run", "runUnder", "execute" })
	void lossAfterACommitIsNoRollback(String way) {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> locked(way, () -> {
			this.application.add();
			this.application.inTransaction(() -> EngineAccess.revoke(Lease.current()));
		})).matches((lost) -> !lost.isRolledBack() && !lost.isTransactionRolledBack());
		assertThat(added()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "run", "execute" })
	void rollbackOfAQueryIsNoRollbackOfTheBlock(String way) {
		TransactionTemplate reading = this.application.transactions();
		reading.setReadOnly(true);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> locked(way, () -> {
			this.application.jdbc().update("update counter set n = n + 1");
			reading.executeWithoutResult((status) -> EngineAccess.revoke(Lease.current()));
		})).matches((lost) -> !lost.isRolledBack() && !lost.isTransactionRolledBack());
		assertThat(added()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "run", "execute" })
	void responseNamesTheRollbackButInvitesNoRetry(String way) {
		LeaseLostException lost = assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> locked(way, () -> {
				this.application.jdbc().update("update counter set n = n + 1");
				this.application.inTransaction(() -> EngineAccess.revoke(Lease.current()));
			}))
			.actual();
		ResponseEntity<ProblemDetail> response = new LockResponses().to(lost);
		assertThat(added()).isOne();
		assertThat(lost.isRolledBack()).isFalse();
		assertThat(response.getHeaders().getFirst("Retry-After")).isNull();
		assertThat(response.getBody().getDetail()).contains("was rolled back").doesNotContain("may have taken effect");
	}

	@Test
	void transactionInTheCallbackOfACommitIsFenced() {
		this.locks.run(this.request, this.application::add);
		this.application.overtake();
		TransactionTemplate own = this.application.transactions();
		own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		TransactionSynchronization listener = new TransactionSynchronization() {

			@Override
			public void afterCommit() {
				own.executeWithoutResult((status) -> locked("run", LockTemplateTests.this.application::add));
			}

		};
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> this.application
			.inTransaction(() -> TransactionSynchronizationManager.registerSynchronization(listener)));
		assertThat(added()).isOne();
	}

	@Test
	void callbackIsFencedAlthoughTheCommittedTransactionHadTheSameLease() {
		TransactionTemplate own = this.application.transactions();
		own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		List<Throwable> failures = new ArrayList<>();
		this.application.inTransaction(() -> {
			LockingApplication.afterCompletion(() -> {
				CompletableFuture.runAsync(this.application::overtake).join();
				failures.add(catchThrowable(
						() -> own.executeWithoutResult((status) -> locked("run", this.application::add))));
			});
			locked("run", this::nothing);
		});
		assertThat(failures).singleElement().isInstanceOf(LeaseLostException.class);
		assertThat(added()).isZero();
	}

	@Test
	void snapshotIsReportedOnlyIfItMayBeOlderThanTheLease() {
		TransactionTemplate snapshot = this.application.transactions();
		snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
		try (Warnings reads = new Warnings("io.quorumlock.spring.reads")) {
			try (Lease lease = this.application.acquire(this.request)) {
				snapshot.executeWithoutResult((status) -> this.locks.runUnder(lease, this::nothing));
			}
			assertThat(reads.messages()).isEmpty();
			snapshot.executeWithoutResult((status) -> this.locks.run(this.request, this::nothing));
			snapshot.executeWithoutResult((status) -> {
				try (Lease lease = this.application.acquire(this.request)) {
					this.locks.runUnder(lease, this::nothing);
				}
			});
			assertThat(reads.messages()).hasSize(2).allMatch((line) -> line.startsWith("The locked block at"));
		}
	}

	@Test
	void callersTransactionIsFenced() {
		this.locks.run(this.request, this.application::add);
		this.application.overtake();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(
				() -> this.application.inTransaction(() -> this.locks.run(this.request, this.application::add)));
		assertThat(added()).isOne();
	}

	@Test
	void blockUnderALeaseRunsOnAnyThreadAndReleasesNothing() {
		try (Lease lease = this.application.acquire(this.request)) {
			CompletableFuture.runAsync(() -> this.locks.runUnder(lease, () -> annotated(this::noteLease))).join();
			assertThat(this.leases).containsExactly(lease).allMatch(Lease::isHeld);
			assertThat(this.locks.<Lease, RuntimeException>executeUnder(lease, (same) -> same)).isSameAs(lease);
		}
		assertThat(this.observed).isEmpty();
	}

	@Test
	void blockDoesNotRunUnderAnEndedLeaseEvenIfTheThreadHasANewOne() {
		Lease ended = this.application.holdElsewhere(this.request);
		ended.close();
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> this.locks.run(this.request, () -> this.locks.runUnder(ended, this::noteLease)));
		assertThat(this.leases).isEmpty();
	}

	@Test
	void leaseWithSeveralPartsIsFencedWithTheTokenOfEach() {
		LeaseRequest both = LeaseRequest.of(LockName.of("account", List.of("first", "second")));
		this.locks.run(LeaseRequest.of("account", "first"), () -> {
			noteLease();
			this.locks.execute(both,
					(combined) -> CompletableFuture.runAsync(
							() -> this.application.inTransaction(() -> this.locks.runUnder(combined, this::nothing)))
						.join());
		});
		assertThat(this.application.jdbc()
			.queryForObject("select token from lock_fence where name like '%first'", Long.class))
			.isEqualTo(this.leases.get(0).fencingToken().value());
	}

	@Test
	void asynchronousLeaseThatIsReleasedBeforeTheCallersCommitRefusesThatCommit() {
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> this.application.inTransaction(() -> locked("runUnder", this.application::add)))
			.withMessageContaining("begin the transaction inside the block");
		assertThat(added()).isZero();
		TransactionTemplate reading = this.application.transactions();
		reading.setReadOnly(true);
		reading.executeWithoutResult((status) -> locked("runUnder", this::noteLease));
		assertThat(this.leases).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void releaseWithinTheCallersTransactionTakesEffectAtItsEnd(int permits) {
		this.application.inTransaction(() -> {
			try (Lease lease = this.application.acquire(this.request.withPermits(permits))) {
				this.leases.add(lease);
				this.locks.runUnder(lease, this.application::add);
				lease.release().toCompletableFuture().join();
			}
			assertThat(this.leases).allMatch(Lease::isHeld);
		});
		assertThat(this.leases).noneMatch(Lease::isHeld);
		assertThat(added()).isOne();
	}

	@Test
	void leaseThatOutlastsTheCallersTransactionLetsItCommit() {
		try (Lease lease = this.application.acquire(this.request)) {
			this.application.inTransaction(() -> this.locks.runUnder(lease, this.application::add));
			assertThat(lease.isHeld()).isTrue();
		}
		assertThat(added()).isOne();
	}

	@Test
	void missingArgumentIsRefusedBeforeTheLockIsTaken() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.locks.run(this.request, null))
			.withMessage("'block' must not be null");
		assertThatIllegalArgumentException().isThrownBy(() -> this.locks.runUnder(null, this::nothing))
			.withMessage("'lease' must not be null");
		assertThat(this.observed).isEmpty();
	}

	private void locked(String way, Runnable block) {
		try {
			switch (way) {
				case "run" -> this.locks.run(this.request, block);
				case "execute" -> this.application.manager().execute(this.request, (lease) -> {
					block.run();
					return lease;
				});
				default -> {
					try (Lease lease = this.application.holdElsewhere(this.request)) {
						this.locks.runUnder(lease, block);
					}
				}
			}
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void annotated(Runnable work) {
		this.application.context.getBean(Annotated.class).run(this.request.lock().keys().get(0), work);
	}

	private void nothing() {
	}

	private void noteLease() {
		this.leases.add(Lease.current());
	}

	private int added() {
		return this.application.database.count() - this.before;
	}

	static class Annotated {

		@DistributedLock(name = "account", key = "#p0")
		public void run(String key, Runnable work) {
			work.run();
		}

	}

}
