package io.quorumlock.spring.method;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Notices the classes of the objects that Spring creates, if they may have annotated
 * methods. Bean definitions do not show all of them: a Quartz job has no definition, and
 * the definition of a lazy or prototype bean may name only an interface. Thread-safe.
 */
public final class CreatedClassTracker implements BeanPostProcessor {

	private final Set<Class<?>> classes = ConcurrentHashMap.newKeySet();

	private volatile @Nullable Consumer<Class<?>> listener;

	CreatedClassTracker() {
	}

	/**
	 * Passes the classes so far to a listener, and from now on each new class before its
	 * first object can be used. The listener may get a class more than once.
	 */
	public void listen(Consumer<Class<?>> listener) {
		this.listener = listener;
		this.classes.forEach(listener);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (AnnotatedTypes.mayBeAnnotated(bean.getClass())) {
			AnnotatedMethods.typesToSearch(bean.getClass()).forEach(this::add);
		}
		return bean;
	}

	private void add(Class<?> type) {
		if (!this.classes.contains(type)) {
			// The class counts as known only afterwards, or a second thread could use its
			// object while the listener is still at work
			Consumer<Class<?>> current = this.listener;
			if (current != null) {
				current.accept(type);
			}
			this.classes.add(type);
			Consumer<Class<?>> added = this.listener;
			if (current == null && added != null) {
				added.accept(type);
			}
		}
	}

}
