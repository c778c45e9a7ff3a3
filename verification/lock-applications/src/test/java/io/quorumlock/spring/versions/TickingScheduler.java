package io.quorumlock.spring.versions;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * A scheduler that also lets a test fire its fixed-rate tasks. Every version takes such a
 * call for one of the scheduler.
 */
@SuppressWarnings("serial")
class TickingScheduler extends ThreadPoolTaskScheduler {

	private final List<Runnable> tasks = new CopyOnWriteArrayList<>();

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
		this.tasks.add(task);
		return super.scheduleAtFixedRate(task, startTime, period);
	}

	/** Runs the task of a method on the calling thread. */
	void tick(String method) {
		this.tasks.stream().filter((task) -> task.toString().endsWith("." + method)).findFirst().orElseThrow().run();
	}

}
