package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.job.Jobs;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One of several {@link JobInstances}, as a test operates it.
 */
record JobInstance(ConfigurableApplicationContext context) {

	/** Publishes the events with which Spring Boot ends the start of an application. */
	JobInstance ready() {
		this.context.publishEvent(
				new ApplicationReadyEvent(new SpringApplication(), new String[0], this.context, Duration.ZERO));
		AvailabilityChangeEvent.publish(this.context, ReadinessState.ACCEPTING_TRAFFIC);
		return this;
	}

	/** Calls all scheduled methods on this thread, in the way of Spring's scheduler. */
	void tick() {
		bean(ScheduledTaskHolder.class).getScheduledTasks().forEach((task) -> task.getTask().getRunnable().run());
	}

	/** Saves a run of a method as if it had been the last one on any instance. */
	void saveRun(String method, String lock, Instant time) throws InterruptedException {
		try (Lease lease = bean(LockManager.class).acquire(LeaseRequest.of(lock))) {
			lease.checkpoint(runs().find(method).job().name())
				.save(new Run(time, time, time, time, "former").text(), Run.RETENTION);
		}
	}

	/**
	 * Ends a lease of this instance as its expiry would, while the work under it goes on.
	 */
	void lose(Lease lease) {
		assertThat(bean(QuorumLockManager.class).engine()
			.monitor()
			.forceRelease(lease.lock(), lease.fencingToken())
			.toCompletableFuture()
			.join()).isTrue();
	}

	/** Stops renewing leases without releasing them, as a process does that is killed. */
	void die() {
		bean(QuorumLockManager.class).close(Duration.ZERO);
	}

	void stop() {
		this.context.close();
	}

	/** Waits until the latest run of a method has an outcome, and returns that run. */
	PastRun awaitOutcome(String method, PastRun.Outcome outcome) {
		AtomicReference<PastRun> latest = new AtomicReference<>();
		Await.until("the run is " + outcome, () -> {
			status(method).runs().stream().findFirst().ifPresent(latest::set);
			return latest.get() != null && latest.get().outcome() == outcome;
		});
		return latest.get();
	}

	JobStatus status(String method) {
		return runs().readStatus(method).join();
	}

	Jobs jobs() {
		return bean(Jobs.class);
	}

	ScheduledRuns runs() {
		return bean(ScheduledRuns.class);
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

}
