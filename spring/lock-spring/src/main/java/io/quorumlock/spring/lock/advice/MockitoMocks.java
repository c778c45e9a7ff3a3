package io.quorumlock.spring.lock.advice;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LockManager;
import io.quorumlock.internal.LeaseScope;
import org.jspecify.annotations.Nullable;

/**
 * Lets a method run if a test has replaced the lock manager with a Mockito mock and has
 * not stubbed it. Such a mock returns {@code null} instead of a lease.
 * <p>
 * The name of the class is the only sign of a mock that needs no dependency on Mockito.
 * The {@code null} alone is not enough, because a faulty lock manager of the application
 * must not let a method run without its lock.
 */
final class MockitoMocks {

	private static final ClassValue<Boolean> MOCKS = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return type.getName().contains("$MockitoMock$");
		}

	};

	private MockitoMocks() {
	}

	static boolean isMock(LockManager locks) {
		return MOCKS.get(locks.getClass());
	}

	/** Turns a mock's answer into a stage that has a lease. */
	static CompletionStage<Lease> orUnlocked(@Nullable CompletionStage<Lease> answer) {
		return (answer != null) ? answer.thenApply((lease) -> Objects.requireNonNullElse(lease, LeaseScope.unlocked()))
				: CompletableFuture.completedFuture(LeaseScope.unlocked());
	}

}
