package io.quorumlock.spring.schedule.polling;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a job whose method is called by a task that was registered in code. Its
 * schedule is only known from its trigger, so it is not recorded, and the job is never
 * caught up.
 */
final class ProgrammaticJobOrigin implements JobOrigin {

	private final JobDefinition job;

	private final Ticker time;

	private volatile @Nullable TaskHandle caller;

	ProgrammaticJobOrigin(JobDefinition job, Ticker time) {
		this.job = job;
		this.time = time;
	}

	@Override
	public JobDefinition definition() {
		return this.job;
	}

	@Override
	public Instant now() {
		TaskHandle latest = this.caller;
		return (latest != null) ? latest.timing().now(this.time) : this.time.now();
	}

	@Override
	public @Nullable TaskHandle handle() {
		TaskHandle latest = this.caller;
		return (latest != null && latest.isRepeating()) ? latest : null;
	}

	@Override
	public @Nullable TaskHandle handleForOperator() {
		return handle();
	}

	@Override
	public void calledFrom(@Nullable TaskHandle handle) {
		this.caller = handle;
	}

	@Override
	public @Nullable JobDefinition claim(TaskHandle handle) {
		return null;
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
		return Optional.ofNullable(handle()).map(TaskHandle::planned);
	}

	@Override
	public CompletableFuture<?> register() {
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<?> reassert() {
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Boolean> isRecovering() {
		return CompletableFuture.completedFuture(false);
	}

	@Override
	public @Nullable Instant inForceSince(SavedRun.@Nullable Last last) {
		return null;
	}

}
