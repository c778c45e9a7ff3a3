package io.quorumlock.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Warns at startup of Resilience4j annotations that separate a method from its lease.
 * That happens only to methods that return a future. Other methods stay on the caller's
 * thread, or carry the lease in the Reactor context.
 */
final class Resilience4jCheck {

	private static final Logger logger = Loggers.get(Resilience4jCheck.class);

	private static final String PACKAGE = "io.github.resilience4j.";

	private static final String OTHER_THREAD = "on another thread, where Lease.current() and nested calls do not find "
			+ "the lease and transactions are not fenced";

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final ConfigurableListableBeanFactory beans;

	Resilience4jCheck(ConfigurableListableBeanFactory beans) {

		this.beans = beans;
	}

	void check(List<LeasedMethod> methods) {
		methods.stream()
			.filter((method) -> ReturnStyle.of(method.method()) == ReturnStyle.STAGE)
			.flatMap((method) -> Stream.ofNullable(warning(method)))
			.distinct()
			.forEach(logger::warn);
	}

	private @Nullable String warning(LeasedMethod method) {
		boolean isScheduled = !TaskOwners.annotations(method.method()).isEmpty();
		List<String> problems = new ArrayList<>();
		if (position(method, "TimeLimiter") == Position.INSIDE) {
			problems.add("@TimeLimiter ends the lease at its timeout, while the work still runs");
		}
		if (position(method, "Retry") == Position.INSIDE) {
			problems.add("@Retry repeats the method " + OTHER_THREAD);
		}
		Position bulkhead = position(method, "Bulkhead");
		if (bulkhead != Position.ABSENT && hasThreadPool(method)) {
			if (bulkhead == Position.INSIDE) {
				problems.add("@Bulkhead runs the method " + OTHER_THREAD);
			}
			else if (isScheduled) {
				problems
					.add("@Bulkhead takes the call off the scheduler's thread, so it does not count as a job's run");
			}
		}
		if (problems.isEmpty()) {
			return null;
		}
		return method + " is not protected beside Resilience4j: " + String.join("; ", problems) + ". "
				+ (isScheduled ? "Remove these annotations from the scheduled method"
						: "Move the annotations of Resilience4j to a method of another bean that calls this method");
	}

	private static boolean hasThreadPool(LeasedMethod method) {
		return annotation(method, "Bulkhead").getValue("type").orElse("").toString().equals("THREADPOOL");
	}

	private Position position(LeasedMethod method, String name) {
		String aspectType = PACKAGE + "spring6." + name.toLowerCase(Locale.ROOT) + ".configure." + name + "Aspect";
		ClassLoader loader = this.beans.getBeanClassLoader();
		if (!annotation(method, name).isPresent()) {
			return Position.ABSENT;
		}
		boolean isKnown = ClassUtils.isPresent(aspectType, loader);
		Object aspect = isKnown
				? this.beans.getBeanProvider(ClassUtils.resolveClassName(aspectType, loader)).getIfUnique() : null;
		if (!(aspect instanceof Ordered ordered)) {
			// If the class is there but has no bean, the annotation has no effect
			if (!isKnown || aspect != null) {
				this.warnOnce.atWarn()
					.log("{} has @{} of Resilience4j, whose aspect {} cannot be found or has no order. The library "
							+ "therefore cannot check that this and similar methods keep their leases. Move the "
							+ "annotations of Resilience4j to a method of another bean that calls this method", method,
							name, aspectType);
			}
			return Position.ABSENT;
		}
		String advisor = (method.annotationType() == LeaderOnly.class) ? "io.quorumlock.leaderOnlyAdvisor"
				: "io.quorumlock.distributedLockAdvisor";
		return (ordered.getOrder() < this.beans.getBean(advisor, Ordered.class).getOrder()) ? Position.OUTSIDE
				: Position.INSIDE;
	}

	private static MergedAnnotation<?> annotation(LeasedMethod method, String name) {
		String type = PACKAGE + name.toLowerCase(Locale.ROOT) + ".annotation." + name;
		MergedAnnotation<?> own = MergedAnnotations.from(method.method(), SearchStrategy.TYPE_HIERARCHY).get(type);
		return own.isPresent() ? own : MergedAnnotations.from(method.type(), SearchStrategy.TYPE_HIERARCHY).get(type);
	}

	/** Where an annotation takes effect, seen from the lease. */
	private enum Position {

		ABSENT, OUTSIDE, INSIDE

	}

}
