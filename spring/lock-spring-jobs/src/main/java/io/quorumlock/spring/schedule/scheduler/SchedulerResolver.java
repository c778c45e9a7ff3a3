package io.quorumlock.spring.schedule.scheduler;

import java.time.Clock;
import java.util.Objects;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.TaskSchedulerRouter;

/**
 * Finds the scheduler that runs a task. The registrar usually has only a router, which
 * tells nothing about the schedulers behind it. Thread-safe.
 */
final class SchedulerResolver {

	private final TaskScheduler registered;

	private final Router router = new Router();

	SchedulerResolver(TaskScheduler registered, BeanFactory beans) {
		this.registered = registered;
		this.router.setBeanFactory(beans);
	}

	TaskScheduler of(Runnable task) {
		try {
			return (this.registered instanceof TaskSchedulerRouter) ? this.router.schedulerOf(task) : this.registered;
		}
		catch (BeansException ex) {
			// The application has a router with rules of its own, or Spring is about to
			// report the mistake
			return this.registered;
		}
	}

	Clock clockOf(Runnable task) {
		TaskScheduler scheduler = of(task);
		// A wrapper need not pass on the question for the clock
		for (TaskScheduler inner = scheduler; inner != null; inner = SchedulerFields.delegateOf(inner)) {
			scheduler = inner;
		}
		// A mock has no clock
		return Objects.requireNonNullElseGet(scheduler.getClock(), Clock::systemDefaultZone);
	}

	/** Returns the scheduler within any proxies and wrappers. */
	static TaskScheduler unwrap(TaskScheduler scheduler) {
		TaskScheduler inner = (AopProxyUtils.getSingletonTarget(scheduler) instanceof TaskScheduler target) ? target
				: SchedulerFields.delegateOf(scheduler);
		return (inner != null) ? unwrap(inner) : scheduler;
	}

	/** Chooses the scheduler of a task exactly as Spring does. */
	private static final class Router extends TaskSchedulerRouter {

		TaskScheduler schedulerOf(Runnable task) {
			try {
				return determineTargetScheduler(task);
			}
			finally {
				destroy();
			}
		}

	}

}
