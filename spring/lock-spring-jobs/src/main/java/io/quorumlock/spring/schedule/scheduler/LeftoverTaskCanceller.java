package io.quorumlock.spring.schedule.scheduler;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Cancels the tasks of a destroyed bean when another object takes its place. Spring
 * Framework 6 keeps the tasks under the bean's proxy, but looks for them under its
 * target. The lock's proxy would therefore keep the former schedule running beside the
 * new one.
 * <p>
 * The tasks are not cancelled any earlier, because an application that never creates the
 * bean again relies on them. Thread-safe.
 */
final class LeftoverTaskCanceller {

	/** The latest object of each bean whose tasks call a proxy. */
	private final Map<String, Proxied> proxied = new ConcurrentHashMap<>();

	private final Supplier<Stream<ScheduledAnnotationBeanPostProcessor>> processors;

	LeftoverTaskCanceller(Supplier<Stream<ScheduledAnnotationBeanPostProcessor>> processors) {
		this.processors = processors;
	}

	void created(String bean, Object target, Object exposed) {
		if (target != exposed) {
			this.proxied.put(bean, new Proxied(target, exposed, false));
		}
	}

	boolean isKnown(Object target) {
		return !this.proxied.isEmpty() && this.proxied.values().stream().anyMatch((each) -> each.target() == target);
	}

	void destroyed(Object target) {
		this.proxied
			.replaceAll((bean, each) -> (each.target() == target) ? new Proxied(target, each.proxy(), true) : each);
	}

	void cancel(String bean) {
		Proxied former = this.proxied.remove(bean);
		if (former != null && former.isDestroyed()) {
			this.processors.get().forEach((processor) -> processor.postProcessBeforeDestruction(former.proxy(), bean));
		}
	}

	private record Proxied(Object target, Object proxy, boolean isDestroyed) {
	}

}
