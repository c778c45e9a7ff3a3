package com.example.migrating.rollout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;

/**
 * A scheduler whose cron tasks run when the test says so. Other tasks run as usual, such
 * as those with which the library catches up a run.
 */
@SuppressWarnings("serial")
final class ManualScheduler extends ThreadPoolTaskScheduler {

	private final List<Runnable> cronTasks = new CopyOnWriteArrayList<>();

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		if (!(trigger instanceof CronTrigger)) {
			return super.schedule(task, trigger);
		}
		this.cronTasks.add(task);
		return schedule(task, getClock().instant().plus(Duration.ofDays(1)));
	}

	/** Runs the cron tasks on the calling thread. */
	void tick() {
		this.cronTasks.forEach(Runnable::run);
	}

}
