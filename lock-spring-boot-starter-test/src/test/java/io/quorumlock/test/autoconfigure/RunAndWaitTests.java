package io.quorumlock.test.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests for running jobs from a test with {@link Jobs#runAndWait}. */
@SpringBootTest(classes = RunAndWaitTests.Application.class, properties = "spring.task.scheduling.pool.size=2")
@AutoConfigureTestLocks
class RunAndWaitTests {

	private static final Duration LIMIT = Duration.ofMinutes(5);

	private static volatile Runnable work;

	@Autowired
	private Jobs jobs;

	@Autowired
	private TestLocks locks;

	@ParameterizedTest
	@ValueSource(
			strings = { "locked", "ofLeader", "publisher", "items", "disabled", "disabledOfLeader", "disabledItems" })
	void throwsTheExceptionOfTheJobAndReturnsAfterItsWork(String job) {
		RuntimeException failure = new ArithmeticException();
		work = () -> {
			throw failure;
		};
		assertThatThrownBy(() -> this.jobs.runAndWait(job, LIMIT)).isSameAs(failure);
		AtomicInteger runs = new AtomicInteger();
		work = runs::incrementAndGet;
		for (int i = 1; i <= 3; i++) {
			this.jobs.runAndWait(job, LIMIT);
			assertThat(runs).hasValue(i);
		}
	}

	@Test
	void returnsTheRunEvenOfAPausedJob() {
		AtomicReference<ScheduledRun> seen = new AtomicReference<>();
		work = () -> seen.set(ScheduledRun.current());
		this.jobs.pause("locked");
		assertThat(this.jobs.runAndWait("locked", LIMIT)).isEqualTo(seen.get());
		assertThat(this.locks.isHeld("locked")).isFalse();
		this.jobs.resume("locked");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobGetsItsControlLockAfterAnotherPartOfItHasHadIt(boolean hasOutage) throws Exception {
		JobStore store = JobStore.of(this.locks.lockManager().engine().coordination());
		CompletableFuture<Boolean> first = new CompletableFuture<>();
		store.locked(List.of("control"), (leases) -> first);
		CompletableFuture<Boolean> second = store.locked(List.of("control"),
				(leases) -> CompletableFuture.completedFuture(true));
		assertThat(second).isNotDone();
		if (hasOutage) {
			this.locks.loseQuorum();
		}
		first.complete(true);
		if (hasOutage) {
			this.locks.restoreQuorum();
		}
		assertThat(second.get()).isTrue();
	}

	@Test
	void saysWhyTheJobHasNotRun() {
		this.locks.holdElsewhere("locked");
		assertThatThrownBy(() -> this.jobs.runAndWait("locked", LIMIT)).isInstanceOf(LockNotAcquiredException.class);
		this.locks.follow("reports");
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.runAndWait("ofLeader", LIMIT))
			.withMessageContaining("does not lead 'reports'");
	}

	@Test
	void waitsForItsOwnRunIfAnEarlierOneIsInProgress(@Autowired ThreadPoolTaskScheduler scheduler) {
		CompletableFuture<Void> begun = new CompletableFuture<>();
		CompletableFuture<Void> mayEnd = new CompletableFuture<>();
		work = () -> {
			begun.complete(null);
			mayEnd.join();
		};
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.runAndWait("locked", Duration.ofMillis(1)))
			.withMessageContaining("has not ended within 1 ms");
		begun.join();
		work = () -> {
			throw new ArithmeticException();
		};
		LongSupplier calls = scheduler.getScheduledThreadPoolExecutor()::getCompletedTaskCount;
		long before = calls.getAsLong();
		CompletableFuture<ScheduledRun> second = CompletableFuture
			.supplyAsync(() -> this.jobs.runAndWait("locked", LIMIT));
		Await.until("the second call has found the job busy", () -> calls.getAsLong() > before);
		mayEnd.complete(null);
		assertThatThrownBy(second::join).hasCauseInstanceOf(ArithmeticException.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	@Import(Reports.class)
	static class Application {

	}

	static class Reports {

		@Autowired
		private Jobs jobs;

		@Scheduled(initialDelayString = "1d", fixedRateString = "1d")
		@DistributedLock("locked")
		void locked() {
			work.run();
		}

		@Scheduled(initialDelayString = "1d", fixedRateString = "1d")
		@LeaderOnly("reports")
		void ofLeader() {
			work.run();
		}

		@Scheduled(initialDelayString = "1d", fixedRateString = "1d")
		@DistributedLock("publisher")
		Mono<Void> publisher() {
			return Mono.<Void>fromRunnable(() -> work.run()).subscribeOn(Schedulers.boundedElastic());
		}

		@Scheduled(initialDelayString = "1d", fixedRateString = "1d")
		void items() {
			this.jobs.forEach("item", List.of("a"), (item) -> work.run());
		}

		@Scheduled(cron = "-")
		@DistributedLock("disabled")
		void disabled() {
			work.run();
		}

		@Scheduled(cron = "-")
		@LeaderOnly("reports")
		void disabledOfLeader() {
			work.run();
		}

		@Scheduled(cron = "-")
		void disabledItems() {
			this.jobs.forEach("item", List.of("b"), (item) -> work.run());
		}

	}

}
