package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.store.LockUsage;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Warns of dynamic jobs, and of scheduled methods with a lock or a role, that never run
 * because scheduling is not enabled in their application context.
 */
final class SchedulingCheck {

	/** The property that {@code @SpringBootTest} adds to the environment. */
	private static final String IN_TEST = "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

	private static final Logger logger = Loggers.get(SchedulingCheck.class);

	private SchedulingCheck() {
	}

	static void check(List<LeasedMethod> leased, ConfigurableListableBeanFactory beans, Environment environment) {
		if (!lacksScheduling(beans, environment)) {
			return;
		}
		List<LeasedMethod> methods = leased.stream().filter((method) -> hasSchedule(method, beans)).toList();
		if (!methods.isEmpty()) {
			logger.warn("Scheduling is not enabled, so Spring never calls these @Scheduled methods: {}. "
					+ "Add @EnableScheduling to a configuration class in the context of these beans. If this instance "
					+ "is meant to run no jobs, ignore this warning", LeasedMethod.describe(methods));
		}
	}

	/** Returns the check for the first job that is passed to {@code Jobs.schedule}. */
	static Consumer<LockName> ofDynamicJobs(ConfigurableApplicationContext context) {
		AtomicBoolean checked = new AtomicBoolean();
		return (job) -> {
			if (!checked.getAndSet(true) && lacksScheduling(context.getBeanFactory(), context.getEnvironment())) {
				logger.warn("Scheduling is not enabled, so the jobs of Jobs.schedule(), such as '{}', never run on "
						+ "this instance. Add @EnableScheduling to a configuration class in the context of the Jobs "
						+ "bean. If this instance is meant to run no jobs, ignore this warning", job.name());
			}
		};
	}

	private static boolean lacksScheduling(ConfigurableListableBeanFactory beans, Environment environment) {
		// Tests often leave scheduling out, and run the jobs themselves
		return !LockUsage.isReplacedByTest(beans) && !environment.containsProperty(IN_TEST)
				&& !BeanNames.hasLocal(beans, ScheduledAnnotationBeanPostProcessor.class);
	}

	private static boolean hasSchedule(LeasedMethod method, ConfigurableListableBeanFactory beans) {
		JobDefinition job = JobConfiguration.schedules(beans)
			.read(method.type(), method.method(), OnMissed.SKIP, (reported) -> {
			});
		return (job != null) ? job.isEnabled() : !TaskOwners.annotations(method.method()).isEmpty();
	}

}
