package io.quorumlock.spring.schedule.polling;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.JobStateRepository;
import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.TaskSchedules;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a job that the application has passed to {@code Jobs.schedule}. Its
 * schedule is recorded and followed like that of a {@code @Scheduled} method.
 */
public final class DynamicJobOrigin implements JobOrigin {

	private final CurrentSchedule schedule;

	private final Supplier<TaskHandle> withoutScheduler;

	private volatile @Nullable TaskHandle latest;

	private volatile boolean cancelled;

	/**
	 * Creates the origin.
	 * @param withoutScheduler returns the handle for an operator's run if Spring does not
	 * schedule the job
	 */
	DynamicJobOrigin(JobDefinition job, JobLock lock, JobStateRepository repository, Ticker time,
			Supplier<TaskHandle> withoutScheduler) {
		this.schedule = new CurrentSchedule(job, lock, repository, time, () -> Stream.ofNullable(handle()).toList());
		this.withoutScheduler = withoutScheduler;
	}

	/** Changes the schedule while Spring has no task for the job. */
	public void declare(JobTrigger trigger) {
		this.schedule.declare(TaskSchedules.of(trigger));
	}

	/** Changes to the schedule of a new task. */
	public void follow(TaskHandle handle) {
		this.latest = handle;
		this.schedule.follow(true);
	}

	void cancel() {
		this.cancelled = true;
	}

	@Override
	public JobDefinition definition() {
		return this.schedule.definition();
	}

	@Override
	public Instant now() {
		return this.schedule.now();
	}

	@Override
	public @Nullable TaskHandle handle() {
		TaskHandle handle = this.latest;
		return (handle != null && !this.cancelled && handle.isRepeating()) ? handle : null;
	}

	@Override
	public @Nullable TaskHandle handleForOperator() {
		return (this.latest == null && !this.cancelled) ? this.withoutScheduler.get() : handle();
	}

	@Override
	public void calledFrom(@Nullable TaskHandle handle) {
		// Only the job's own task calls it
	}

	/** A call of a task that has been replaced or cancelled is not a tick of the job. */
	@Override
	public JobDefinition claim(TaskHandle handle) {
		JobDefinition job = definition();
		return (handle == handle()) ? job : job.with(List.of());
	}

	@Override
	public boolean isDeclaredBy(String bean) {
		return false;
	}

	@Override
	public boolean isExpected() {
		return handle() != null;
	}

	@Override
	public Optional<Instant> plannedByTrigger() {
		return Optional.empty();
	}

	@Override
	public CompletableFuture<?> register() {
		return this.schedule.register().register();
	}

	@Override
	public CompletableFuture<?> reassert() {
		return (handle() != null) ? this.schedule.register().reassert() : CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Boolean> isRecovering() {
		return this.schedule.register().isRecovering();
	}

	@Override
	public @Nullable Instant inForceSince(SavedRun.@Nullable Last last) {
		return this.schedule.register().inForceSince(last);
	}

}
