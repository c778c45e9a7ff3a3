package io.quorumlock.spring.schedule.polling;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.ScheduleRecorder;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Where a job's schedule comes from: a {@code @Scheduled} annotation, a call of
 * {@code Jobs.schedule}, or a task that was registered in code. The origin is chosen when
 * the job is registered. No method blocks.
 */
public sealed interface JobOrigin permits AnnotatedJobOrigin, DynamicJobOrigin, ProgrammaticJobOrigin {

	/** Returns the job with its present schedules, which may change at any time. */
	JobDefinition definition();

	/** Returns the time on the clock by which the job is scheduled. */
	Instant now();

	/**
	 * Returns the handle of the job's task in Spring, or {@code null} if it has none
	 * here.
	 */
	@Nullable TaskHandle handle();

	/**
	 * Returns the task handle for an operator's run, or {@code null} if the job cannot be
	 * called.
	 */
	@Nullable TaskHandle handleForOperator();

	/** Notes which task from code calls the method, or that none does any longer. */
	void calledFrom(@Nullable TaskHandle handle);

	/**
	 * Returns the job with the schedules that decide about a task's call, or {@code null}
	 * if the task does not stand for the annotation of the job's method.
	 */
	@Nullable JobDefinition claim(TaskHandle handle);

	/** Returns whether a scheduled method of a bean has declared the job. */
	boolean isDeclaredBy(String bean);

	/** Returns whether Spring is expected to call the job, so that it can be overdue. */
	boolean isExpected();

	/** Returns the next scheduled time if only a trigger knows it. */
	Optional<Instant> plannedByTrigger();

	/**
	 * Records the schedule in the store, as {@link ScheduleRecorder#register} describes.
	 */
	CompletableFuture<?> register();

	/**
	 * Records the schedule again if the store has lost it, and if Spring schedules the
	 * job here.
	 */
	CompletableFuture<?> reassert();

	/**
	 * Completes with whether the recorded schedule shows that the store has just lost its
	 * data.
	 */
	CompletableFuture<Boolean> isRecovering();

	/**
	 * Returns the time before which the schedule does not apply, or {@code null} if it
	 * has applied since the last run.
	 */
	@Nullable Instant inForceSince(SavedRun.@Nullable Last last);

	/**
	 * Warns at startup if Spring does not call the job in the way that its lock needs.
	 */
	default void warnIfUnscheduled(JobLock lock) {
	}

}
