package io.quorumlock.spring.schedule.scheduler;

import java.lang.reflect.Constructor;
import java.util.Objects;

import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/**
 * Builds the decorator for work that runs outside a scheduler, such as the items of a
 * job. The work gets the same context as the scheduler's own tasks: the scheduler's
 * {@link TaskDecorator}, and the security context of the thread that submits the work.
 */
public final class WorkDecorators {

	private static final String SECURITY = "org.springframework.security.concurrent.DelegatingSecurityContextRunnable";

	private WorkDecorators() {
	}

	/** Registers the reflection that this package needs in a native image. */
	public static void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		ForeignField.SCHEDULER_DECORATOR.registerHint(hints, loader);
		ForeignField.SCHEDULER_DELEGATE.registerHint(hints, loader);
		ForeignField.CRON_ZONE.registerHint(hints, loader);
		hints.reflection().registerTypeIfPresent(loader, SECURITY, MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
	}

	static TaskDecorator of(TaskScheduler scheduler, ConfigurableListableBeanFactory beans) {
		TaskDecorator decorator = decoratorOf(scheduler, beans);
		ClassLoader loader = beans.getBeanClassLoader();
		Constructor<?> secured = ClassUtils.isPresent(SECURITY, loader)
				? ClassUtils.getConstructorIfAvailable(ClassUtils.resolveClassName(SECURITY, loader), Runnable.class)
				: null;
		return (secured == null) ? decorator
				: (work) -> decorator.decorate((Runnable) BeanUtils.instantiateClass(secured, work));
	}

	private static TaskDecorator decoratorOf(Object scheduler, ConfigurableListableBeanFactory beans) {
		Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(scheduler), scheduler);
		TaskDecorator decorator = SchedulerFields.decoratorOf(target);
		if (decorator != null) {
			return decorator;
		}
		TaskScheduler inner = SchedulerFields.delegateOf(target);
		if (inner != null) {
			return decoratorOf(inner, beans);
		}
		// The scheduler's type is unknown. Use the bean that Spring Boot would give to
		// its own scheduler
		return beans.getBeanProvider(TaskDecorator.class).getIfUnique(() -> (work) -> work);
	}

}
