package io.quorumlock.spring.schedule.item;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobRegistry;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.polling.PollEvent;
import io.quorumlock.spring.schedule.polling.RunResult;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskOwner;
import io.quorumlock.spring.schedule.scheduler.TaskOwners;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds the scheduled methods that pass items to {@link Jobs#forEach}, and begins a
 * {@link RoundCall} whenever the scheduler calls one of them.
 * <p>
 * These methods have no locking annotation, so no interceptor sees their calls. This
 * class recognizes them at startup by their bytecode or by {@link JobName}, or else at
 * their first call of {@code forEach}. Thread-safe.
 */
public final class ItemJobDetector {

	private static final Logger logger = Loggers.get(ItemJobDetector.class);

	private final JobRegistry registry;

	private final TaskSchedulerDecorator decorator;

	private final Supplier<JobStore> store;

	private final ConfigurableListableBeanFactory beans;

	private final JobDefinitionReader reader;

	private final Function<JobState, ItemQueue> queues;

	/**
	 * The job of each method. The value is empty if the method is not a job, so that
	 * every instance runs all of its items.
	 */
	private final Map<BeanMethod, Optional<ItemJob>> jobs = new ConcurrentHashMap<>();

	private final Set<BeanMethod> checked = ConcurrentHashMap.newKeySet();

	/**
	 * Creates an instance that listens to the calls of the scheduler.
	 * @param queues creates the queue of a job
	 */
	public ItemJobDetector(JobRegistry registry, JobDefinitionReader reader, TaskSchedulerDecorator decorator,
			ConfigurableListableBeanFactory beans, Supplier<JobStore> store, Function<JobState, ItemQueue> queues) {
		this.registry = registry;
		this.decorator = decorator;
		this.store = store;
		this.beans = beans;
		this.reader = reader;
		this.queues = queues;
		decorator.onCall(this::begin);
	}

	/**
	 * Finds the jobs before their first call. An operator can then pause a nightly job
	 * during the day, and a round that was missed is caught up after startup.
	 */
	public void findJobs() {
		Set<String> users = JobCoordinator.usersOfJobs(this.beans);
		for (String name : Stream.concat(users.stream(), this.decorator.beansWithTasks()).sorted().toList()) {
			Object bean = this.beans.getSingleton(name);
			if (bean != null) {
				find(name, ClassUtils.getUserClass(AopUtils.getTargetClass(bean)), users.contains(name));
			}
		}
		Stream.of(this.beans.getBeanDefinitionNames())
			.filter(ScopedProxyUtils::isScopedTarget)
			.forEach(this::findInScope);
	}

	private void find(String bean, Class<?> type, boolean mayUseJobs) {
		TaskOwners.scheduledMethods(type)
			.stream()
			.filter((method) -> !hasLock(type, method) && (AnnotatedElementUtils.hasAnnotation(method, JobName.class)
					|| (mayUseJobs && ForEachCallFinder.isIn(method))))
			.forEach((method) -> job(bean, type, method));
	}

	/**
	 * Finds the jobs of a bean in a scope such as the refresh scope, which need not exist
	 * yet.
	 */
	private void findInScope(String target) {
		try {
			Class<?> type = this.beans.getType(target, false);
			if (type != null) {
				find(ScopedProxyUtils.getOriginalBeanName(target), ClassUtils.getUserClass(type), true);
			}
		}
		catch (RuntimeException ex) {
			// The bean may never be created. If it is, its call of forEach() reports the
			// mistake
			logger.debug("The jobs of bean '{}' cannot be found before their first call", target, ex);
		}
	}

	/**
	 * Opens or joins the round before the method runs, so that a failure of the method's
	 * own query for the items is recorded in the round.
	 */
	private void begin(TaskCall taskCall) {
		TaskOwner owner = taskCall.handle().owner();
		if (owner != null && !taskCall.isOneTime()) {
			this.jobs.getOrDefault(new BeanMethod(owner.bean(), owner.method()), Optional.empty())
				.ifPresent((job) -> begin(job, taskCall));
		}
	}

	/**
	 * Begins a call of a job, or skips it if another call of the job is in progress.
	 * Spring's own call and a call from the {@link JobPoller} may run on different
	 * threads, but the method must not overlap with itself. The poller repeats a skipped
	 * call if it is still needed.
	 */
	private void begin(ItemJob job, TaskCall taskCall) {
		JobPoller poller = job.poller();
		RunResult result = RunResult.of(poller.job(), taskCall.reason());
		// A full heap must not come between the beginning and the promise of its end
		AtomicBoolean hasBegun = new AtomicBoolean();
		taskCall.onEnd((failure) -> {
			if (hasBegun.get()) {
				poller.operator().end();
				poller.on(PollEvent.ITEM_CALL_ENDED);
			}
		});
		hasBegun.set(poller.operator().begin(taskCall.reason(), result));
		if (!hasBegun.get()) {
			taskCall.skip();
			poller.on(PollEvent.CALL_REFUSED);
			return;
		}
		RoundCall call = call(job, taskCall);
		if (result != null) {
			call.reportTo(result);
		}
		taskCall.onEnd((failure) -> {
			if (failure == null && call.hasNoForEach()) {
				warnIfWithoutForEach(job);
			}
		});
	}

	/**
	 * Warns once of a method that counts as a job with items only because it has
	 * {@link JobName}, and that does not seem to call {@code forEach}.
	 */
	private void warnIfWithoutForEach(ItemJob job) {
		BeanMethod method = job.method();
		if (job.poller().job().definition().explicitName() != null && this.checked.add(method)
				&& !ForEachCallFinder.isIn(method.method())) {
			logger.atWarn()
				.addKeyValue("job", job.poller().job().name())
				.log("{} has @JobName and no lock, but has returned without calling forEach(). Unless it only had no "
						+ "items, it runs on every instance and ignores pauses. Add @DistributedLock(\"{}\")", method,
						job.poller().job().definition().explicitName());
		}
	}

	/**
	 * Returns the round call for the scheduled method that runs on this thread.
	 * @return the call, or {@code null} if the items must run on the calling thread, for
	 * example because application code called the method or because it holds a lock
	 */
	@Nullable RoundCall current() {
		TaskCall taskCall = TaskCall.current();
		if (taskCall == null || taskCall.isOneTime() || taskCall.handle().isDynamic() || !LeaseScope.all().isEmpty()) {
			return null;
		}
		TaskOwner owner = taskCall.handle().owner();
		if (owner == null) {
			throw new IllegalStateException(
					"Jobs.forEach() was called by a scheduled task that does not belong to a @Scheduled method, "
							+ "so it cannot tell when its items are due. Call it in a plain method that is @Scheduled, "
							+ "or schedule a job for each item with Jobs.schedule()");
		}
		Class<?> type = ClassUtils.getUserClass(AopUtils.getTargetClass(owner.target()));
		return hasLock(type, owner.method()) ? null
				: job(owner.bean(), type, owner.method()).map((job) -> call(job, taskCall)).orElse(null);
	}

	private RoundCall call(ItemJob job, TaskCall taskCall) {
		return taskCall.attachment(job, RoundCall.class,
				() -> new RoundCall(this.store, job.poller(), job.queue(), taskCall));
	}

	private static boolean hasLock(Class<?> type, Method method) {
		return AnnotationLookup.find(DistributedLock.class, type, method) != null
				|| AnnotationLookup.find(LeaderOnly.class, type, method) != null
				|| JobDefinitionReader.hasSchedulerLock(method);
	}

	private Optional<ItemJob> job(String bean, Class<?> type, Method method) {
		BeanMethod key = new BeanMethod(bean, method);
		Optional<ItemJob> known = this.jobs.get(key);
		return (known != null) ? known : this.jobs.computeIfAbsent(key, (first) -> add(key, type));
	}

	private Optional<ItemJob> add(BeanMethod call, Class<?> type) {
		Method method = call.method();
		boolean isShared = this.jobs.keySet().stream().anyMatch((other) -> other.method().equals(method));
		if (isShared || !this.beans.containsSingleton(call.bean())
				|| JobDefinitionReader.isScheduledAndAsync(type, method)) {
			throw new InvalidAnnotationException(List.of(InvalidAnnotation.of(type, method,
					"it calls forEach(), but is @Async or does not belong to exactly one singleton",
					"Remove @Async, as forEach() returns at once, and give each bean a scheduled method of its own")));
		}
		JobDefinition job = this.reader.read(method.getDeclaringClass(), method, OnMissed.RUN, (mistake) -> {
			throw new InvalidAnnotationException(List.of(mistake));
		});
		JobPoller poller = (job != null) ? this.registry.add(job, new JobLock.PerItem(), call) : null;
		if (poller == null) {
			return Optional.empty();
		}
		ItemQueue queue = this.queues.apply(poller.job());
		poller.takePartIn(queue);
		return Optional.of(new ItemJob(call, poller, queue));
	}

	List<ItemJob> all() {
		return this.jobs.values().stream().flatMap(Optional::stream).toList();
	}

	/**
	 * A job with items: its method, its poller, and the queue of its items on this
	 * instance.
	 */
	record ItemJob(BeanMethod method, JobPoller poller, ItemQueue queue) {
	}

}
