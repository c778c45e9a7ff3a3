package io.quorumlock.spring.schedule.timing;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.JobName;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * Reads the {@link JobDefinition} of a method from its annotations. The schedules that it
 * reads only describe the job until Spring has made a task for the method. From then on,
 * they come from {@link TaskSchedules}.
 */
public final class JobDefinitionReader {

	private static final char REPLACEMENT = '_';

	private final StringValueResolver values;

	public JobDefinitionReader(StringValueResolver values) {
		this.values = values;
	}

	/**
	 * Returns whether a scheduled method is also {@code @Async}. Such a method runs on a
	 * thread where the scheduler's call cannot be told from other calls. It is therefore
	 * not a job, and runs on every instance.
	 */
	public static boolean isScheduledAndAsync(Class<?> type, Method method) {
		return !TaskOwners.annotations(method).isEmpty()
				&& (isPresent(method, Async.class) || isPresent(type, Async.class));
	}

	/** Returns whether a method has ShedLock's annotation, which need not be loadable. */
	public static boolean hasSchedulerLock(Method method) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.isPresent("net.javacrumbs.shedlock.spring.annotation.SchedulerLock");
	}

	private static boolean isPresent(AnnotatedElement element, Class<? extends Annotation> annotation) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).isPresent(annotation);
	}

	/**
	 * Reads the job of a method.
	 * @return the job, which has no schedules if its cron is disabled, or {@code null} if
	 * the method has no repeating schedule or is asynchronous
	 */
	public @Nullable JobDefinition read(Class<?> type, Method method, OnMissed onMissed,
			Consumer<InvalidAnnotation> mistakes) {
		if (isScheduledAndAsync(type, method)) {
			return null;
		}
		Set<Scheduled> annotations = TaskOwners.annotations(method);
		try {
			List<Schedule> schedules = annotations.stream()
				.flatMap((annotation) -> Stream.ofNullable(schedule(annotation)))
				.toList();
			boolean isJob = !schedules.isEmpty()
					|| annotations.stream().anyMatch((each) -> Scheduled.CRON_DISABLED.equals(resolve(each.cron())));
			return isJob
					? new JobDefinition(name(type, method), explicitName(type, method, mistakes), schedules, onMissed)
					: null;
		}
		catch (IllegalArgumentException ex) {
			mistakes.accept(InvalidAnnotation.of(type, method, "its @Scheduled cannot be read: " + ex.getMessage(),
					"Correct the cron expression, the zone or the duration"));
			return null;
		}
	}

	/**
	 * Returns the job of a method that is called by a task which was registered in code.
	 */
	public JobDefinition inCode(Class<?> type, Method method, Schedule schedule) {
		return new JobDefinition(name(type, method), explicitName(type, method, (mistake) -> {
			throw new InvalidAnnotationException(List.of(mistake));
		}), List.of(schedule), OnMissed.SKIP);
	}

	/**
	 * Returns whether the present properties disable all repeating schedules of a method,
	 * so that Spring makes no task for them.
	 */
	public boolean isSwitchedOff(Method method) {
		return TaskOwners.annotations(method).stream().allMatch((annotation) -> schedule(annotation) == null);
	}

	private @Nullable String explicitName(Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes) {
		JobName annotation = AnnotatedElementUtils.findMergedAnnotation(method, JobName.class);
		try {
			return (annotation != null) ? LockName.requireLegal("job name", resolve(annotation.value())) : null;
		}
		catch (IllegalArgumentException ex) {
			mistakes.accept(InvalidAnnotation.of(type, method, "its @JobName cannot be used: " + ex.getMessage(),
					"Write a name such as \"invoices\""));
			return null;
		}
	}

	private @Nullable Schedule schedule(Scheduled annotation) {
		String cron = resolve(annotation.cron());
		if (StringUtils.hasText(cron)) {
			String zone = resolve(annotation.zone());
			return Scheduled.CRON_DISABLED.equals(cron) ? null
					: new Schedule.Cron(CronExpression.parse(cron), StringUtils.hasText(zone)
							? StringUtils.parseTimeZoneString(zone).toZoneId() : ZoneId.systemDefault());
		}
		Duration rate = duration(annotation.fixedRate(), annotation.fixedRateString(), annotation.timeUnit());
		if (rate != null) {
			return new Schedule.Rate(rate);
		}
		Duration delay = duration(annotation.fixedDelay(), annotation.fixedDelayString(), annotation.timeUnit());
		return (delay != null) ? new Schedule.Delay(delay) : null;
	}

	private String resolve(String text) {
		String resolved = this.values.resolveStringValue(text);
		return (resolved != null) ? resolved : "";
	}

	private @Nullable Duration duration(long value, String text, TimeUnit unit) {
		if (value >= 0) {
			return Duration.of(value, unit.toChronoUnit());
		}
		String resolved = resolve(text);
		return resolved.isEmpty() ? null : DurationFormatterUtils.detectAndParse(resolved,
				DurationFormat.Unit.fromChronoUnit(unit.toChronoUnit()));
	}

	/**
	 * Returns the class and method name under which the store knows the job, made of the
	 * characters that the store allows. It uses the application's own class, not the
	 * subclass that Spring generates for a configuration class.
	 */
	private static String name(Class<?> type, Method method) {
		StringBuilder name = new StringBuilder(ClassUtils.getUserClass(type).getName()).append('.')
			.append(method.getName());
		for (int i = 0; i < name.length(); i++) {
			char character = name.charAt(i);
			if (character > 'z' || !(Character.isLetterOrDigit(character) || character == '.')) {
				name.setCharAt(i, REPLACEMENT);
			}
		}
		return name.substring(Math.max(0, name.length() - LockName.MAX_NAME_LENGTH));
	}

}
