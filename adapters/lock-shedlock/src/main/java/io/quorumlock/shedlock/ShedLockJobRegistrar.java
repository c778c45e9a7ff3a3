package io.quorumlock.shedlock;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.util.ClassUtils;

/**
 * Turns the methods that have both {@code @Scheduled} and {@code @SchedulerLock} into
 * jobs, so that each runs on one instance at each scheduled time. A method that shares
 * its lock with another method does not become a job, and is only locked.
 */
public final class ShedLockJobRegistrar implements SmartInitializingSingleton {

	private final ConfigurableListableBeanFactory beanFactory;

	private final ExtendedLockConfigurationExtractor annotations;

	private final JobCoordinator coordinator;

	private final boolean takesBothLocks;

	private final Map<LockName, JobDefinition> jobs = new ConcurrentHashMap<>();

	public ShedLockJobRegistrar(ConfigurableListableBeanFactory beanFactory,
			ExtendedLockConfigurationExtractor annotations, JobCoordinator coordinator, boolean takesBothLocks) {
		this.beanFactory = beanFactory;
		this.annotations = annotations;
		this.coordinator = coordinator;
		this.takesBothLocks = takesBothLocks;
	}

	@Override
	public void afterSingletonsInstantiated() {
		JobDefinitionReader schedules = new JobDefinitionReader(new EmbeddedValueResolver(this.beanFactory));
		Stream.of(this.beanFactory.getSingletonNames())
			.flatMap(this::lockedMethods)
			.collect(Collectors.groupingBy(LockedMethod::lock))
			.values()
			.stream()
			.filter((methods) -> methods.size() == 1)
			.forEach((methods) -> add(methods.get(0), schedules));
	}

	private Stream<LockedMethod> lockedMethods(String name) {
		Object bean = this.beanFactory.getSingleton(name);
		if (bean == null || !isLocked(bean)) {
			return Stream.empty();
		}
		Class<?> type = ClassUtils.getUserClass(AopUtils.getTargetClass(bean));
		return MethodIntrospector
			.selectMethods(type,
					(MetadataLookup<LockedMethod>) (method) -> lockedMethod(bean, type, new BeanMethod(name, method)))
			.values()
			.stream();
	}

	/**
	 * Returns whether ShedLock locks all calls of the bean's methods through a proxy. If
	 * it locked only the scheduler's calls, a missed run would be caught up without a
	 * lock.
	 */
	private static boolean isLocked(Object bean) {
		return bean instanceof Advised advised && Stream.of(advised.getAdvisors())
			.anyMatch((advisor) -> advisor.getAdvice().getClass().getName().startsWith("net.javacrumbs.shedlock."));
	}

	private @Nullable LockedMethod lockedMethod(Object bean, Class<?> type, BeanMethod method) {
		if (method.method().getParameterCount() > 0) {
			// A method with parameters is not scheduled, and its lock name may depend on
			// an argument
			return null;
		}
		try {
			return this.annotations.getLockConfiguration(bean, method.method(), new Object[0])
				.map((lock) -> new LockedMethod(QuorumLockProvider.lockName(lock.getName()), lock.getLockAtLeastFor(),
						type, method))
				.orElse(null);
		}
		catch (RuntimeException ex) {
			// ShedLock throws the exception again when the method is called
			return null;
		}
	}

	private void add(LockedMethod found, JobDefinitionReader schedules) {
		Method method = found.method().method();
		if (AnnotationLookup.find(DistributedLock.class, found.type(), method) != null
				|| AnnotationLookup.find(LeaderOnly.class, found.type(), method) != null) {
			// The interceptor of that annotation already decides whether the job is due
			return;
		}
		JobDefinition declared = schedules.read(found.type(), method,
				this.takesBothLocks ? OnMissed.SKIP : OnMissed.RUN, (mistake) -> {
					// Spring has accepted the schedule, so a mistake only means that the
					// method
					// is not a job
				});
		if (declared != null) {
			JobDefinition job = this.takesBothLocks ? declared.besideShedLock() : declared;
			this.coordinator.add(job, JobLock.of(found.lock(), false), found.method());
			this.jobs.put(found.lock(), job);
			IgnoredMinimumCheck.check(job, found.lockAtLeastFor());
		}
	}

	/** Creates a lock provider for these methods and all other tasks. */
	public QuorumLockProvider lockProvider(LockManager manager) {
		return new QuorumLockProvider(new ScheduledLeases(manager, this.coordinator, this.jobs::get));
	}

	/**
	 * Creates a lock provider that also takes each lock from the former provider, which
	 * the old instances still use.
	 */
	public LockProvider lockProvider(LockManager manager, LockProvider former) {
		return new BothLocksProvider(lockProvider(manager), former, this::presentJob);
	}

	/**
	 * Returns the job of a lock with its present schedules, or {@code null} if there is
	 * no such job or it is disabled.
	 */
	private @Nullable JobDefinition presentJob(LockName lock) {
		JobDefinition declared = this.jobs.get(lock);
		JobPoller poller = (declared != null) ? this.coordinator.registry().get(declared) : null;
		return (poller != null) ? poller.job().definition() : null;
	}

	/**
	 * A method that ShedLock locks.
	 */
	private record LockedMethod(LockName lock, Duration lockAtLeastFor, Class<?> type, BeanMethod method) {
	}

}
