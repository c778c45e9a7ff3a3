package io.quorumlock.spring.lock.advice;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LockInterruptedException;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.RecordedSpans;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.observation.DefaultLockObservationConvention;
import io.quorumlock.spring.observation.LockObservation;
import io.quorumlock.spring.observation.LockObservationContext;
import io.quorumlock.spring.observation.call.CallObservation;
import io.quorumlock.spring.observation.call.CallObservations;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the observation of calls with a lock.
 */
class LockObservationTests {

	private static final LockName JOB = LockName.of("job", "7");

	private final FakeLockManager locks = new FakeLockManager();

	private final RecordedSpans spans = new RecordedSpans();

	private final ManualTicker ticker = new ManualTicker();

	private final CallObservations observations = new CallObservations(this.spans.registry, null, this.ticker);

	private final Jobs target = new Jobs();

	private final Jobs jobs = LockedProxies.observed(this.locks, this.target, AmbientTransaction.NONE,
			this.observations);

	@Test
	void callIsOneSpanOfTheCaller() {
		this.target.body = () -> this.spans.within("body", () -> {
		});
		this.spans.within("caller", () -> this.jobs.run("7"));
		assertThat(this.spans.ended()).containsExactly("caller", "lock job", "body");
		assertThat(this.spans.parent("lock job")).isEqualTo("caller");
		assertThat(this.spans.parent("body")).isEqualTo("lock job");
	}

	@Test
	void keysArePartOfSpansButNotOfMeasurements() {
		this.jobs.run("7");
		observed().hasObservationWithNameEqualTo("lock.method")
			.that()
			.hasLowCardinalityKeyValue("lock.type", "lock")
			.hasLowCardinalityKeyValue("lock.name", "job")
			.hasLowCardinalityKeyValue("lock.scope", "application")
			.hasLowCardinalityKeyValue("lock.outcome", "acquired")
			.hasHighCardinalityKeyValue("lock.key", "7")
			.hasHighCardinalityKeyValue("lock.token", "1")
			.hasHighCardinalityKeyValue("lock.wait", "0")
			.hasKeyValuesCount(7);
		assertThat(events()).containsExactly("acquired");
	}

	@Test
	void waitIsMeasuredUntilTheLockIsAcquired() {
		FakeLockManager slow = new FakeLockManager() {

			@Override
			public Lease acquire(LeaseRequest request) throws InterruptedException {
				LockObservationTests.this.ticker.advance(Duration.ofMillis(250));
				return super.acquire(request);
			}

		};
		this.target.body = () -> this.ticker.advance(Duration.ofSeconds(1));
		LockedProxies.observed(slow, this.target, AmbientTransaction.NONE, this.observations).run("7");
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.wait", "250");
	}

	@Test
	void documentationIsComplete() {
		this.jobs.run("7");
		List<String> keys = new ArrayList<>();
		List.of(LockObservation.METHOD.getLowCardinalityKeyNames()).forEach((key) -> keys.add(key.asString()));
		List.of(LockObservation.METHOD.getHighCardinalityKeyNames()).forEach((key) -> keys.add(key.asString()));
		observed().forAllObservationsWithNameEqualTo(LockObservation.METHOD.getName(),
				(observation) -> observation.hasOnlyKeys(keys.toArray(String[]::new)));
		assertThat(LockObservation.METHOD.getLowCardinalityKeyNames()).allMatch(KeyName::isRequired);
	}

	@Test
	void lastsUntilTheStageIsComplete() {
		this.target.body = () -> this.spans.within("body", () -> {
		});
		CompletableFuture<String> result = this.jobs.stage();
		assertThat(this.spans.registry.getCurrentObservation()).isNull();
		assertThat(this.spans.ended()).containsExactly("body");
		this.target.stage.complete("done");
		assertThat(result).isCompletedWithValue("done");
		assertThat(this.spans.parent("body")).isEqualTo("lock job");
		assertThat(this.spans.ended()).containsExactly("lock job", "body");
	}

	@Test
	void failureOfTheStageIsThatOfTheObservation() {
		CompletableFuture<String> result = this.jobs.stage();
		IllegalStateException failure = new IllegalStateException("body");
		this.target.stage.completeExceptionally(failure);
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(result::get).withCause(failure);
		assertThat(this.spans.span("lock job").getError()).isSameAs(failure);
	}

	@Test
	void failureOfTheMethodIsThatOfTheObservation() {
		IllegalStateException failure = new IllegalStateException("body");
		this.target.body = () -> {
			throw failure;
		};
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.run("7")).isSameAs(failure);
		assertThat(this.spans.span("lock job").getError()).isSameAs(failure);
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "acquired");
	}

	@Test
	void contentionIsNoError() {
		this.locks.heldElsewhere(JOB);
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.jobs.run("7"));
		assertThat(this.spans.ended()).containsExactly("lock job");
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "contended")
			.doesNotContainKey("lock.token");
		assertThat(this.spans.span("lock job").getError()).isNull();
	}

	@Test
	void missingQuorumIsAnError() {
		this.locks.loseQuorum();
		assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> this.jobs.run("7"));
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "unavailable");
		assertThat(this.spans.span("lock job").getError()).isInstanceOf(QuorumUnavailableException.class);
		assertThat(this.spans.ended()).containsExactly("lock job");
	}

	@Test
	void interruptedWaitIsAbandoned() {
		this.locks.interruptNextWait();
		assertThatExceptionOfType(LockInterruptedException.class).isThrownBy(() -> this.jobs.run("7"));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "abandoned");
		assertThat(this.spans.span("lock job").getError()).isNull();
	}

	@Test
	void lossIsAnEventAndTheOutcome() {
		this.target.body = () -> {
			this.locks.lastLease().lose();
			this.spans.within("after", () -> {
			});
		};
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> this.jobs.run("7"));
		assertThat(events()).containsExactly("acquired", "lost");
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "lost");
		assertThat(this.spans.span("lock job").getError()).isInstanceOf(LeaseLostException.class);
		assertThat(this.spans.parent("after")).isEqualTo("lock job");
	}

	@Test
	void lossAfterTheEndIsNotRecorded() {
		this.jobs.run("7");
		try (Warnings warnings = new Warnings(CallObservations.class)) {
			this.locks.lastLease().lose();
			assertThat(warnings.messages()).isEmpty();
		}
		assertThat(events()).containsExactly("acquired");
	}

	@Test
	void endsWithTheCallAlsoWithinATransaction() {
		CompletableFuture<Void> transaction = new CompletableFuture<>();
		Jobs transactional = LockedProxies.observed(this.locks, this.target, new KeptUntil(transaction),
				this.observations);
		transactional.run("7");
		assertThat(this.spans.ended()).containsExactly("lock job");
		assertThat(this.locks.isHeld(JOB)).isTrue();
		transaction.complete(null);
		assertThat(this.locks.isHeld(JOB)).isFalse();
	}

	@Test
	void transactionThatCannotKeepTheLeaseFailsTheCall() {
		Jobs transactional = LockedProxies.observed(this.locks, this.target, new KeptUntil(null), this.observations);
		assertThatIllegalStateException().isThrownBy(() -> transactional.run("7")).withMessage("keep");
		assertThat(this.locks.lastLease().releases()).isOne();
		assertThat(this.spans.span("lock job").getError()).hasMessage("keep");
	}

	@Test
	void callThatSharesALeaseHasNoSpan() {
		this.target.body = () -> {
			this.target.body = () -> {
			};
			this.jobs.run("7");
			assertThat(this.jobs.stageOf("7")).isNotDone();
		};
		this.jobs.run("7");
		assertThat(this.spans.started()).isOne();
		assertThat(this.spans.ended()).containsExactly("lock job");
		assertThat(this.locks.isHeld(JOB)).isTrue();
		this.target.stage.complete("done");
		assertThat(this.locks.isHeld(JOB)).isFalse();
	}

	@Test
	void failureToReleaseEndsIt() {
		IllegalStateException failure = new IllegalStateException("release");
		this.locks.failReleases(failure);
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.run("7")).isSameAs(failure);
		assertThat(this.spans.ended()).containsExactly("lock job");
	}

	@Test
	void observeModeRecordsTheRefusal() {
		Jobs observed = LockedProxies.observeMode(this.locks, this.target, new WouldHaveBlockedReporter((block) -> {
		}, Ticker.system()), AmbientTransaction.NONE, this.observations);
		this.locks.heldElsewhere(JOB);
		observed.run("7");
		assertThat(this.spans.span("lock job").getTags()).containsEntry("lock.outcome", "contended");
	}

	@Test
	void conventionIsReplaced() {
		CallObservations named = new CallObservations(this.spans.registry, new DefaultLockObservationConvention() {

			@Override
			public String getName() {
				return "my.lock";
			}

			@Override
			public String getContextualName(LockObservationContext context) {
				return "under " + context.getLock();
			}

		}, this.ticker);
		LockedProxies.observed(this.locks, this.target, AmbientTransaction.NONE, named).run("7");
		assertThat(this.spans.ended()).containsExactly("under job/7");
		observed().hasObservationWithNameEqualTo("my.lock");
	}

	@Test
	void observationThatIsSwitchedOffLeavesTheOneOfTheCallerInPlace() {
		this.spans.registry.observationConfig().observationPredicate((name, context) -> !name.startsWith("lock."));
		this.target.body = () -> this.spans.within("body", () -> {
		});
		this.spans.within("caller", () -> this.jobs.run("7"));
		assertThat(this.spans.ended()).containsExactly("caller", "body");
		assertThat(this.spans.parent("body")).isEqualTo("caller");
		assertThat(this.locks.isHeld(JOB)).isFalse();
	}

	@Test
	void withoutHandlersNothingIsObserved() {
		CallObservations unseen = new CallObservations(ObservationRegistry.create(), null, this.ticker);
		assertThat(unseen.start(() -> new LockObservationContext(JOB), null)).isSameAs(CallObservation.NONE);
	}

	@Test
	void failingHandlerDoesNotAffectTheCallAndIsLoggedOnce() {
		ObservationRegistry broken = ObservationRegistry.create();
		broken.observationConfig().observationHandler(new BrokenHandler());
		Jobs careless = LockedProxies.observed(this.locks, this.target, AmbientTransaction.NONE,
				new CallObservations(broken, null, this.ticker));
		try (Warnings warnings = new Warnings(CallObservations.class)) {
			careless.run("7");
			careless.run("7");
			assertThat(warnings.messages()).singleElement().asString().contains("the method itself is not affected");
		}
		assertThat(this.locks.leases).hasSize(2).allMatch((lease) -> lease.releases() == 1);
	}

	private List<String> events() {
		return this.spans.span("lock job").getEvents().stream().map(Map.Entry::getValue).toList();
	}

	private TestObservationRegistryAssert observed() {
		return TestObservationRegistryAssert.assertThat(this.spans.registry);
	}

	static class Jobs {

		Runnable body = () -> {
		};

		CompletableFuture<String> stage = new CompletableFuture<>();

		@DistributedLock(name = "job", key = "#id")
		public void run(String id) {
			this.body.run();
		}

		@DistributedLock("job")
		public CompletableFuture<String> stage() {
			this.body.run();
			return this.stage;
		}

		@DistributedLock(name = "job", key = "#id")
		public CompletableFuture<String> stageOf(String id) {
			return this.stage;
		}

	}

	/**
	 * A transaction that the test completes, or that fails to keep a lease.
	 */
	private record KeptUntil(@Nullable CompletionStage<Void> completion) implements AmbientTransaction {

		@Override
		public void check(LockName lock) {
		}

		@Override
		public List<SharedLease> kept() {
			return List.of();
		}

		@Override
		public void enter(SharedLease kept) {
		}

		@Override
		public CompletionStage<Void> keep(SharedLease holds) {
			if (this.completion == null) {
				throw new IllegalStateException("keep");
			}
			return this.completion;
		}

	}

	private static final class BrokenHandler implements ObservationHandler<Observation.Context> {

		@Override
		public void onScopeOpened(Observation.Context context) {
			throw new IllegalStateException("scope");
		}

		@Override
		public void onStop(Observation.Context context) {
			throw new IllegalStateException("stop");
		}

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

	}

}
