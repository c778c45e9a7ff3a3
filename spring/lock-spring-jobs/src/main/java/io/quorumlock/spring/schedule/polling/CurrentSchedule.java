package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.JobStateRepository;
import io.quorumlock.spring.schedule.repository.ScheduleRecorder;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.spring.schedule.timing.TaskSchedules;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The schedules and the clock of a {@code @Scheduled} method or a dynamic job, which
 * follow the tasks that Spring has for it. A change has the same effect on the store as a
 * restart with the new schedules.
 * <p>
 * A method without any task keeps its last schedules, or at first those that its
 * annotations declare. That is the case during a refresh or a shutdown, for a lazy bean,
 * and if scheduling is not enabled. The job can then still be shown, paused and run by
 * hand. Thread-safe.
 */
final class CurrentSchedule {

	/**
	 * The time within which Spring is expected to add the next task of a method that has
	 * several.
	 */
	private static final Duration REGISTRATION = Duration.ofSeconds(1);

	private final JobStateRepository repository;

	private final JobLock lock;

	private final Ticker time;

	private final Supplier<List<TaskHandle>> tasks;

	private JobDefinition definition;

	private ScheduleRecorder register;

	/** The tasks from which the schedules were taken. */
	private List<TaskHandle> followed = List.of();

	/** The task that was added last, whose scheduler has the job's clock. */
	private volatile @Nullable TaskHandle newest;

	/** When the newest task was added, by the monotonic clock. */
	private long addedAt;

	CurrentSchedule(JobDefinition declared, JobLock lock, JobStateRepository repository, Ticker time,
			Supplier<List<TaskHandle>> tasks) {
		this.repository = repository;
		this.lock = lock;
		this.time = time;
		this.tasks = tasks;
		this.definition = declared;
		this.register = new ScheduleRecorder(repository, declared, lock, this::now, false);
	}

	synchronized JobDefinition definition() {
		// Spring tells nobody when a task is cancelled
		follow(false);
		return this.definition;
	}

	synchronized ScheduleRecorder register() {
		return this.register;
	}

	Instant now() {
		TaskHandle handle = this.newest;
		return (handle != null) ? handle.timing().now(this.time) : this.time.now();
	}

	boolean hasHadTasks() {
		return this.newest != null;
	}

	/**
	 * Takes the schedules from the method's present tasks.
	 * @param isComplete whether it is known that Spring is not about to add another task
	 */
	synchronized void follow(boolean isComplete) {
		List<TaskHandle> present = this.tasks.get();
		if (present.isEmpty() || present.equals(this.followed)) {
			return;
		}
		TaskHandle last = present.get(present.size() - 1);
		if (last != this.newest && !this.followed.contains(last)) {
			added(last);
		}
		// A part of the schedules would be recorded as a change, after which missed times
		// are not caught up
		boolean mayGrow = !isComplete && present.size() < this.definition.schedules().size()
				&& this.time.nanos() - this.addedAt < REGISTRATION.toNanos();
		if (mayGrow) {
			return;
		}
		this.followed = present;
		List<Schedule> schedules = present.stream()
			.flatMap((handle) -> Stream.ofNullable(TaskSchedules.of(handle)))
			.toList();
		if (schedules.size() == present.size()) {
			changeTo(schedules);
		}
	}

	synchronized void switchOff() {
		changeTo(List.of());
	}

	/** Takes a schedule for which there is no task yet. */
	synchronized void declare(Schedule schedule) {
		changeTo(List.of(schedule));
	}

	private void added(TaskHandle handle) {
		boolean isFirst = !hasHadTasks();
		this.newest = handle;
		this.addedAt = this.time.nanos();
		if (isFirst && handle.timing().hasOwnClock()) {
			// The former register has taken its start from the system's clock
			renewRegister(false);
		}
	}

	private void changeTo(List<Schedule> schedules) {
		JobDefinition changed = this.definition.with(schedules);
		if (!changed.signature().equals(this.definition.signature())) {
			this.definition = changed;
			this.repository.follow(changed);
			renewRegister(true);
		}
	}

	private void renewRegister(boolean isChange) {
		this.register = new ScheduleRecorder(this.repository, this.definition, this.lock, this::now, isChange);
	}

}
