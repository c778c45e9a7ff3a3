package io.quorumlock.spring.schedule.scheduler;

import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.BootVersion;
import io.quorumlock.spring.method.AnnotatedTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * Finds out which method each of Spring's scheduled tasks calls. A task that appears
 * while a bean is being created belongs to that bean. This class is a
 * {@link MergedBeanDefinitionPostProcessor} without an order, because only such a
 * post-processor runs after the one that creates the tasks. Thread-safe.
 */
public final class TaskOwners implements MergedBeanDefinitionPostProcessor, DestructionAwareBeanPostProcessor {

	/** The scheduled methods of the beans that a thread is creating, innermost first. */
	private static final ThreadLocal<@Nullable Creation> CREATING = new ThreadLocal<>();

	/** Weak, so that the tasks of a prototype can be collected. */
	private final Map<Runnable, TaskOwner> owners = Collections.synchronizedMap(new WeakHashMap<>());

	private final Map<Class<?>, Set<Method>> methods = new ConcurrentReferenceHashMap<>();

	/** The beans with scheduled methods, and for each whether Spring calls its proxy. */
	private final Map<String, Boolean> beansWithTasks = new ConcurrentHashMap<>();

	/** The scheduled methods of the singletons, by the name of their bean. */
	private final Map<String, List<TaskOwner>> singletons = new ConcurrentHashMap<>();

	private final List<Consumer<TaskOwner>> listeners = new CopyOnWriteArrayList<>();

	private final ConfigurableListableBeanFactory beans;

	private final LeftoverTaskCanceller leftovers;

	public TaskOwners(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.leftovers = new LeftoverTaskCanceller(this::processors);
	}

	/**
	 * Returns whether this thread is creating the bean of a scheduled method. If the
	 * method returns a {@code Mono} or {@code Flux}, Spring calls it only at that time,
	 * and subscribes to the result at each tick.
	 */
	public static boolean isBeingScheduled(Method method) {
		Creation creation = CREATING.get();
		return creation != null
				&& creation.owners().stream().anyMatch((owner) -> owner.method().getName().equals(method.getName()));
	}

	/**
	 * Returns the {@code @Scheduled} annotations of a method. Like Spring, it ignores the
	 * methods that the method overrides or implements.
	 */
	public static Set<Scheduled> annotations(Method method) {
		return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
	}

	@Override
	public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		List<TaskOwner> found = ownersOf(bean, name);
		if (!found.isEmpty()) {
			this.leftovers.cancel(name);
			CREATING.set(new Creation(name, found, CREATING.get()));
		}
		return bean;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		Creation creation = CREATING.get();
		// Skip the entries that remain from inner beans whose creation has failed
		while (creation != null && !creation.bean().equals(name)) {
			creation = creation.outer();
		}
		List<TaskOwner> found = (creation != null) ? creation.owners() : ownersOf(bean, name);
		if (!found.isEmpty()) {
			this.beansWithTasks.put(name, AopUtils.isAopProxy(bean));
			this.leftovers.created(name, found.get(0).target(), bean);
			tasks().forEach((task) -> assign(task, found));
			if (this.beans.containsBeanDefinition(name) && this.beans.getMergedBeanDefinition(name).isSingleton()) {
				this.singletons.put(name, found);
			}
			this.listeners.forEach(found::forEach);
		}
		if (creation != null) {
			CREATING.set(creation.outer());
		}
		return bean;
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return this.leftovers.isKnown(bean);
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String name) {
		this.leftovers.destroyed(bean);
	}

	private Stream<Runnable> tasks() {
		return processors().flatMap((processor) -> processor.getScheduledTasks().stream())
			.map((scheduled) -> scheduled.getTask().getRunnable());
	}

	/** Returns Spring's post-processors, without searching all beans by their type. */
	private Stream<ScheduledAnnotationBeanPostProcessor> processors() {
		List<BeanPostProcessor> all = (this.beans instanceof AbstractBeanFactory factory)
				? factory.getBeanPostProcessors() : List.of();
		return all.stream()
			.filter(ScheduledAnnotationBeanPostProcessor.class::isInstance)
			.map(ScheduledAnnotationBeanPostProcessor.class::cast);
	}

	private List<TaskOwner> ownersOf(Object bean, String name) {
		if (bean instanceof AopInfrastructureBean || !BootVersion.isScheduling(this.beans)) {
			return List.of();
		}
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		if (!AnnotatedTypes.mayBeAnnotated(type)) {
			return List.of();
		}
		String original = ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
		return this.methods.computeIfAbsent(type, TaskOwners::scheduledMethods)
			.stream()
			.map((method) -> new TaskOwner(original, bean, method))
			.toList();
	}

	/** Returns the methods of a class that Spring schedules. */
	public static Set<Method> scheduledMethods(Class<?> type) {
		return AnnotatedTypes.mayBeAnnotated(type) ? MethodIntrospector.selectMethods(type,
				(ReflectionUtils.MethodFilter) (method) -> !annotations(method).isEmpty()) : Set.of();
	}

	/**
	 * Calls a listener for each scheduled method of a bean that has just been created.
	 */
	void onCreated(Consumer<TaskOwner> listener) {
		this.listeners.add(listener);
	}

	Stream<String> beansWithTasks() {
		return this.beansWithTasks.keySet().stream();
	}

	boolean isScheduledThroughProxy(String bean) {
		return this.beansWithTasks.getOrDefault(bean, false);
	}

	boolean isScheduledTwice(String bean, Method method) {
		List<Runnable> own = tasks().filter((task) -> belongsTo(task, bean, method)).toList();
		return own.stream().distinct().count() < own.size();
	}

	private boolean belongsTo(Runnable task, String bean, Method method) {
		TaskOwner owner = this.owners.get(task);
		return owner != null && owner.is(bean, method);
	}

	/**
	 * Returns the owner of a task, or {@code null} if the task was registered in code.
	 */
	@Nullable TaskOwner of(Runnable task) {
		// The tasks of a lazy bean are scheduled in the midst of its creation
		Creation creation = CREATING.get();
		if (creation != null) {
			assign(task, creation.owners());
		}
		if (!this.owners.containsKey(task) && TaskOwnerHeuristics.isReadingAnnotationsAgain()) {
			assignByDescription(task);
		}
		return this.owners.get(task);
	}

	private void assignByDescription(Runnable task) {
		List<TaskOwner> candidates = this.singletons.values()
			.stream()
			.flatMap(List::stream)
			.filter((owner) -> TaskOwnerHeuristics.calls(task, owner.method()))
			.toList();
		if (candidates.size() == 1) {
			assign(task, candidates);
		}
	}

	private void assign(Runnable task, List<TaskOwner> candidates) {
		if (!this.owners.containsKey(task)) {
			candidates.stream()
				.filter((owner) -> TaskOwnerHeuristics.callsMethodNamedLike(task, owner.method()))
				.findFirst()
				.ifPresent((owner) -> this.owners.putIfAbsent(task, owner));
		}
	}

	private record Creation(String bean, List<TaskOwner> owners, @Nullable Creation outer) {
	}

}
