package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.scheduler.TaskOwner;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.waits.ApplicationWait;
import io.quorumlock.spring.waits.StartupBlocker;
import org.jspecify.annotations.Nullable;

/**
 * Finds out for what in the application the jobs of this instance are waiting.
 * Thread-safe.
 */
public final class JobWaitFinder {

	private final JobRegistry registry;

	/** The calls that occupy a thread of a scheduler. */
	private final Set<TaskCall> running = ConcurrentHashMap.newKeySet();

	public JobWaitFinder(TaskSchedulerDecorator decorator, JobRegistry registry) {
		this.registry = registry;
		decorator.onCall((call) -> {
			this.running.add(call);
			call.onEnd((failure) -> this.running.remove(call));
		});
	}

	public List<ApplicationWait> find(StartupBlocker startup) {
		List<JobPoller> scheduled = this.registry.all()
			.stream()
			.filter((poller) -> poller.job().origin().handle() != null && poller.job().definition().isEnabled())
			.toList();
		List<ApplicationWait> waits = new ArrayList<>();
		if (scheduled.stream()
			.anyMatch((poller) -> !poller.hasBegun() && poller.job().definition().onMissed() == OnMissed.RUN)) {
			waits.add(startup.waitOf("The catch-up of missed runs"));
		}
		// The jobs of a group that wait for the same thing are reported as one
		Map<String, ApplicationWait> ofJobs = new TreeMap<>();
		scheduled.stream()
			.filter((poller) -> poller.hasBegun() && poller.mayRunHere())
			.flatMap((poller) -> Stream.ofNullable(ofOverdue(poller)))
			.forEach((wait) -> ofJobs.putIfAbsent(wait.subject() + " " + wait.cause(), wait));
		waits.addAll(ofJobs.values());
		return waits;
	}

	/**
	 * Returns the wait of a job if it is overdue, unless the cause lies in the store or
	 * in a run elsewhere.
	 */
	private @Nullable ApplicationWait ofOverdue(JobPoller poller) {
		Duration overdue = poller.assembler().overdue();
		if (overdue == null) {
			return null;
		}
		JobState job = poller.job();
		String subject = job.name().equals(job.group()) ? "Job " + job.name() : "A job with the name " + job.group();
		if (job.view().history().isRunning()) {
			return (job.isBusy() || poller.hasItems()) ? new ApplicationWait(subject, "its previous run to end",
					"Take a thread dump to see where that run is") : null;
		}
		TaskHandle handle = job.origin().handle();
		if (!job.isBusy() && (poller.isCalling() || (handle != null && handle.lateness().toSeconds() > 0))) {
			return new ApplicationWait(subject, "a thread of its scheduler", "The running tasks are " + runningTasks()
					+ ". Make those tasks shorter, or raise spring.task.scheduling.pool.size. With virtual threads, "
					+ "Spring ignores that size, so define a ThreadPoolTaskScheduler bean with more threads");
		}
		// A busy job holds the lock itself, until the store has confirmed its run
		if (job.isBusy() || job.declaredLock().role() != null || job.definition().onMissed() != OnMissed.RUN) {
			return null;
		}
		// Nobody has to act if the holder has died, because its lease expires
		String holder = poller.livingHolder(overdue);
		return (holder == null) ? null
				: new ApplicationWait(subject, "its lock",
						"Instance " + holder + " holds that lock without running the job. If other code uses the lock, "
								+ "release it sooner, or give the job a lock of its own. If the lock has a minHold, "
								+ "make that shorter than the time between two runs");
	}

	private List<String> runningTasks() {
		return this.running.stream().map((call) -> {
			TaskOwner owner = call.handle().owner();
			if (call.handle().isDynamic()) {
				return call.handle().toString();
			}
			return (owner != null) ? owner.method().getDeclaringClass().getName() + "." + owner.method().getName()
					: "a task from code";
		}).distinct().sorted().toList();
	}

}
