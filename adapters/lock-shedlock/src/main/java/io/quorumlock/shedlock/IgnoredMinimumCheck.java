package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.Schedule;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.scheduling.support.CronExpression;

/**
 * Warns of a job whose {@code lockAtLeastFor} is longer than its period. With ShedLock,
 * that attribute decides how often the method runs, whereas a job ignores it.
 */
final class IgnoredMinimumCheck {

	private static final Logger logger = Loggers.get(IgnoredMinimumCheck.class);

	/** A fixed time without a zone, so that no change of the clocks shortens a period. */
	private static final LocalDateTime START = LocalDateTime.of(2024, 1, 1, 0, 0);

	/** How many scheduled times of a cron expression are compared. */
	private static final int TIMES = 100;

	private IgnoredMinimumCheck() {
	}

	static void check(JobDefinition job, Duration lockAtLeastFor) {
		if (lockAtLeastFor.isZero()) {
			return;
		}
		Optional<Duration> period = job.schedules()
			.stream()
			.flatMap((schedule) -> Stream.ofNullable(shortestPeriod(schedule)))
			.min(Duration::compareTo);
		if (period.isPresent() && lockAtLeastFor.compareTo(period.get()) > 0) {
			logger.atWarn()
				.addKeyValue("job", job.name())
				.log("Scheduled method {} {} more often than with ShedLock: its lockAtLeastFor, {}, is longer than "
						+ "its period, {}, and this library ignores that attribute. Change @Scheduled to the period "
						+ "that you want, and set lockAtLeastFor to less than that period", job.name(),
						job.isBesideShedLock() ? "will, once 'lock.shedlock.also' is removed, run" : "runs",
						lockAtLeastFor, period.get());
		}
	}

	private static @Nullable Duration shortestPeriod(Schedule schedule) {
		if (schedule instanceof Schedule.Periodic periodic) {
			return periodic.period();
		}
		return (schedule instanceof Schedule.Cron cron) ? shortestPeriod(cron.expression()) : null;
	}

	private static @Nullable Duration shortestPeriod(CronExpression expression) {
		Duration shortest = null;
		LocalDateTime time = expression.next(START);
		for (int i = 0; i < TIMES && time != null; i++) {
			LocalDateTime next = expression.next(time);
			if (next != null && (shortest == null || Duration.between(time, next).compareTo(shortest) < 0)) {
				shortest = Duration.between(time, next);
			}
			time = next;
		}
		return shortest;
	}

}
