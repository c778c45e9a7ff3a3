package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotationConfigurationException;

/**
 * The index of an application's beans that have methods with a lock or a role. Every
 * check that needs these methods reads them from such an index. Once the singletons
 * exist, that is the index of the {@link AnnotatedMethodScanner}.
 */
public final class AnnotatedBeans {

	private static final Logger logger = Loggers.get(AnnotatedBeans.class);

	static final List<Class<? extends Annotation>> ANNOTATIONS = List.of(DistributedLock.class, LeaderOnly.class);

	private final Map<String, List<LeasedMethod>> methods = new LinkedHashMap<>();

	private final Set<Class<?>> types = new LinkedHashSet<>();

	/** Spring's complaint about the first annotation type that is wrongly declared. */
	private @Nullable AnnotationConfigurationException malformed;

	private AnnotatedBeans(String[] names, Function<String, Set<Class<?>>> types) {
		for (String name : names) {
			try {
				for (Class<?> type : types.apply(name)) {
					add(name, type);
				}
			}
			catch (RuntimeException | LinkageError ex) {
				logger.debug("Cannot determine the class of bean '{}', so its methods are not checked", name, ex);
			}
		}
	}

	/**
	 * Indexes the bean definitions by the types that they show. This creates no bean, so
	 * a condition may call it. It does not see the class behind an interface.
	 */
	public static AnnotatedBeans definedIn(ConfigurableListableBeanFactory beans) {
		return new AnnotatedBeans(beans.getBeanDefinitionNames(), (name) -> {
			Class<?> type = beans.getType(name, false);
			return (type != null) ? Set.of(type) : Set.of();
		});
	}

	/**
	 * Indexes the beans by the classes behind their proxies. Call this method only after
	 * all singletons have been created.
	 * @param createsFactories whether to create lazy factory beans in order to find more
	 * beans
	 */
	public static AnnotatedBeans createdIn(ConfigurableListableBeanFactory beans, boolean createsFactories) {
		return new AnnotatedBeans(beans.getBeanNamesForType(Object.class, true, createsFactories), (name) -> {
			// As in Spring's search for event listeners, a scoped proxy stands for its
			// target
			String target = ScopedProxyUtils.isScopedTarget(name) ? name : ScopedProxyUtils.getTargetBeanName(name);
			Class<?> type = AutoProxyUtils.determineTargetClass(beans, beans.containsBean(target) ? target : name);
			return (type != null) ? AnnotatedMethods.typesToSearch(type) : Set.of();
		});
	}

	private void add(String bean, Class<?> type) {
		if (AnnotatedTypes.mayBeAnnotated(type)) {
			this.types.add(type);
		}
		for (Class<? extends Annotation> annotation : ANNOTATIONS) {
			try {
				for (Method method : AnnotatedMethods.of(type, annotation)) {
					this.methods.computeIfAbsent(bean, (first) -> new ArrayList<>())
						.add(new LeasedMethod(annotation, type, method));
				}
			}
			catch (AnnotationConfigurationException ex) {
				this.malformed = Objects.requireNonNullElse(this.malformed, ex);
			}
			catch (RuntimeException | LinkageError ex) {
				// No advice is applied to such a class. Spring reports a broken class
				// when it creates the bean.
				logger.debug("Cannot read the methods of {}, so they are not checked", type, ex);
			}
		}
	}

	/** Throws if a bean has an annotation whose type is wrongly declared. */
	void requireWellFormed() {
		if (this.malformed != null) {
			throw this.malformed;
		}
	}

	/** Returns the names of the beans that have annotated methods. */
	public Set<String> names() {
		return Collections.unmodifiableSet(this.methods.keySet());
	}

	/**
	 * Returns the classes that may have an annotation, even one that applies to no
	 * method.
	 */
	public Set<Class<?>> types() {
		return Collections.unmodifiableSet(this.types);
	}

	/** Returns the annotated methods of one bean. */
	public List<LeasedMethod> methodsOf(String bean) {
		return this.methods.getOrDefault(bean, List.of());
	}

	/** Returns each annotated method once, even if several beans have its class. */
	public List<LeasedMethod> methods() {
		Set<LeasedMethod> all = new LinkedHashSet<>();
		this.methods.values().forEach(all::addAll);
		return List.copyOf(all);
	}

	/** Returns whether any method has the given annotation. */
	public boolean has(Class<? extends Annotation> annotation) {
		return methods().stream().anyMatch((method) -> method.annotationType() == annotation);
	}

}
