package io.quorumlock.spring.schedule;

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
import io.quorumlock.spring.method.InvalidAnnotation;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/** Reads when a method is scheduled, as Spring does. */
public final class ScheduledJobReader {

	private static final char REPLACEMENT = '_';

	private final StringValueResolver values;

	public ScheduledJobReader(StringValueResolver values) {
		this.values = values;
	}

	/**
	 * Whether the scheduler only starts a method, which then runs on a thread of its own.
	 * It is not told apart from other calls there, so it runs on every instance.
	 */
	public static boolean isAsync(Class<?> type, Method method) {
		return !annotations(method).isEmpty() && (isPresent(method, Async.class) || isPresent(type, Async.class));
	}

	/** Spring does not look at the methods that this one overrides or implements. */
	static Set<Scheduled> annotations(Method method) {
		return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
	}

	private static boolean isPresent(AnnotatedElement element, Class<? extends Annotation> annotation) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).isPresent(annotation);
	}

	/** Returns {@code null} if the method is not called again and again. */
	public @Nullable ScheduledJob read(Class<?> type, Method method, OnMissed onMissed,
			Consumer<InvalidAnnotation> mistakes) {
		if (isAsync(type, method)) {
			return null;
		}
		try {
			List<Schedule> schedules = annotations(method).stream()
				.flatMap((annotation) -> Stream.ofNullable(schedule(annotation)))
				.toList();
			return schedules.isEmpty() ? null : new ScheduledJob(name(type, method), schedules, onMissed);
		}
		catch (IllegalArgumentException ex) {
			mistakes.accept(InvalidAnnotation.of(type, method, "its @Scheduled cannot be read: " + ex.getMessage(),
					"Correct the cron expression, the zone or the duration"));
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
	 * Nodes know the job by this name, so it is made of the characters that they allow.
	 * The class is the one in the source, as Spring replaces that of a configuration.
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
