package com.example.advice;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import io.github.resilience4j.retry.annotation.Retry;
import io.github.resilience4j.springboot.circuitbreaker.autoconfigure.CircuitBreakerAutoConfiguration;
import io.github.resilience4j.springboot.retry.autoconfigure.RetryAutoConfiguration;
import io.quorumlock.Lease;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.test.TestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.Ordered;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests the order of the lock among retries, circuit breakers and {@code @Async}, as the
 * reference states it.
 */
class AdviceOrderTests {

	private final ApplicationContextRunner runner = RetryOrder.application().withBean(Payments.class);

	private final ApplicationContextRunner resilience4j = this.runner
		.withConfiguration(AutoConfigurations.of(RetryAutoConfiguration.class, CircuitBreakerAutoConfiguration.class))
		.withPropertyValues("resilience4j.retry.instances.payments.wait-duration=1ms");

	@Test
	void springRetryRunsInsideTheLock() {
		RetryOrder.assertRetriesInside(this.runner.withUserConfiguration(SpringRetry.class), Payments.class,
				Payments::withSpringRetry);
	}

	@Test
	void springRetryRunsOutsideWithALowerOrder() {
		RetryOrder.assertRetriesOutside(this.runner.withUserConfiguration(RetryConfiguration.class), Payments.class,
				Payments::withSpringRetry);
	}

	@Test
	void resilience4jRetryRunsInsideTheLock() {
		RetryOrder.assertRetriesInside(this.resilience4j, Payments.class, Payments::withResilience4jRetry);
	}

	@Test
	void resilience4jRetryRunsOutsideWithALowerOrder() {
		RetryOrder.assertRetriesOutside(this.resilience4j.withPropertyValues("resilience4j.retry.retry-aspect-order=1"),
				Payments.class, Payments::withResilience4jRetry);
	}

	@Test
	void circuitBreakerRunsInsideTheLock() {
		this.resilience4j.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			var breaker = context.getBean(CircuitBreakerRegistry.class).circuitBreaker("payments");
			assertThatIllegalStateException().isThrownBy(payments::withCircuitBreaker);
			context.getBean(TestLocks.class).holdElsewhere("payments");
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(payments::withCircuitBreaker);
			assertThat(breaker.getMetrics().getNumberOfBufferedCalls()).isOne();
			breaker.transitionToOpenState();
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(payments::withCircuitBreaker);
		});
	}

	@Test
	void circuitBreakerRunsOutsideWithALowerOrder() {
		this.resilience4j.withPropertyValues("resilience4j.circuitbreaker.circuit-breaker-aspect-order=2")
			.run((context) -> {
				Payments payments = context.getBean(Payments.class);
				var breaker = context.getBean(CircuitBreakerRegistry.class).circuitBreaker("payments");
				context.getBean(TestLocks.class).holdElsewhere("payments");
				assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(payments::withCircuitBreaker);
				assertThat(breaker.getMetrics().getNumberOfFailedCalls()).isOne();
				breaker.transitionToOpenState();
				assertThatExceptionOfType(CallNotPermittedException.class).isThrownBy(payments::withCircuitBreaker);
			});
	}

	@Test
	void asyncRunsOutsideWhateverTheOrderOfTheLock() {
		for (int order : List.of(LockProperties.DEFAULT_ADVISOR_ORDER, Ordered.HIGHEST_PRECEDENCE)) {
			this.runner.withUserConfiguration(Asynchronous.class)
				.withPropertyValues("lock.advisor-order=" + order)
				.run((context) -> {
					Payments payments = context.getBean(Payments.class);
					assertThat(payments.threadThatHoldsTheLock().join()).isNotNull()
						.isNotSameAs(Thread.currentThread());
					context.getBean(TestLocks.class).holdElsewhere("payments");
					CompletableFuture<Thread> refused = payments.threadThatHoldsTheLock();
					assertThatExceptionOfType(CompletionException.class).isThrownBy(refused::join)
						.withCauseInstanceOf(LockNotAcquiredException.class);
				});
		}
	}

	@EnableRetry
	static class SpringRetry {

	}

	@EnableAsync
	static class Asynchronous {

	}

	static class Payments extends FailingWork {

		@DistributedLock(name = "payments", waitTime = "0s")
		@Retryable(maxAttempts = RetryOrder.ATTEMPTS, backoff = @Backoff(1))
		public void withSpringRetry() {
			fail();
		}

		@DistributedLock(name = "payments", waitTime = "0s")
		@Retry(name = "payments")
		public void withResilience4jRetry() {
			fail();
		}

		@DistributedLock(name = "payments", waitTime = "0s")
		@CircuitBreaker(name = "payments")
		public void withCircuitBreaker() {
			fail();
		}

		@DistributedLock(name = "payments", waitTime = "0s")
		@Async
		public CompletableFuture<Thread> threadThatHoldsTheLock() {
			return CompletableFuture.completedFuture(Lease.current().isHeld() ? Thread.currentThread() : null);
		}

	}

}
