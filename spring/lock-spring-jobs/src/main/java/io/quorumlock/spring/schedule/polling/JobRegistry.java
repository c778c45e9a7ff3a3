package io.quorumlock.spring.schedule.polling;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.scheduler.DynamicTask;
import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.scheduler.TaskOwner;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.Assert;

/** The jobs of an application, and the names by which they are known. Thread-safe. */
public final class JobRegistry {

	private static final Logger logger = Loggers.get(JobRegistry.class);

	private static final Comparator<JobPoller> BY_NAME = Comparator.comparing((poller) -> poller.job().name());

	private final JobFactory factory;

	private final BeanFactory beans;

	private final TaskSchedulerDecorator decorator;

	private final List<JobListener> listeners = new CopyOnWriteArrayList<>();

	/** The jobs by class and method name, including those whose cron is disabled. */
	private final ConcurrentMap<String, JobPoller> jobs = new ConcurrentSkipListMap<>();

	private final DynamicJobIndex dynamicJobs;

	/** The methods that cannot be jobs, because more than one object may have them. */
	private final Set<String> ambiguous = ConcurrentHashMap.newKeySet();

	/** How the scheduled methods were declared, by {@link TaskOwner#key}. */
	private final Map<List<String>, Declaration> declarations = new ConcurrentHashMap<>();

	/** The groups of the jobs that have ever been enabled. */
	private final Set<String> announced = new HashSet<>();

	public JobRegistry(JobFactory factory, BeanFactory beans, TaskSchedulerDecorator decorator) {
		this.factory = factory;
		this.beans = beans;
		this.decorator = decorator;
		this.dynamicJobs = factory.dynamicJobs();
	}

	/**
	 * Adds a job. The method of a prototype, or of several beans with the same class,
	 * does not become a job, because the store could not tell the beans apart.
	 * @return the job's poller, or {@code null} if the method runs on every instance
	 */
	public synchronized @Nullable JobPoller add(JobDefinition job, JobLock lock, BeanMethod method) {
		JobPoller former = this.jobs.get(job.method());
		if (former != null && former.job().origin().isDeclaredBy(method.bean())) {
			return former;
		}
		boolean isPrototype = isPrototype(method.bean());
		if (!isPrototype && former == null && !this.ambiguous.contains(job.method())) {
			requireUniqueName(job, lock, method.method());
			Declaration declaration = new Declaration(job, lock, method);
			this.declarations.put(TaskOwner.key(method.bean(), method.method()), declaration);
			return put(declaration);
		}
		this.ambiguous.add(job.method());
		this.declarations.values().removeIf((each) -> each.job().method().equals(job.method()));
		close(this.jobs.remove(job.method()));
		if (job.isEnabled()) {
			logger.warn(isPrototype
					? "Bean '{}' is a prototype, so its scheduled method {} runs on every instance. "
							+ "Make the bean a singleton, or schedule its work with Jobs.schedule()"
					: "Several beans, one of which is '{}', have the scheduled method {}, so it runs on every "
							+ "instance. Give each of these beans a class of its own, or schedule their work "
							+ "with Jobs.schedule() and a key for each bean",
					method.bean(), job.method());
		}
		return null;
	}

	/**
	 * Adds a job that was registered in code, unless the method is a job already. It
	 * replaces a job whose cron is disabled.
	 */
	public synchronized JobPoller addFromCode(JobDefinition job, LockName lock) {
		JobPoller former = this.jobs.get(job.method());
		if (former != null && former.job().definition().isEnabled()) {
			return former;
		}
		// The lock's name does not become the id, because other jobs from code may use
		// the same lock and are not known before their first call
		return put(this.factory.ofTaskFromCode(job, new JobLock.Plain(null, lock), this.listeners));
	}

	/**
	 * Adds a dynamic job, which must not exist yet.
	 * @throws IllegalArgumentException if the job of a method has its id, or the name of
	 * its group
	 */
	public synchronized JobPoller addDynamic(DynamicJobName name, JobTrigger trigger, DynamicTask task) {
		for (JobPoller other : this.jobs.values()) {
			boolean isItsId = other.job().definition().isEnabled() && other.job().repository().id().equals(name.id());
			Assert.isTrue(!isItsId && !other.job().name().equals(name.group()),
					() -> "The job of " + other.job().definition().method() + " already has the name or id '"
							+ name.group() + "'. Pass another name to Jobs.schedule()");
		}
		JobGroup group = this.dynamicJobs.group(name.group());
		JobPoller poller = this.factory.ofDynamicJob(name, group, trigger, task, this.listeners);
		this.dynamicJobs.add(group, poller);
		announce(poller.job());
		return poller;
	}

	/** Removes a dynamic job. A run that has begun is still saved. */
	public synchronized void removeDynamic(JobPoller poller) {
		((DynamicJobOrigin) poller.job().origin()).cancel();
		this.dynamicJobs.remove(poller);
		poller.close();
	}

	/**
	 * Lets the job of a method follow Spring's tasks.
	 * @param isComplete whether Spring has made all tasks of the method
	 * @param isSwitchedOff whether the method has no task because its cron is disabled
	 * @return the job's poller, or {@code null} if the method is not a job
	 */
	public synchronized @Nullable JobPoller follow(TaskOwner owner, boolean isComplete, boolean isSwitchedOff) {
		Declaration declaration = declarationOf(owner);
		if (declaration == null) {
			return null;
		}
		JobPoller poller = declared(declaration.job());
		if (poller != null && poller.job().origin() instanceof AnnotatedJobOrigin method) {
			if (isSwitchedOff) {
				method.schedule().switchOff();
			}
			method.schedule().follow(isComplete);
			announce(poller.job());
			return poller;
		}
		// A job from code has taken the place of this one while it was disabled
		return this.decorator.handle(owner.bean(), owner.method()).isPresent() ? put(declaration) : null;
	}

	private @Nullable Declaration declarationOf(TaskOwner owner) {
		return this.declarations.get(TaskOwner.key(owner.bean(), owner.method()));
	}

	private static void close(@Nullable JobPoller removed) {
		if (removed != null) {
			removed.close();
		}
	}

	private JobPoller put(Declaration declared) {
		return put(this.factory.ofMethod(declared.job(), declared.lock(), declared.method(), this.listeners));
	}

	private JobPoller put(JobPoller poller) {
		JobState job = poller.job();
		close(this.jobs.put(job.definition().method(), poller));
		if (job.declaredLock().name() != null || job.definition().explicitName() != null) {
			identify();
		}
		announce(job);
		return poller;
	}

	/** Tells a listener about all jobs, including those that are already known. */
	public synchronized void addListener(JobListener listener) {
		this.listeners.add(listener);
		enabled().stream().map((poller) -> poller.job().group()).distinct().forEach(listener::added);
	}

	private void announce(JobState job) {
		if (job.definition().isEnabled() && this.announced.add(job.group())) {
			this.listeners.forEach((listener) -> listener.added(job.group()));
		}
	}

	/**
	 * Makes the name of each job's lock its id, unless another job uses the same name.
	 */
	private void identify() {
		Map<String, Long> uses = this.jobs.values()
			.stream()
			.map(JobPoller::job)
			.flatMap((job) -> Stream.of(job.declaredLock().name(), job.definition().explicitName()).distinct())
			.filter(Objects::nonNull)
			.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
		for (JobPoller poller : this.jobs.values()) {
			String name = poller.job().declaredLock().name();
			poller.job().repository().identifyBy((name != null && Objects.equals(uses.get(name), 1L)) ? name : null);
		}
	}

	private void requireUniqueName(JobDefinition job, JobLock lock, Method method) {
		String id = (job.isEnabled() && job.explicitName() == null) ? lock.name() : null;
		if (id != null && this.dynamicJobs.find(id) != null) {
			throw new InvalidAnnotationException(List.of(InvalidAnnotation.of(method.getDeclaringClass(), method,
					"its job has the id \"" + id + "\", and so has a job of Jobs.schedule()",
					"Pass another name to Jobs.schedule(), or remove @Scheduled")));
		}
		for (JobPoller other : all()) {
			if (other.job().group().equals(job.name())) {
				throw new InvalidAnnotationException(List.of(InvalidAnnotation.of(method.getDeclaringClass(), method,
						"its job has the name \"" + job.name() + "\", and so has " + (other.job().isDynamic()
								? "a job of Jobs.schedule()" : other.job().definition().method()),
						"Give each job a @JobName of its own")));
			}
		}
	}

	/**
	 * Returns whether a bean is a prototype. An extra call of its method would create,
	 * and schedule, another instance of the bean.
	 */
	private boolean isPrototype(String bean) {

		String target = ScopedProxyUtils.getTargetBeanName(bean);
		return this.beans.containsBean(target) ? this.beans.isPrototype(target)
				: this.beans.containsBean(bean) && this.beans.isPrototype(bean);
	}

	/** Returns the job of a method, or {@code null} if it runs on every instance. */
	public @Nullable JobPoller get(JobDefinition job) {
		JobPoller poller = this.jobs.get(job.method());
		return (poller != null && poller.job().definition().isEnabled()) ? poller : null;
	}

	/**
	 * Returns the job that a method's annotation has declared, even if it is disabled, or
	 * {@code null} if there is none.
	 */
	public @Nullable JobPoller declared(JobDefinition job) {
		JobPoller poller = this.jobs.get(job.method());
		return (poller != null && poller.job().origin() instanceof AnnotatedJobOrigin) ? poller : null;
	}

	/** Returns the job of a task's method, or {@code null} if the method is not a job. */
	public @Nullable JobPoller declared(TaskOwner owner) {
		Declaration declaration = declarationOf(owner);
		return (declaration != null) ? declared(declaration.job()) : null;
	}

	/** Returns whether a method's annotation gives it a repeating schedule at present. */
	public boolean hasOwnSchedule(JobDefinition job) {
		JobPoller poller = this.jobs.get(job.method());
		return (poller == null) ? job.isEnabled()
				: poller.job().origin() instanceof AnnotatedJobOrigin method && method.definition().isEnabled();
	}

	public Collection<JobPoller> all() {
		return Stream.concat(this.jobs.values().stream(), this.dynamicJobs.all().stream()).toList();
	}

	/** Returns the jobs whose schedule is not disabled, in the order of their names. */
	public List<JobPoller> enabled() {
		return Stream.concat(enabledMethods().stream(), this.dynamicJobs.all().stream()).sorted(BY_NAME).toList();
	}

	/** Returns the {@linkplain #enabled enabled} jobs that are not dynamic. */
	public List<JobPoller> enabledMethods() {
		return this.jobs.values()
			.stream()
			.filter((poller) -> poller.job().definition().isEnabled())
			.sorted(BY_NAME)
			.toList();
	}

	/** Returns whether there are too many dynamic jobs to read all of them at once. */
	public boolean hasManyDynamicJobs() {
		return this.dynamicJobs.all().size() > DynamicJobIndex.FEW;
	}

	/** Returns the enabled jobs that have a tag of meters, which may be none. */
	public Collection<JobPoller> ofGroup(String group) {
		Collection<JobPoller> dynamic = this.dynamicJobs.ofGroup(group);
		return !dynamic.isEmpty() ? dynamic
				: enabledMethods().stream().filter((poller) -> poller.job().name().equals(group)).toList();
	}

	/**
	 * Finds a job by its name, by its class and method name or a unique suffix of them,
	 * or by its id.
	 */
	public JobPoller find(String name) {
		return find(name, enabledMethods());
	}

	/** Finds a job as {@link #find} does, even if its cron is disabled. */
	public JobPoller findAny(String name) {
		return find(name, this.jobs.values());
	}

	private JobPoller find(String name, Collection<JobPoller> among) {
		JobPoller dynamic = this.dynamicJobs.find(name);
		if (dynamic != null) {
			return dynamic;
		}
		List<Predicate<JobState>> ways = List.of((job) -> job.name().equals(name),
				(job) -> job.definition().method().equals(name),
				(job) -> job.definition().method().endsWith("." + name), (job) -> job.repository().id().equals(name));
		for (Predicate<JobState> way : ways) {
			List<JobPoller> found = among.stream().filter((poller) -> way.test(poller.job())).toList();
			if (found.size() == 1) {
				return found.get(0);
			}
		}
		throw new IllegalArgumentException("No job has that name, or several jobs match it. "
				+ "Name one of the scheduled methods " + among.stream().map((poller) -> poller.job().name()).toList()
				+ describeDynamicJobs()
				+ ". A job with a disabled cron expression is not listed, and a job that is registered in code is "
				+ "listed only after its first call");
	}

	private String describeDynamicJobs() {
		List<String> examples = this.dynamicJobs.all().stream().limit(3).map((poller) -> poller.job().name()).toList();
		return examples.isEmpty() ? "" : ", or one job that this instance has passed to Jobs.schedule(), such as "
				+ String.join(" or ", examples);
	}

	private record Declaration(JobDefinition job, JobLock lock, BeanMethod method) {
	}

}
