package io.quorumlock.verification.jobs.scheduler;

import java.time.Duration;
import java.util.List;

import io.quorumlock.job.Jobs;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.status.HeldLock;
import io.quorumlock.testkit.Await;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;

import static org.assertj.core.api.Assertions.assertThat;

/** One instance of a {@link Deployment}. */
record Instance(ConfigurableApplicationContext context, Probe probe) {

	/** Starts the context, and publishes the events that Spring Boot would. */
	void start() {
		this.context.refresh();
		this.context.publishEvent(
				new ApplicationReadyEvent(new SpringApplication(), new String[0], this.context, Duration.ZERO));
		AvailabilityChangeEvent.publish(this.context, ReadinessState.ACCEPTING_TRAFFIC);
	}

	Jobs jobs() {
		return this.context.getBean(Jobs.class);
	}

	/**
	 * Waits until Spring's scheduler has called each task of a method, whether the
	 * library let it run or not.
	 */
	void awaitTick(String method) {
		List<Task> tasks = this.context.getBean(ScheduledTaskHolder.class)
			.getScheduledTasks()
			.stream()
			.map(ScheduledTask::getTask)
			.filter((task) -> task.toString().endsWith(method))
			.toList();
		assertThat(tasks).isNotEmpty();
		tasks.forEach((task) -> Await.until("the scheduler has called " + task,
				() -> List.of(Status.SUCCESS, Status.ERROR).contains(task.getLastExecutionOutcome().status())));
	}

	JobStatus status(String job) {
		return this.context.getBean(JobCoordinator.class).readStatus(job).join();
	}

	/** Waits until the history of a job has exactly these outcomes, the latest first. */
	void awaitHistory(String job, HistoryEntry.Outcome... outcomes) {
		Await.until("the runs of '" + job + "' are " + List.of(outcomes),
				() -> status(job).runs().stream().map(HistoryEntry::outcome).toList(),
				(seen) -> seen.equals(List.of(outcomes)));
	}

	/** Ends a lease of this instance as its expiry would, while the work goes on. */
	void lose(String lock) {
		var monitor = this.context.getBean(QuorumLockManager.class).engine().monitor();
		HeldLock held = monitor.heldLocks()
			.toCompletableFuture()
			.join()
			.locks()
			.stream()
			.filter((each) -> each.lock().name().equals(lock))
			.findFirst()
			.orElseThrow();
		assertThat(monitor.forceRelease(held.lock(), held.token()).toCompletableFuture().join()).isTrue();
	}

	void close() {
		this.context.close();
	}

}
