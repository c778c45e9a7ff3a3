package com.example.advice;

import io.quorumlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.Ordered;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests the order of the lock and the {@code @Retryable} of Spring Framework 7, as the
 * reference states it.
 */
class FrameworkRetryOrderTests {

	private final ApplicationContextRunner runner = RetryOrder.application().withBean(Payments.class);

	@Test
	void frameworkRetryRunsOutsideTheLock() {
		RetryOrder.assertRetriesOutside(this.runner.withUserConfiguration(FrameworkRetry.class), Payments.class,
				Payments::withFrameworkRetry);
	}

	@Test
	void frameworkRetryRunsOutsideWhateverTheOrderOfTheLock() {
		RetryOrder.assertRetriesOutside(
				this.runner.withUserConfiguration(FrameworkRetry.class)
					.withPropertyValues("lock.advisor-order=" + Ordered.HIGHEST_PRECEDENCE),
				Payments.class, Payments::withFrameworkRetry);
	}

	@Test
	void frameworkRetryRunsInsideInASecondBean() {
		this.runner.withUserConfiguration(FrameworkRetry.class).withBean(Gateway.class).run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThatIllegalStateException().isThrownBy(() -> payments.through(context.getBean(Gateway.class)));
			assertThat(payments.tokens()).hasSize(RetryOrder.ATTEMPTS).containsOnly(payments.tokens().get(0));
		});
	}

	@EnableResilientMethods
	static class FrameworkRetry {

	}

	static class Payments extends FailingWork {

		@DistributedLock(name = "payments", waitTime = "0s")
		@Retryable(maxRetries = RetryOrder.ATTEMPTS - 1, delay = 1)
		public void withFrameworkRetry() {
			fail();
		}

		@DistributedLock(name = "payments", waitTime = "0s")
		public void through(Gateway gateway) {
			gateway.call(this::fail);
		}

	}

	static class Gateway {

		@Retryable(maxRetries = RetryOrder.ATTEMPTS - 1, delay = 1)
		public void call(Runnable request) {
			request.run();
		}

	}

}
