package io.quorumlock.spring.schedule.run;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.scheduler.TaskTiming;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;

/**
 * A dynamic job that runs on every instance, because locks are off or only observed.
 * Until it is cancelled, it behaves like a coordinated job: it does not overlap with
 * itself, and a new period counts from its last run. Thread-safe.
 */
public final class UncoordinatedDynamicJob implements DynamicJob {

	private final DynamicJobName name;

	private final Runnable work;

	private final AtomicBoolean running = new AtomicBoolean();

	private volatile Clock clock = Clock.systemUTC();

	private volatile @Nullable Instant startedAt;

	private volatile @Nullable Instant endedAt;

	public UncoordinatedDynamicJob(DynamicJobName name, Runnable work) {
		this.name = name;
		this.work = work;
	}

	@Override
	public @Nullable Future<?> start(TaskScheduler scheduler, JobTrigger trigger) {
		// A mock has no clock
		this.clock = Objects.requireNonNullElse(scheduler.getClock(), this.clock);
		Instant now = this.clock.instant();
		Instant end = this.running.get() ? now : this.endedAt;
		Instant last = (trigger.kind() == TaskTiming.Kind.FIXED_RATE) ? this.startedAt : end;
		Duration left = (last != null) ? Duration.between(now, last.plus(trigger.period())) : Duration.ZERO;
		return trigger.notBefore(left).start(scheduler, this);
	}

	@Override
	public void run() {
		if (this.running.compareAndSet(false, true)) {
			try {
				this.startedAt = this.clock.instant();
				this.work.run();
			}
			finally {
				this.endedAt = this.clock.instant();
				this.running.set(false);
			}
		}
	}

	@Override
	public String toString() {
		return "Job " + this.name.name();
	}

}
