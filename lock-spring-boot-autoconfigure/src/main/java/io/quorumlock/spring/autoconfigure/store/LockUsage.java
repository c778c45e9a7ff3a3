package io.quorumlock.spring.autoconfigure.store;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.lock.advice.DefaultLockTemplate;
import io.quorumlock.spring.lock.advice.LockMode;
import io.quorumlock.spring.method.AnnotatedBeans;
import io.quorumlock.template.LockTemplate;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * How sure it is that an application needs locks or roles. Finding that out creates no
 * bean.
 */
public enum LockUsage {

	/** No bean is known to use locks or roles. */
	NONE,

	/**
	 * A bean mentions locks, but may work without getting one. For example, its locks are
	 * only observed, or it has a field for a lock manager that has not been injected.
	 */
	POSSIBLE,

	/**
	 * A method needs a lock or a role, or a bean of the application has been given a bean
	 * through which it takes them. Injections are known only after the beans have been
	 * created.
	 */
	CERTAIN;

	/** Returns the usage of the bean that needs locks most. */
	static LockUsage of(ConfigurableListableBeanFactory beans, LockMode mode) {
		AnnotatedBeans annotated = AnnotatedBeans.definedIn(beans);
		if (annotated.has(LeaderOnly.class) || (mode != LockMode.OBSERVE && annotated.has(DistributedLock.class))
				|| anyBean(beans, (name, type) -> LockApi.provesUsage(type, mode) && isInjected(beans, name))) {
			return CERTAIN;
		}
		return (!annotated.names().isEmpty() || anyBean(beans, (name, type) -> mentionsLocks(type))) ? POSSIBLE : NONE;
	}

	/**
	 * Returns whether an application whose singletons have been created is known to use
	 * locks or roles. This is wider than {@link #CERTAIN}, which cannot grow without
	 * stopping applications that start on an unsupported database. It includes observed
	 * locks, ShedLock's annotations, and lazy beans that ask for the library's API.
	 */
	static boolean isKnown(ConfigurableListableBeanFactory beans) {
		return beans.containsLocalBean("io.quorumlock.shedLockScheduledTasks")
				|| !AnnotatedBeans.definedIn(beans).names().isEmpty()
				|| anyBean(beans, (name, type) -> isOfApplication(beans, name) && usesApi(beans, name, type));
	}

	private static boolean usesApi(ConfigurableListableBeanFactory beans, String name, Class<?> type) {
		// ShutdownOrder lets these depend on the lock manager, which they do not use
		boolean isOrdered = Executor.class.isAssignableFrom(type)
				|| ScheduledAnnotationBeanPostProcessor.class.isAssignableFrom(type);
		if (isOrdered || !beans.containsSingleton(name)) {
			return asksFor(type, LockApi::includes);
		}
		return Stream.of(beans.getDependenciesForBean(name))
			.filter(beans::containsBean)
			.map((dependency) -> beans.getType(dependency, false))
			.anyMatch((given) -> given != null && LockApi.includes(given));
	}

	/** Returns whether any bean has a {@link LeaderOnly} method. */
	public static boolean hasRoles(ConfigurableListableBeanFactory beans) {
		return AnnotatedBeans.definedIn(beans).has(LeaderOnly.class);
	}

	/**
	 * Returns whether a bean of the application has been given a lock manager or the
	 * template.
	 */
	public static boolean locksInCode(ConfigurableListableBeanFactory beans) {
		return isInjected(beans, LockManager.class) || isInjected(beans, LockTemplate.class);
	}

	/**
	 * Returns whether a bean of the application has been given the library's template.
	 */
	public static boolean usesTemplate(ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(LockTemplate.class, false, false))
			.anyMatch((name) -> beans.getSingleton(name) instanceof DefaultLockTemplate && isInjected(beans, name));
	}

	/**
	 * Returns whether a bean of the application has the template or {@link Jobs}, or will
	 * ask for one of them.
	 */
	public static boolean mayNameLocksInCode(ConfigurableListableBeanFactory beans) {
		return isInjected(beans, LockTemplate.class) || isInjected(beans, Jobs.class)
				|| anyBean(beans, (name, type) -> isOfApplication(beans, name)
						&& asksFor(type, (asked) -> asked == LockTemplate.class || asked == Jobs.class));
	}

	/**
	 * Returns whether a test has replaced the store, with the test starter or with a mock
	 * of the lock manager.
	 */
	public static boolean isReplacedByTest(ConfigurableListableBeanFactory beans) {
		return beans.containsBean("io.quorumlock.testLocks")
				|| beans.containsBean("io.quorumlock.lockManagerWithoutStore");
	}

	private static boolean anyBean(ConfigurableListableBeanFactory beans, BiPredicate<String, Class<?>> test) {
		return Stream.of(beans.getBeanDefinitionNames()).anyMatch((name) -> {
			try {
				Class<?> type = beans.getType(name, false);
				return type != null && test.test(name, type);
			}
			catch (RuntimeException | LinkageError ex) {
				// Spring reports a broken class when it creates the bean.
				return false;
			}
		});
	}

	private static boolean mentionsLocks(Class<?> type) {
		return !type.getName().matches("io\\.quorumlock\\.spring\\..*Configuration")
				&& asksFor(type, LockApi::suggestsUsage);
	}

	/** Returns whether a field or a parameter of a class has one of the wanted types. */
	private static boolean asksFor(Class<?> type, Predicate<Class<?>> wanted) {
		Stream<Class<?>> parameters = Stream
			.<Executable>concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
			.flatMap((each) -> Stream.of(each.getParameterTypes()));
		boolean asks = Stream.concat(parameters, Stream.of(type.getDeclaredFields()).map(Field::getType))
			.anyMatch(wanted);
		return asks || (type.getSuperclass() != null && asksFor(type.getSuperclass(), wanted));
	}

	private static boolean isInjected(ConfigurableListableBeanFactory beans, Class<?> type) {
		return Stream.of(beans.getBeanNamesForType(type, false, false)).anyMatch((name) -> isInjected(beans, name));
	}

	private static boolean isInjected(ConfigurableListableBeanFactory beans, String name) {
		return Stream.of(beans.getDependentBeans(name)).anyMatch((user) -> isOfApplication(beans, user));
	}

	private static boolean isOfApplication(ConfigurableListableBeanFactory beans, String name) {
		if (!beans.containsBeanDefinition(name)
				|| !(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
			return false;
		}
		Method factory = definition.getResolvedFactoryMethod();
		Class<?> origin = (factory != null) ? factory.getDeclaringClass() : beans.getType(name, false);
		return origin != null && !origin.getName().startsWith("io.quorumlock.");
	}

}
