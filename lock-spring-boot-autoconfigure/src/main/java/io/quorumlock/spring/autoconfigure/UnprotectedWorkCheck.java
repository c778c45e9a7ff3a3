package io.quorumlock.spring.autoconfigure;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.AnnotatedBeans;
import io.quorumlock.spring.method.AnnotatedMethods;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.ProxyInterceptionCheck;
import io.quorumlock.spring.method.UnappliedAnnotationFinder;
import io.quorumlock.spring.method.call.ReturnedWorkCheck;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Warns of work that runs without the lock or the role that its annotation asks for. The
 * classes of the bean definitions are checked at startup, and any other class when Spring
 * creates its first object. Thread-safe.
 */
final class UnprotectedWorkCheck {

	private static final Logger logger = Loggers.get(UnprotectedWorkCheck.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

	private final ConfigurableListableBeanFactory beans;

	private final AnnotatedBeans scanned;

	UnprotectedWorkCheck(ConfigurableListableBeanFactory beans, AnnotatedBeans scanned) {
		this.beans = beans;
		this.scanned = scanned;
	}

	void checkDefinitions() {
		this.scanned.types().forEach(this::check);
		for (String bean : this.scanned.names()) {
			if (this.beans.containsBeanDefinition(bean)
					&& this.beans.getMergedBeanDefinition(bean) instanceof AbstractBeanDefinition definition) {
				for (LeasedMethod method : this.scanned.methodsOf(bean)) {
					checkCallback(method, "init", definition.getInitMethodNames());
					checkCallback(method, "destroy", definition.getDestroyMethodNames());
				}
			}
		}
	}

	/** Checks a class, unless that has been done. */
	void check(Class<?> type) {
		if (!this.checked.add(type)) {
			return;
		}
		try {
			UnappliedAnnotationFinder.find(type).forEach(this::warn);
			for (LeasedMethod method : AnnotatedMethods.of(type)) {
				checkWovenAsync(method);
				if (!this.scanned.types().contains(type)) {
					checkLate(method);
				}
			}
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Cannot read the methods of {}, so they are not checked", type, ex);
		}
	}

	/** Makes up for the scan, which has not seen the class of the method. */
	private void checkLate(LeasedMethod method) {
		new ProxyInterceptionCheck(ProxyMode.of(this.beans)).check(method.annotationType(), method.type(),
				method.method(), (mistake) -> warn(mistake.toString()));
		if (this.scanned.methods().stream().noneMatch((known) -> hasWarningFor(known, method))) {
			ReturnedWorkCheck.warning(method).ifPresent(this::warn);
		}
	}

	/** Returns whether the scan has warned of the method under a related type. */
	private static boolean hasWarningFor(LeasedMethod known, LeasedMethod method) {
		return (known.type().isAssignableFrom(method.type()) || method.type().isAssignableFrom(known.type()))
				&& known.method().getName().equals(method.method().getName())
				&& ReturnedWorkCheck.warning(known).isPresent();
	}

	private void checkCallback(LeasedMethod method, String kind, String @Nullable [] names) {
		if (method.method().getParameterCount() == 0 && ObjectUtils.containsElement(names, method.method().getName())
				&& AnnotatedElementUtils.hasAnnotation(method.method(), method.annotationType())) {
			warn(method + " is the " + kind + " method of its bean. Spring calls it without the proxy, so @"
					+ method.annotationType().getSimpleName() + " has no effect on that call. Remove " + kind
					+ "Method from the bean's definition. "
					+ ((method.annotationType() == DistributedLock.class || kind.equals("destroy"))
							? "Call the method from another bean instead" : ProxyInterceptionCheck.RUN_ON_GRANT));
		}
	}

	/**
	 * Checks for an {@code @Async} that is woven into the method, and so runs inside the
	 * proxy. A method that returns a future keeps its lease until the work has ended.
	 */
	private void checkWovenAsync(LeasedMethod leased) {
		Method method = leased.method();
		if (method.getReturnType() == void.class
				&& (method.isAnnotationPresent(Async.class)
						|| method.getDeclaringClass().isAnnotationPresent(Async.class))
				&& this.beans.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME)
				&& isWoven(method)) {
			warn(leased + " has an @Async that AspectJ has woven into it, so the method only submits its work, which "
					+ "then runs without the protection of @" + leased.annotationType().getSimpleName()
					+ ". Move @Async to a method of another bean that calls this method");
		}
	}

	// AspectJ moves the body of a method with an around advice into a method of this name
	private static boolean isWoven(Method method) {
		return Stream.of(ReflectionUtils.getDeclaredMethods(method.getDeclaringClass()))
			.anyMatch((each) -> each.getName().startsWith(method.getName() + "_aroundBody"));
	}

	private void warn(String message) {
		this.warnOnce.about(message).log(message);
	}

}
