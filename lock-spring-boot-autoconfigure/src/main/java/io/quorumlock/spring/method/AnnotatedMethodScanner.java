package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Inspects the annotated methods of all beans at startup, including methods that no proxy
 * can intercept. If it finds mistakes, the application fails to start with one report of
 * all of them.
 */
public final class AnnotatedMethodScanner implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(AnnotatedMethodScanner.class);

	private final ConfigurableListableBeanFactory beanFactory;

	private final List<MethodInspection<?>> inspections;

	private final EarlyBeans earlyBeans;

	private final Set<String> beans = new LinkedHashSet<>();

	private final Set<LeasedMethod> annotated = new LinkedHashSet<>();

	private boolean scanned;

	public AnnotatedMethodScanner(ConfigurableListableBeanFactory beanFactory, List<MethodInspection<?>> inspections,
			EarlyBeans earlyBeans) {
		this.beanFactory = beanFactory;
		this.inspections = List.copyOf(inspections);
		this.earlyBeans = earlyBeans;
	}

	/** Returns the inspection of a type, which knows what the annotations have said. */
	public <T extends MethodInspection<?>> T inspection(Class<T> type) {
		return this.inspections.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
	}

	/** Returns the names of the beans that have the {@link #methods()}. */
	public Set<String> beans() {
		scan();
		return this.beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		scan();
	}

	/**
	 * Inspects the beans, unless that has already been done. Call this method only after
	 * all singletons have been created.
	 */
	public void scan() {
		if (this.scanned) {
			return;
		}
		this.scanned = true;
		// Beans of one class have the same mistakes
		Set<InvalidAnnotation> mistakes = new LinkedHashSet<>();
		for (String name : this.beanFactory.getBeanNamesForType(Object.class)) {
			for (Class<?> type : typesOf(this.beanFactory, name)) {
				scan(name, type, mistakes);
			}
		}
		if (!mistakes.isEmpty()) {
			throw new InvalidAnnotationException(List.copyOf(mistakes));
		}
		this.inspections.forEach(MethodInspection::end);
		this.earlyBeans.end();
		if (!this.annotated.isEmpty()) {
			// Read the class files in the background, so that startup is not delayed
			SimpleAsyncTaskExecutor thread = new SimpleAsyncTaskExecutor("lock-inspection-");
			thread.setDaemon(true);
			thread.execute(() -> this.annotated.stream()
				.map(LeasedMethod::type)
				.distinct()
				.forEach((type) -> SelfCalls.find(type).forEach(logger::warn)));
		}
	}

	/**
	 * Returns the annotated methods of all beans. Call this method only after all
	 * singletons have been created.
	 */
	public List<LeasedMethod> methods() {
		scan();
		return List.copyOf(this.annotated);
	}

	/** Returns the types in which a bean may have annotated methods. */
	public static Set<Class<?>> typesOf(ConfigurableListableBeanFactory beans, String name) {
		Class<?> bean = targetClass(beans, name);
		return (bean != null) ? AnnotatedMethods.typesToSearch(bean) : Set.of();
	}

	// As in Spring's search for event listeners, a scoped proxy stands for its target
	private static @Nullable Class<?> targetClass(ConfigurableListableBeanFactory beans, String name) {
		try {
			String target = ScopedProxyUtils.isScopedTarget(name) ? name : ScopedProxyUtils.getTargetBeanName(name);
			return AutoProxyUtils.determineTargetClass(beans, beans.containsBean(target) ? target : name);
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Cannot determine the class of bean '{}', so its methods are not checked", name, ex);
			return null;
		}
	}

	private void scan(String bean, Class<?> type, Set<InvalidAnnotation> mistakes) {
		for (MethodInspection<?> inspection : this.inspections) {
			try {
				for (Method method : AnnotatedMethods.of(type, inspection.annotationType())) {
					inspect(inspection, bean, type, method, mistakes);
					this.beans.add(bean);
					this.annotated.add(new LeasedMethod(inspection.annotationType(), type, method));
				}
			}
			catch (TypeNotPresentException | LinkageError ex) {
				logger.debug("Cannot read the methods of {}, so they are not checked", type, ex);
			}
		}
	}

	private <D> void inspect(MethodInspection<D> inspection, String bean, Class<?> type, Method method,
			Set<InvalidAnnotation> mistakes) {
		Set<InvalidAnnotation> own = new LinkedHashSet<>();
		D definition = inspection.inspect(type, method, own::add);
		if (own.isEmpty()) {
			this.earlyBeans.check(this.beanFactory, bean, type, method, inspection.annotationType(), own::add);
		}
		mistakes.addAll(own);
		if (!ScopedProxyUtils.isScopedTarget(bean)) {
			inspection.found(definition, bean, type, method);
		}
	}

}
