package io.quorumlock.spring.schedule.run;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.method.job.RunLeaseSources;
import io.quorumlock.spring.observation.LockObservationContext;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import org.jspecify.annotations.Nullable;

/**
 * The source of the lease for a job's method. If the scheduler has called the method, it
 * acquires the lease through a {@link ScheduledCall}, which skips the method unless the
 * job is due.
 */
final class JobLeaseSource implements CallLeaseSource {

	private final CallLeaseSource unscheduled;

	private final RunLeaseSources scheduled;

	private final Supplier<@Nullable ScheduledCall> calls;

	private JobLeaseSource(CallLeaseSource unscheduled, RunLeaseSources scheduled,
			Supplier<@Nullable ScheduledCall> calls) {
		this.unscheduled = unscheduled;
		this.scheduled = scheduled;
		this.calls = calls;
	}

	/**
	 * Returns the source for a call of a job's method.
	 * @param unscheduled the source if other code calls the method
	 * @param scheduled returns the source if the scheduler calls the method
	 */
	static CallLeaseSource of(JobDefinition job, MethodCall call, Supplier<JobCoordinator> coordinator,
			CallLeaseSource unscheduled, RunLeaseSources scheduled) {
		if (unscheduled.style().returnStyle() == ReturnStyle.PUBLISHER && TaskOwners.isBeingScheduled(call.method())) {
			return new JobLeaseSource(unscheduled, scheduled, () -> coordinator.get().claimSubscription(job));
		}
		return (TaskCall.current() != null) ? of(coordinator.get().claim(job), unscheduled, scheduled) : unscheduled;
	}

	/**
	 * Returns the source for a claimed call, or the unscheduled source if {@code claimed}
	 * is {@code null}.
	 */
	static CallLeaseSource of(@Nullable ScheduledCall claimed, CallLeaseSource unscheduled, RunLeaseSources scheduled) {
		return (claimed != null) ? new JobLeaseSource(unscheduled, scheduled, () -> claimed.isUsedUp() ? null : claimed)
				: unscheduled;
	}

	@Override
	public @Nullable Lease acquire() {
		ScheduledCall call = this.calls.get();
		return (call != null) ? call.acquire(lock(), this.scheduled.withWaitTime(call.waitTime())::acquire)
				: this.unscheduled.acquire();
	}

	@Override
	public CompletionStage<? extends @Nullable Lease> acquireAsync() {
		ScheduledCall call = this.calls.get();
		return (call != null) ? call.acquireAsync(lock(), this.scheduled.withWaitTime(call.waitTime())::acquire)
				: this.unscheduled.acquireAsync();
	}

	@Override
	public Object origin() {
		return this.unscheduled.origin();
	}

	@Override
	public LockName lock() {
		return this.unscheduled.lock();
	}

	@Override
	public LockObservationContext observation() {
		return this.unscheduled.observation();
	}

	@Override
	public CallStyle style() {
		return this.unscheduled.style();
	}

	@Override
	public boolean isCheckedOnAcquire() {
		return false;
	}

	/**
	 * Shares the lease so that the call of a scheduled run returns only after an attempt
	 * to save the run.
	 */
	@Override
	public SharedLease share(Lease acquired) {
		SharedLease shared = this.unscheduled.share(acquired);
		return (acquired instanceof ScheduledLease) ? new SharedLease(origin(), shared.lease(), shared.lease()::release)
				: shared;
	}

	@Override
	public Class<? extends RuntimeException> refusalType() {
		return this.unscheduled.refusalType();
	}

	@Override
	public @Nullable Object withoutLease(LockedWork work, RuntimeException refusal) throws Throwable {
		return this.unscheduled.withoutLease(work, refusal);
	}

}
