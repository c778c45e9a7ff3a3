package io.quorumlock.spring.metrics.binder;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.spring.metrics.LockMeters.Tag;
import io.quorumlock.spring.schedule.polling.JobListener;
import io.quorumlock.spring.schedule.polling.JobStatusAssembler;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.JobFailureRule;
import io.quorumlock.time.Ticker;

import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * The meters of scheduled jobs. The gauges describe a job on all instances, and a scrape
 * never asks the store for them. The timer counts the runs of this instance. The dynamic
 * jobs of one name share their meters.
 */
public final class JobMetrics implements JobListener, SmartInitializingSingleton {

	private final MeterRegistry registry;

	private final JobCoordinator coordinator;

	private final Ticker ticker;

	/** The engine's thread may end a run, and must not wait for the registry. */
	private final Map<List<String>, Timer> timers = new ConcurrentHashMap<>();

	public JobMetrics(MeterRegistry registry, JobCoordinator coordinator, Ticker ticker) {
		this.registry = registry;
		this.coordinator = coordinator;
		this.ticker = ticker;
	}

	/**
	 * Starts to listen before Spring starts the scheduler, so that every run is counted.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		this.coordinator.addListener(this);
	}

	@Override
	public void added(String job) {
		timeGauge(LockMeters.JOB_SUCCESS_AGE, job,
				(status) -> Optional.ofNullable(status.sinceSuccess())
					.map((since) -> (double) since.toMillis())
					.orElse(Double.NaN));
		timeGauge(LockMeters.JOB_OVERDUE, job,
				(status) -> Optional.ofNullable(status.overdue()).map(JobMetrics::positiveMillis).orElse(0.0));
		timeGauge(LockMeters.JOB_PAUSED, job,
				(status) -> Optional.ofNullable(status.pause())
					.map((pause) -> positiveMillis(Duration.between(pause.since(), this.ticker.now())))
					.orElse(0.0));
		Gauge
			.builder(LockMeters.JOB_FAILURES.getName(), this.coordinator,
					read(job, (status) -> JobFailureRule.of(status.runs()).size()))
			.tag(Tag.JOB.asString(), job)
			.register(this.registry);
		// A monitoring system would not see an increase in a timer that the first run
		// creates
		EnumSet.complementOf(EnumSet.of(Outcome.RUNNING)).forEach((outcome) -> timer(job, outcome));
	}

	@Override
	public void ended(String job, Outcome outcome, Duration duration) {
		timer(job, outcome).record(duration.isNegative() ? Duration.ZERO : duration);
	}

	private Timer timer(String job, Outcome outcome) {
		List<String> key = List.of(job, outcome.name());
		Timer timer = this.timers.get(key);
		if (timer == null) {
			timer = this.registry.timer(LockMeters.JOB_RUNS.getName(), Tag.JOB.asString(), job, Tag.OUTCOME.asString(),
					LockMeters.value(outcome));
			this.timers.put(key, timer);
		}
		return timer;
	}

	private void timeGauge(LockMeters meter, String job, ToDoubleFunction<JobStatusAssembler> millis) {
		TimeGauge.builder(meter.getName(), this.coordinator, TimeUnit.MILLISECONDS, read(job, millis))
			.tag(Tag.JOB.asString(), job)
			.register(this.registry);
	}

	/**
	 * Returns the highest value among the jobs of a name. There may be none, because
	 * dynamic jobs are cancelled, and because a method stops being a job when a second
	 * bean of its class appears.
	 */
	private static ToDoubleFunction<JobCoordinator> read(String job, ToDoubleFunction<JobStatusAssembler> value) {
		return (coordinator) -> coordinator.registry()
			.ofGroup(job)
			.stream()
			.mapToDouble((poller) -> value.applyAsDouble(poller.assembler()))
			.filter((each) -> !Double.isNaN(each))
			.max()
			.orElse(Double.NaN);
	}

	/**
	 * Returns at least one millisecond. Zero is reserved for "not paused" or "not
	 * overdue", even if another instance's clock is ahead.
	 */
	private static double positiveMillis(Duration duration) {
		return (double) Math.max(1, duration.toMillis());
	}

}
