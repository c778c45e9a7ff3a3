package io.quorumlock.test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.LockScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests nested calls of {@code execute} whose keys overlap, on the real engine.
 */
class OverlappingActionsTests {

	private final TestLocks locks = TestLocks.create();

	@AfterEach
	void nothingStaysHeld() {
		try (this.locks) {
			assertThat(this.locks.held()).isEmpty();
		}
	}

	@Test
	void innerActionTakesAndReleasesOnlyTheMissingKeys() {
		run("7 8", (outer) -> {
			run("7 9", (inner) -> {
				assertThat(this.locks.held()).containsExactlyInAnyOrder(lock("7 8"), lock("9"));
				assertThat(this.locks.isHeld("accounts", "7", "9")).isTrue();
				assertThat(this.locks.isHeld("accounts", "7", "6")).isFalse();
				assertThat(inner.lock()).isEqualTo(lock("7 9"));
				assertThat(inner.fencingToken()).isGreaterThan(outer.fencingToken());
				run("7", (seven) -> assertThat(seven).isSameAs(outer));
				run("8 9", (both) -> assertThat(both.fencingToken()).isEqualTo(inner.fencingToken()));
			});
			assertThat(this.locks.held()).containsExactly(lock("7 8"));
		});
	}

	@Test
	void refusalNamesTheMissingKeys() {
		this.locks.holdElsewhere(lock("9"));
		run("7 8",
				(outer) -> assertThatExceptionOfType(LockNotAcquiredException.class)
					.isThrownBy(() -> run("7 9", Lease::ensureHeld))
					.withMessageContaining("accounts/9"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "7", "9", "7 9" })
	void lossOfAnyKeyIsReportedOnce(String lost) {
		AtomicInteger losses = new AtomicInteger();
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> run("7 8", (outer) -> run("7 9", (inner) -> {
				inner.onLost(losses::incrementAndGet);
				this.locks.lose(lock(lost));
				assertThat(inner.isHeld()).isFalse();
				assertThat(inner.remaining()).isZero();
				assertThat(inner.extend(null, null)).isFalse();
			})));
		this.locks.settle();
		assertThat(losses).hasValue(1);
	}

	@Test
	void actionThatHasEndedIsNotToldOfALoss() {
		AtomicInteger losses = new AtomicInteger();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> run("7 8", (outer) -> {
			run("7 9", (inner) -> inner.onLost(losses::incrementAndGet));
			this.locks.lose(lock("7"));
		}));
		this.locks.settle();
		assertThat(losses).hasValue(0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "7", "9", "6 7" })
	void checkpointDoesNotDependOnTheKeysThatWereHeld(String held) {
		run("7 9", (first) -> first.checkpoint("page").save("1", Duration.ofDays(1)));
		run(held, (outer) -> run("7 9", (inner) -> {
			assertThat(inner.checkpoint("page").read()).map(Checkpoint.Saved::text).contains("1");
			inner.checkpoint("page").save("2", Duration.ofDays(1));
		}));
		run("7 9", (next) -> assertThat(next.checkpoint("page").read()).map(Checkpoint.Saved::text).contains("2"));
	}

	@Test
	void keysOfAnotherNameOrScopeAreNotShared() {
		for (LockName other : List.of(LockName.of("orders", "7"), LockName.of("accounts"),
				lock("7").in(LockScope.GLOBAL))) {
			run(LeaseRequest.of(other),
					(outer) -> run("7 9", (inner) -> assertThat(this.locks.held()).contains(lock("7 9"))));
		}
	}

	@Test
	void permitDoesNotInlineRunnerForAnExclusiveKey() {
		run(LeaseRequest.of(lock("7 8")).withPermits(2), (outer) -> {
			run(LeaseRequest.of(lock("7 9")).withPermits(2), (inner) -> assertThat(inner.permits()).isEqualTo(2));
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> run("7 9", Lease::ensureHeld));
		});
	}

	private void run(String keys, Consumer<Lease> action) {
		run(LeaseRequest.of(lock(keys)), action);
	}

	private void run(LeaseRequest request, Consumer<Lease> action) {
		try {
			this.locks.lockManager().execute(request, (lease) -> {
				action.accept(lease);
				return null;
			});
		}
		catch (InterruptedException ex) {
			throw new AssertionError(ex);
		}
	}

	private static LockName lock(String keys) {
		return LockName.of("accounts", List.of(keys.split(" ")));
	}

}
