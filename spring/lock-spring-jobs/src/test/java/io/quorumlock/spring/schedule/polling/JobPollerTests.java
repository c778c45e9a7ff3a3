package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.engine.Coordination;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Timers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.invocation.InvocationOnMock;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/** The poller of one job, with timers that fire when the test says so. */
class JobPollerTests {

	private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

	private static final LockName LOCK = LockName.of("report");

	private static final JobDefinition JOB = new JobDefinition("Reports.run", null,
			List.of(new Schedule.Rate(Duration.ofHours(1))), OnMissed.RUN);

	private final Queue<Runnable> timers = new ArrayDeque<>();

	private final TimeSource time = mock();

	private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

	private final TaskSchedulerDecorator decorator = new TaskSchedulerDecorator(this.beans, null);

	private Coordination engine;

	private JobRegistry registry = registry(JobStore.none());

	@BeforeEach
	void controlTime() {
		given(this.time.now()).willReturn(NOW);
		given(this.time.schedule(any(), any())).willAnswer(this::setTimer);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void callIsRepeatedAfterTheSchedulerHasThrown(boolean isError) {
		AtomicInteger calls = new AtomicInteger();
		pollerWith((task) -> {
			if (calls.incrementAndGet() == 1) {
				ReflectionUtils
					.rethrowRuntimeException(isError ? new NoClassDefFoundError() : new IllegalStateException());
			}
		});
		assertThat(calls).hasValue(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5, 6 })
	void fullHeapDoesNotEndThePollsUnnoticed(int failingTimer) {
		OutOfMemoryError error = new OutOfMemoryError("on purpose");
		this.registry.addFromCode(JOB, LOCK).begin();
		AtomicInteger left = new AtomicInteger(failingTimer);
		willAnswer((call) -> {
			if (left.decrementAndGet() == 0) {
				throw error;
			}
			return setTimer(call);
		}).given(this.time).schedule(any(), any());
		for (int i = 0; i < 20 && !this.timers.isEmpty(); i++) {
			try {
				this.timers.remove().run();
			}
			catch (OutOfMemoryError ex) {
				this.time.reportLostTimers(ex);
			}
		}
		assertThat(left.get()).isNotPositive();
		if (this.timers.isEmpty()) {
			then(this.time).should().reportLostTimers(error);
		}
	}

	@Test
	void fullHeapDoesNotCostTheTimerThatAnEarlierPollWasToReplace() {
		PollTimer timer = new PollTimer(this.time, new PollBatcher(this.time, JobStore::none), mock(), mock());
		timer.start();
		timer.pollIn(Duration.ofMinutes(1));
		failNextTimer();
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> timer.pollIn(Duration.ZERO));
		assertThat(this.timers).hasSize(1);
	}

	@Test
	void fullHeapCostsOnlyOnePollOfTheDynamicJobs() {
		PacedPollBatcher batcher = new PacedPollBatcher(this.time, JobStore::none, () -> 1);
		Supplier<CompletableFuture<?>> poll = () -> CompletableFuture.completedFuture(null);
		failNextTimer();
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> batcher.send(poll));
		CompletableFuture<?> next = batcher.send(poll);
		assertThat(this.timers).hasSize(1);
		this.timers.remove().run();
		assertThat(next).isCompleted();
	}

	@Test
	void fullHeapAtTheFirstPollIsReported() {
		JobPoller poller = this.registry.addFromCode(JOB, LOCK);
		failNextTimer();
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(poller::begin);
		then(this.time).should().reportLostTimers(any());
	}

	@Test
	void errorOfTheSchedulerCostsOnlyTheRunOfAnOperator() {
		JobPoller poller = this.registry.addFromCode(JOB, LOCK);
		poller.job().origin().calledFrom(this.decorator.withoutScheduler(null, () -> {
		}, (task) -> {
			throw new StackOverflowError();
		}));
		RunResult result = poller.operator().request();
		this.timers.remove().run();
		assertThatIllegalStateException().isThrownBy(() -> result.await(Duration.ZERO))
			.withMessageContaining("StackOverflowError");
	}

	private void failNextTimer() {
		willAnswer((call) -> {
			throw new OutOfMemoryError("on purpose");
		}).willAnswer(this::setTimer).given(this.time).schedule(any(), any());
	}

	private Timers.Timer setTimer(InvocationOnMock call) {
		Runnable task = call.getArgument(1);
		this.timers.add(task);
		return () -> this.timers.remove(task);
	}

	@Test
	void unexpectedExceptionIsLoggedOnce() {
		try (Warnings warnings = new Warnings(JobPoller.class)) {
			pollerWith((task) -> {
				throw new IllegalStateException("on purpose");
			});
			assertThat(warnings.messages()).singleElement().asString().contains("Unexpected error", "Reports.run");
		}
	}

	@Test
	void failureOfTheStoreIsNotAnError() {
		useStore((key) -> CompletableFuture
			.failedFuture(QuorumUnavailableException.ofCheckpoint(LOCK, Duration.ZERO, 1, List.of(), false)));
		try (Warnings warnings = new Warnings(JobPoller.class)) {
			pollerWith(Runnable::run);
			assertThat(warnings.messages()).isEmpty();
		}
	}

	@Test
	void pollerEndsWhenASecondBeanHasItsMethod() throws Exception {
		add(JOB, "first").begin();
		assertThat(this.timers).hasSize(1);
		add(JOB, "second");
		assertThat(this.timers).isEmpty();
	}

	@Test
	void pollerEndsWhenAJobFromCodeReplacesIt() throws Exception {
		add(new JobDefinition(JOB.method(), null, List.of(), OnMissed.RUN), "first").begin();
		assertThat(this.timers).hasSize(1);
		this.registry.addFromCode(JOB, LOCK);
		assertThat(this.timers).isEmpty();
	}

	@Test
	void runGoesOnOnlyWhileItsOwnInstanceHoldsTheLock() {
		String tooLong = "a".repeat(HistoryEntry.MAX_INSTANCE_BYTES + 1);
		assertThat(isRunning("app-1", "app-1")).isTrue();
		assertThat(isRunning(tooLong, tooLong)).isTrue();
		assertThat(isRunning("app-1", "app-10")).isFalse();
	}

	@Test
	void runGoesOnWhileTheLockHasNoAgreedHolderButCannotBeGranted() {
		assertThat(isRunning("app-1", new OwnerReport(null, Duration.ofSeconds(9), 3, true, null))).isTrue();
		assertThat(isRunning("app-1", new OwnerReport(null, Duration.ZERO, 3, true, null))).isFalse();
	}

	private boolean isRunning(String runner, String holder) {
		return isRunning(runner, new OwnerReport(new HolderOrWaiter(holder, 1), Duration.ofSeconds(1), 1, true, null));
	}

	private boolean isRunning(String runner, OwnerReport report) {
		HistoryEntry run = new HistoryEntry(NOW, NOW, runner, null, HistoryEntry.Outcome.RUNNING, null);
		Checkpoint.Saved history = new Checkpoint.Saved(new RunHistory(List.of(run), false).text(), Duration.ZERO);
		useStore((key) -> CompletableFuture
			.completedFuture(key.startsWith(RunHistory.key("")) ? Optional.of(history) : Optional.empty()));
		willAnswer((call) -> {
			Consumer<OwnerReport> answer = call.getArgument(1);
			answer.accept(report);
			return null;
		}).given(this.engine).queryAgreedOwner(any(), any());
		return this.registry.addFromCode(JOB, LOCK).readStatus().join().state() == JobStatus.State.RUNNING;
	}

	private void useStore(Function<String, CompletableFuture<Optional<Checkpoint.Saved>>> savedValues) {
		this.engine = mock(Coordination.class, RETURNS_DEEP_STUBS);
		this.registry = registry(JobStore.of(this.engine));
		EngineThread thread = this.engine.thread();
		willAnswer(answerVoid((Runnable task, Runnable otherwise) -> task.run())).given(thread).run(any(), any());
		willAnswer((call) -> call.getArgument(0)).given(thread).guard(any(), any());
		willAnswer(answerVoid((LockName lock, Consumer<OwnerReport> answer) -> answer
			.accept(new OwnerReport(null, Duration.ZERO, 0, false, null)))).given(this.engine)
			.queryAgreedOwner(any(), any());
		willAnswer((call) -> savedValues.apply(call.getArgument(1))).given(this.engine).queryValue(any(), any());
	}

	private JobRegistry registry(JobStore store) {
		return new JobRegistry(new JobFactory(this.beans, this.decorator, () -> store, this.time,
				new ApplicationState(() -> false), (role) -> null), this.beans, this.decorator);
	}

	private JobPoller add(JobDefinition job, String bean) throws NoSuchMethodException {
		return this.registry.add(job, JobLock.of(LOCK, false), new BeanMethod(bean, Runnable.class.getMethod("run")));
	}

	/** Lets the poller of a job that may be due take several polls. */
	private void pollerWith(Executor scheduler) {
		JobPoller poller = this.registry.addFromCode(JOB, LOCK);
		poller.job().origin().calledFrom(this.decorator.withoutScheduler(null, () -> {
		}, scheduler));
		poller.begin();
		for (int i = 0; i < 10; i++) {
			this.timers.remove().run();
		}
	}

}
