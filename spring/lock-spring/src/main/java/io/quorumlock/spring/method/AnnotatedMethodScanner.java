package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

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

	private static final Logger logger = Loggers.get(AnnotatedMethodScanner.class);

	private final ConfigurableListableBeanFactory beanFactory;

	private final List<MethodInspection<?>> inspections;

	private final EarlyBeanDetector earlyBeans;

	private @Nullable AnnotatedBeans index;

	public AnnotatedMethodScanner(ConfigurableListableBeanFactory beanFactory, List<MethodInspection<?>> inspections,
			EarlyBeanDetector earlyBeans) {
		this.beanFactory = beanFactory;
		this.inspections = List.copyOf(inspections);
		this.earlyBeans = earlyBeans;
	}

	/** Returns the inspection of a type, which knows what the annotations have said. */
	public <T extends MethodInspection<?>> T inspection(Class<T> type) {
		return this.inspections.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
	}

	/** Returns the way to the classes that the scan may not have seen. */
	public CreatedClassTracker createdClasses() {
		return this.earlyBeans.classes();
	}

	@Override
	public void afterSingletonsInstantiated() {
		scan();
	}

	/**
	 * Inspects the beans, unless that has already been done, and returns their index.
	 * Call this method only after all singletons have been created.
	 */
	public AnnotatedBeans scan() {
		AnnotatedBeans beans = this.index;
		if (beans == null) {
			beans = AnnotatedBeans.createdIn(this.beanFactory, true);
			this.index = beans;
			inspect(beans);
		}
		return beans;
	}

	private void inspect(AnnotatedBeans beans) {
		beans.requireWellFormed();
		// Beans of one class have the same mistakes
		Set<InvalidAnnotation> mistakes = new LinkedHashSet<>();
		for (String bean : beans.names()) {
			for (LeasedMethod method : beans.methodsOf(bean)) {
				for (MethodInspection<?> inspection : this.inspections) {
					if (inspection.annotationType() == method.annotationType()) {
						inspect(inspection, bean, method.type(), method.method(), mistakes);
					}
				}
			}
		}
		if (!mistakes.isEmpty()) {
			throw new InvalidAnnotationException(List.copyOf(mistakes));
		}
		this.inspections.forEach(MethodInspection::end);
		this.earlyBeans.end();
		if (!beans.names().isEmpty()) {
			// Read the class files in the background, so that startup is not delayed
			SimpleAsyncTaskExecutor thread = new SimpleAsyncTaskExecutor("lock-inspection-");
			thread.setDaemon(true);
			thread.execute(() -> beans.methods()
				.stream()
				.map(LeasedMethod::type)
				.distinct()
				.forEach((type) -> SelfCallFinder.find(type).forEach(logger::warn)));
		}
	}

	private <D> void inspect(MethodInspection<D> inspection, String bean, Class<?> type, Method method,
			Set<InvalidAnnotation> mistakes) {
		try {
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
		catch (TypeNotPresentException | LinkageError ex) {
			logger.debug("Cannot read {}, so it is not checked", method, ex);
		}
	}

}
