package com.example.advice;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import io.github.resilience4j.bulkhead.annotation.Bulkhead;
import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import io.github.resilience4j.micrometer.annotation.Timer;
import io.github.resilience4j.ratelimiter.annotation.RateLimiter;
import io.github.resilience4j.retry.annotation.Retry;
import io.github.resilience4j.spring6.bulkhead.configure.BulkheadAspect;
import io.github.resilience4j.spring6.retry.configure.RetryAspect;
import io.github.resilience4j.spring6.timelimiter.configure.TimeLimiterAspect;
import io.github.resilience4j.springboot.bulkhead.autoconfigure.BulkheadAutoConfiguration;
import io.github.resilience4j.springboot.circuitbreaker.autoconfigure.CircuitBreakerAutoConfiguration;
import io.github.resilience4j.springboot.micrometer.autoconfigure.TimerAutoConfiguration;
import io.github.resilience4j.springboot.ratelimiter.autoconfigure.RateLimiterAutoConfiguration;
import io.github.resilience4j.springboot.retry.autoconfigure.RetryAutoConfiguration;
import io.github.resilience4j.springboot.timelimiter.autoconfigure.TimeLimiterAutoConfiguration;
import io.github.resilience4j.timelimiter.annotation.TimeLimiter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests that each annotation of Resilience4j works beside ours, or causes a warning. */
@ExtendWith(OutputCaptureExtension.class)
class Resilience4jTests {

	private static final String WARNING = " is not protected beside Resilience4j: ";

	private static final String UNCHECKED = " cannot be found or has no order";

	private static final String[] OUTSIDE = { "resilience4j.retry.retry-aspect-order=1",
			"resilience4j.circuitbreaker.circuit-breaker-aspect-order=2",
			"resilience4j.ratelimiter.rate-limiter-aspect-order=3",
			"resilience4j.timelimiter.time-limiter-aspect-order=4" };

	/** Resilience4j has this property from version 2.4 on. */
	private static final String BULKHEAD_OUTSIDE = "resilience4j.bulkhead.bulkhead-aspect-order=5";

	private final ApplicationContextRunner runner = RetryOrder.application()
		.withConfiguration(AutoConfigurations.of(RetryAutoConfiguration.class, CircuitBreakerAutoConfiguration.class,
				RateLimiterAutoConfiguration.class, TimeLimiterAutoConfiguration.class, BulkheadAutoConfiguration.class,
				TimerAutoConfiguration.class))
		.withBean(SimpleMeterRegistry.class)
		.withPropertyValues("resilience4j.retry.instances.bank.wait-duration=1ms",
				"resilience4j.timelimiter.instances.bank.timeout-duration=1h",
				"resilience4j.timelimiter.instances.short.timeout-duration=1ms");

	@Test
	void harmlessAnnotationsKeepTheLease(CapturedOutput output) {
		this.runner.withBean(Harmless.class).run((context) -> {
			TestLocks locks = lead(context);
			Harmless bank = context.getBean(Harmless.class);
			assertThat(bank.plain(new AtomicInteger())).isTrue();
			assertThat(bank.mono(new AtomicInteger()).block()).isTrue();
			assertThat(bank.flux().blockLast()).isTrue();
			Work work = new Work();
			CompletableFuture<String> result = bank.future(work);
			assertHeldUntilTheEnd(locks, work);
			assertThat(result.join()).isEqualTo("paid");
			CountDownLatch cancelled = new CountDownLatch(1);
			assertThatThrownBy(bank.endless(cancelled)::block).hasCauseInstanceOf(TimeoutException.class);
			cancelled.await();
		});
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void harmfulAnnotationsAreReportedOnce(CapturedOutput output) {
		this.runner.withBean(Harmful.class).withBean(Pooled.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce("Harmful.pay(Work)" + WARNING + "@TimeLimiter")
			.containsOnlyOnce("Harmful.repeat(AtomicInteger)" + WARNING + "@Retry")
			.containsOnlyOnce("Pooled.poll()" + WARNING + "@Bulkhead")
			.doesNotContain("Pooled.semaphore()", UNCHECKED);
	}

	@ParameterizedTest
	@ValueSource(classes = { TimeLimiterAspect.class, RetryAspect.class, BulkheadAspect.class })
	void aspectThatCannotBeFoundIsReportedOnce(Class<?> aspect, CapturedOutput output) {
		ApplicationContextRunner runner = RetryOrder.application().withClassLoader(new FilteredClassLoader(aspect) {

			// The proxies have to be in the class loader of their package-private targets
			@Override
			public ClassLoader getOriginalClassLoader() {
				return getParent();
			}

		});
		runner.withBean(Bank.class).withBean(Caller.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain(UNCHECKED);
		runner.withBean(Harmful.class).withBean(Pooled.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce(UNCHECKED).contains(aspect.getName() + UNCHECKED);
	}

	@Test
	void annotationsWorkOnACallingBean(CapturedOutput output) {
		this.runner.withBean(Bank.class).withBean(Caller.class).run((context) -> {
			Caller caller = context.getBean(Caller.class);
			assertProtected(lead(context), caller::pay, caller::repeat);
		});
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void annotationsWorkOutsideTheLockWithoutTheOrderOfTheBulkhead(CapturedOutput output) {
		this.runner.withBean(Limited.class).withPropertyValues(OUTSIDE).run((context) -> {
			Limited bank = context.getBean(Limited.class);
			assertProtected(lead(context), bank::pay, bank::repeat);
		});
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void annotationsWorkOutsideTheLockExceptOnAJob(CapturedOutput output) {
		ApplicationContextRunner outside = this.runner.withPropertyValues(OUTSIDE).withPropertyValues(BULKHEAD_OUTSIDE);
		outside.withBean(Harmful.class).withBean(Pooled.class).run((context) -> {
			Harmful bank = context.getBean(Harmful.class);
			assertProtected(lead(context), bank::pay, bank::repeat);
		});
		assertThat(output).containsOnlyOnce(WARNING).contains("Pooled.poll()" + WARNING, "Remove these annotations");
	}

	@Test
	void orTimeoutEndsTheLeaseOnlyInsideTheMethod() {
		RetryOrder.application().withBean(Bank.class).run((context) -> {
			TestLocks locks = lead(context);
			Bank bank = context.getBean(Bank.class);
			Work work = new Work();
			assertTimesOut(limited(bank.pay(work)));
			assertHeldUntilTheEnd(locks, work);
			assertTimesOut(bank.payInTime(new Work()));
			Await.until("the lock is free", () -> !locks.isHeld("bank"));
		});
	}

	private static TestLocks lead(ApplicationContext context) {
		TestLocks locks = context.getBean(TestLocks.class);
		locks.lead(LeaderOnly.DEFAULT_ROLE);
		return locks;
	}

	private static void assertProtected(TestLocks locks, Function<Work, CompletableFuture<String>> pay,
			Function<AtomicInteger, CompletableFuture<Boolean>> repeat) {
		Work work = new Work();
		assertTimesOut(pay.apply(work));
		assertHeldUntilTheEnd(locks, work);
		assertThat(repeat.apply(new AtomicInteger()).join()).isTrue();
	}

	private static void assertTimesOut(CompletableFuture<String> result) {
		assertThatThrownBy(result::join).hasCauseInstanceOf(TimeoutException.class);
	}

	private static void assertHeldUntilTheEnd(TestLocks locks, Work work) {
		assertThat(work.lease.join().isHeld()).isTrue();
		assertThat(locks.isHeld("bank")).isTrue();
		work.end.complete("paid");
		Await.until("the lock is free", () -> !locks.isHeld("bank"));
	}

	private static CompletableFuture<String> limited(CompletableFuture<String> future) {
		// Holds at any speed: the work does not end before the test lets it
		return future.orTimeout(1, TimeUnit.MILLISECONDS);
	}

	private static boolean isHeldInSecondAttempt(AtomicInteger attempts, Lease lease) {
		Assert.state(attempts.incrementAndGet() > 1, "The first attempt fails");
		return lease.isHeld();
	}

	/** Work that lasts until the test ends it. */
	static final class Work {

		private final CompletableFuture<Lease> lease = new CompletableFuture<>();

		private final CompletableFuture<String> end = new CompletableFuture<>();

		CompletableFuture<String> begin() {
			this.lease.complete(Lease.current());
			return this.end.copy();
		}

	}

	@LeaderOnly
	@CircuitBreaker(name = "bank")
	@RateLimiter(name = "bank")
	@Bulkhead(name = "bank")
	@Timer(name = "bank")
	static class Harmless {

		@DistributedLock("plain")
		@Retry(name = "bank")
		public Boolean plain(AtomicInteger attempts) {
			return isHeldInSecondAttempt(attempts, Lease.current());
		}

		@DistributedLock("bank")
		public CompletableFuture<String> future(Work work) {
			return work.begin();
		}

		@DistributedLock("mono")
		@Retry(name = "bank")
		@TimeLimiter(name = "bank")
		public Mono<Boolean> mono(AtomicInteger attempts) {
			return ReactiveLease.current().map((lease) -> isHeldInSecondAttempt(attempts, lease));
		}

		@Retry(name = "bank")
		@TimeLimiter(name = "bank")
		public Flux<Boolean> flux() {
			return ReactiveLease.current().map(Lease::isHeld).flux();
		}

		@DistributedLock("endless")
		@TimeLimiter(name = "short")
		public Mono<Object> endless(CountDownLatch cancelled) {
			return Mono.never().doOnCancel(cancelled::countDown);
		}

	}

	@LeaderOnly
	static class Bank {

		@DistributedLock("bank")
		public CompletableFuture<String> pay(Work work) {
			return work.begin();
		}

		@DistributedLock("bank")
		public CompletableFuture<String> payInTime(Work work) {
			return limited(work.begin());
		}

		@DistributedLock("repeated")
		public CompletableFuture<Boolean> repeat(AtomicInteger attempts) {
			return CompletableFuture.completedFuture(Lease.current())
				.thenApply((lease) -> isHeldInSecondAttempt(attempts, lease));
		}

	}

	static class Harmful extends Bank {

		@Override
		@CircuitBreaker(name = "bank")
		@RateLimiter(name = "bank")
		@TimeLimiter(name = "short")
		@Bulkhead(name = "bank", type = Bulkhead.Type.THREADPOOL)
		public CompletableFuture<String> pay(Work work) {
			return super.pay(work);
		}

		@Override
		@Retry(name = "bank")
		public CompletableFuture<Boolean> repeat(AtomicInteger attempts) {
			return super.repeat(attempts);
		}

	}

	static class Limited extends Bank {

		@Override
		@TimeLimiter(name = "short")
		@Bulkhead(name = "bank")
		public CompletableFuture<String> pay(Work work) {
			return super.pay(work);
		}

		@Override
		@Retry(name = "bank")
		public CompletableFuture<Boolean> repeat(AtomicInteger attempts) {
			return super.repeat(attempts);
		}

	}

	@Bulkhead(name = "bank", type = Bulkhead.Type.THREADPOOL)
	static class Pooled {

		@LeaderOnly
		@Scheduled(cron = "@yearly")
		public CompletableFuture<String> poll() {
			return CompletableFuture.completedFuture("polled");
		}

		@LeaderOnly
		@Bulkhead(name = "bank")
		public CompletableFuture<String> semaphore() {
			return CompletableFuture.completedFuture("done");
		}

	}

	static class Caller {

		private final Bank bank;

		Caller(Bank bank) {
			this.bank = bank;
		}

		@TimeLimiter(name = "short")
		@Bulkhead(name = "bank", type = Bulkhead.Type.THREADPOOL)
		public CompletableFuture<String> pay(Work work) {
			return this.bank.pay(work);
		}

		@Retry(name = "bank")
		public CompletableFuture<Boolean> repeat(AtomicInteger attempts) {
			return this.bank.repeat(attempts);
		}

	}

}
