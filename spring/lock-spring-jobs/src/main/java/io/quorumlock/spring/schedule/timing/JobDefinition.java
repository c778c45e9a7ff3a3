package io.quorumlock.spring.schedule.timing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.JobName;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled method or a dynamic job, which runs once for all instances.
 *
 * @param method the names of the class and the method, with a replacement for each
 * character that the store does not allow, or the id of a dynamic job
 * @param explicitName the value of {@link JobName} or the name of a dynamic job, or
 * {@code null} if there is none
 * @param schedules the repeating schedules. The list is empty if the cron is disabled
 * @param onMissed what to do if no instance has run the method at a scheduled time
 * @param isBesideShedLock whether instances that have only ShedLock may run the method
 * too. They save no runs, so a time without a saved run need not have been missed
 */
public record JobDefinition(String method, @Nullable String explicitName, List<Schedule> schedules, OnMissed onMissed,
		boolean isBesideShedLock) {

	public JobDefinition(String method, @Nullable String explicitName, List<Schedule> schedules, OnMissed onMissed) {
		this(method, explicitName, schedules, onMissed, false);
	}

	/** Returns the name under which logs, meters and the endpoint show the job. */
	public String name() {
		return Objects.requireNonNullElse(this.explicitName, this.method);
	}

	/**
	 * Returns whether the job has a repeating schedule, that is, whether its cron is not
	 * disabled.
	 */
	public boolean isEnabled() {
		return !this.schedules.isEmpty();
	}

	/**
	 * Returns the time until the next run, assuming that a run is due now and takes no
	 * time.
	 */
	public Duration pauseAfter(Instant now) {
		Instant due = now.plus(Schedule.TIMER_ERROR);
		SavedRun.Last last = new SavedRun.Last(new SavedRun(due, due, due, null, ""), Duration.ZERO);
		return this.schedules.stream()
			.flatMap((schedule) -> Stream.ofNullable(schedule.next(last, now)))
			.min(Instant::compareTo)
			.map((next) -> Duration.between(now, next))
			.orElse(SavedRun.RETENTION);
	}

	/** Returns whether this is the tick of a task whose method other tasks call too. */
	public boolean isTickAmongOthers() {
		return this.schedules.stream().anyMatch((each) -> each instanceof Schedule.Tick tick && tick.own() != null);
	}

	/** Returns the runs that may cover the times of the schedules. */
	public JobView runsThatCount(JobView view) {
		return (this.schedules.size() == 1) ? this.schedules.get(0).runsThatCount(view) : view;
	}

	public JobDefinition with(List<Schedule> others) {
		return new JobDefinition(this.method, this.explicitName, others, this.onMissed, this.isBesideShedLock);
	}

	/** Returns this job as it is during a rolling update from ShedLock. */
	public JobDefinition besideShedLock() {
		return new JobDefinition(this.method, this.explicitName, this.schedules, this.onMissed, true);
	}

	public String describe() {
		return this.schedules.stream().map(Schedule::describe).collect(Collectors.joining(", "));
	}

	/** Returns the time zones of the cron expressions, or {@code null} without any. */
	public @Nullable String zone() {
		String zones = this.schedules.stream()
			.flatMap((each) -> (each instanceof Schedule.Cron cron) ? Stream.of(cron.zone().getId()) : Stream.empty())
			.distinct()
			.collect(Collectors.joining(", "));
		return zones.isEmpty() ? null : zones;
	}

	/** Returns a text that changes if a schedule or its time zone does. */
	public String signature() {
		return this.schedules.stream()
			.map((each) -> each.describe()
					+ ((each instanceof Schedule.Cron cron) ? " " + cron.zone().normalized() : ""))
			.sorted()
			.collect(Collectors.joining(","));
	}

}
