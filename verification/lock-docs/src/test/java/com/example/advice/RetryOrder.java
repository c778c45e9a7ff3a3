package com.example.advice;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.TestLocksAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Finds out whether a retry runs inside or outside the lock {@code payments}. */
final class RetryOrder {

	static final int ATTEMPTS = 3;

	private RetryOrder() {
	}

	static ApplicationContextRunner application() {
		return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class,
				TestLocksAutoConfiguration.class, LockAutoConfiguration.class));
	}

	static <T extends FailingWork> void assertRetriesInside(ApplicationContextRunner runner, Class<T> type,
			Consumer<T> method) {
		assertRequestsForTheLock(runner, type, method, 1);
	}

	static <T extends FailingWork> void assertRetriesOutside(ApplicationContextRunner runner, Class<T> type,
			Consumer<T> method) {
		assertRequestsForTheLock(runner, type, method, ATTEMPTS);
	}

	/** Lets the method fail under its lock, and then lets it find the lock taken. */
	private static <T extends FailingWork> void assertRequestsForTheLock(ApplicationContextRunner runner, Class<T> type,
			Consumer<T> method, int requests) {
		runner.run((context) -> {
			T payments = context.getBean(type);
			assertThatIllegalStateException().isThrownBy(() -> method.accept(payments));
			assertThat(payments.tokens()).hasSize(ATTEMPTS);
			assertThat(payments.tokens().stream().distinct()).hasSize(requests);

			TestLocks locks = context.getBean(TestLocks.class);
			locks.holdElsewhere("payments");
			List<Object> events = new CopyOnWriteArrayList<>();
			locks.lockManager().engine().monitor().listen(events::add);
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> method.accept(payments));
			assertThat(events).filteredOn(LeaseEvent.Requested.class::isInstance).hasSize(requests);
		});
	}

}
