package io.quorumlock.spring.metrics;

import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.quorumlock.spring.metrics.LockMeters.Tag;
import io.quorumlock.spring.schedule.JobStatus;
import io.quorumlock.spring.schedule.ScheduledRuns;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;

/**
 * Measures how long ago each scheduled method last succeeded on any instance, and for how
 * long it has been paused.
 */
public final class JobMetrics {

	private final MeterRegistry registry;

	private final ScheduledRuns runs;

	public JobMetrics(MeterRegistry registry, ScheduledRuns runs) {
		this.registry = registry;
		this.runs = runs;
	}

	/** Creates the meters, once all methods have been found. */
	@EventListener(ApplicationReadyEvent.class)
	public void onReady() {
		this.runs.status().forEach((job) -> register(job.name()));
	}

	private void register(String name) {
		TimeGauge
			.builder(LockMeters.JOB_PAUSED.getName(), this.runs, TimeUnit.MILLISECONDS,
					(source) -> source.pausedFor(name).toMillis())
			.tag(Tag.JOB.asString(), name)
			.register(this.registry);
		TimeGauge
			.builder(LockMeters.JOB_SUCCESS_AGE.getName(), this.runs, TimeUnit.MILLISECONDS,
					(source) -> source.status()
						.stream()
						.filter((job) -> job.name().equals(name))
						.mapToDouble(JobMetrics::age)
						.findFirst()
						.orElse(Double.NaN))
			.tag(Tag.JOB.asString(), name)
			.register(this.registry);
	}

	private static double age(JobStatus job) {
		return (job.sinceSuccess() != null) ? job.sinceSuccess().toMillis() : Double.NaN;
	}

}
