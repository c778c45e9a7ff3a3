package io.quorumlock.spring.schedule.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.boot.BootVersion;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.method.job.JobRunLocks;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobHelperThreads;
import io.quorumlock.spring.schedule.polling.JobListener;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobRegistry;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.polling.JobWaitFinder;
import io.quorumlock.spring.schedule.polling.PollEvent;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.scheduler.TaskOwner;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.spring.waits.LongWaitReporter;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * The entry point to the jobs of an application, that is, to its scheduled methods that
 * run once for all instances.
 * <p>
 * The coordinator has four tasks:
 * <ul>
 * <li>At startup, it collects the jobs in the {@link JobRegistry}, which creates a
 * {@link JobState} and a {@link JobPoller} for each. It starts the pollers when the
 * application is ready, or when a job is switched on later.</li>
 * <li>When a locked method is called, {@link #claim} tells a call by the scheduler from a
 * call by application code. Only the scheduler's call gets a {@link ScheduledCall}, and
 * can be skipped because another instance has run the job.</li>
 * <li>It gives the status of the jobs to the endpoint, the console and the meters.</li>
 * <li>It receives the lifecycle callbacks of Spring for all parts of the jobs, which
 * therefore need not be beans.</li>
 * </ul>
 * <p>
 * The coordinator does not decide whether a job is due ({@link JobTiming} does), and it
 * has no thread of its own. Its only state is whether the application context is ready,
 * running or stopped. While the context is stopped, the pollers submit no calls and no
 * item begins. Thread-safe.
 */
public final class JobCoordinator implements SmartInitializingSingleton, ApplicationListener<ApplicationReadyEvent>,
		SmartLifecycle, DisposableBean {

	/** The name of the coordinator's bean. */
	public static final String BEAN_NAME = "io.quorumlock.lockScheduledRuns";

	/** The name of the {@link Jobs} bean. */
	public static final String JOBS_BEAN_NAME = "io.quorumlock.lockJobs";

	private static final Duration REGISTER_RETRY = Duration.ofSeconds(5);

	private final TaskSchedulerDecorator decorator;

	private final ConfigurableListableBeanFactory beans;

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final ApplicationState application;

	private final JobRegistry registry;

	private final ProgrammaticTaskDetector tasksInCode;

	private final JobDefinitionReader reader;

	private final LongWaitReporter longWaits;

	private volatile boolean ready;

	private volatile Runnable startup = () -> {
	};

	private volatile Supplier<CompletableFuture<?>> stopDelay = () -> CompletableFuture.completedFuture(null);

	public JobCoordinator(JobRegistry registry, JobDefinitionReader reader, TaskSchedulerDecorator decorator,
			ConfigurableListableBeanFactory beans, Supplier<JobStore> store, TimeSource time,
			ApplicationState application) {
		this.decorator = decorator;
		this.beans = beans;
		this.store = store;
		this.time = time;
		this.application = application;
		this.registry = registry;
		this.tasksInCode = new ProgrammaticTaskDetector(store, time, application, this.registry, reader);
		this.reader = reader;
		decorator.onTasksChanged(this::follow);
		decorator.onCall(this::noteTick);
		this.longWaits = new LongWaitReporter(time, new JobWaitFinder(decorator, registry)::find);
	}

	/** Sets the action that finds further jobs once all singletons exist. */
	public void onStartup(Runnable action) {
		this.startup = action;
	}

	/** Returns the factory of dynamic jobs that run once for all instances. */
	public DynamicJob.Factory dynamicJobs(Supplier<JobRunLocks> locks) {
		return (name, trigger, work) -> new CoordinatedDynamicJob(name, trigger, work, this, locks.get());
	}

	/** Sets what a stop of the application context has to wait for. */
	public void delayStopUntil(Supplier<CompletableFuture<?>> delay) {
		this.stopDelay = delay;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.decorator.install();
		this.startup.run();
	}

	/** Adds a scheduled method that has a lock or a role. */
	public void add(JobDefinition job, JobLock lock, BeanMethod method) {
		this.registry.add(job, lock, method);
	}

	/**
	 * Starts the pollers of the jobs, which then catch up the runs that all instances
	 * have missed.
	 */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		this.ready = true;
		boolean isScheduling = BootVersion.isScheduling(this.beans);
		for (JobPoller poller : this.registry.all()) {
			if (poller.job().definition().isEnabled()) {
				poller.begin();
				if (isScheduling) {
					poller.job().origin().warnIfUnscheduled(poller.job().declaredLock());
				}
			}
			else if (isScheduling) {
				registerDisabled(poller.job());
			}
		}
	}

	private void noteTick(TaskCall call) {
		TaskOwner owner = call.handle().owner();
		JobPoller poller = (owner != null && call.reason() == TaskCallReason.TICK && !call.isOneTime())
				? this.registry.declared(owner) : null;
		if (poller != null && !poller.job().declaredLock().hasRounds()) {
			poller.on(PollEvent.TICK_BEGAN);
			call.onEnd((failure) -> {
				if (failure != null) {
					poller.on(PollEvent.TICK_FAILED);
				}
			});
		}
	}

	private void follow(TaskOwner owner, boolean isComplete) {
		boolean isSwitchedOff = isComplete && this.decorator.handle(owner.bean(), owner.method()).isEmpty()
				&& this.reader.isSwitchedOff(owner.method());
		JobPoller poller = this.registry.follow(owner, isComplete, isSwitchedOff);
		if (poller != null) {
			scheduleChanged(poller);
		}
	}

	void scheduleChanged(JobPoller poller) {
		if (!this.ready) {
			return;
		}
		if (poller.job().definition().isEnabled()) {
			poller.begin();
			poller.on(PollEvent.SCHEDULE_CHANGED);
		}
		else {
			registerDisabled(poller.job());
		}
	}

	/**
	 * Records in the store that a job's cron is disabled, and retries until that has
	 * succeeded. The times in this period are then not caught up later.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void registerDisabled(JobState job) {
		job.origin().register().whenComplete((done, failure) -> {
			if (failure != null && !this.application.isEnding()) {
				this.time.schedule(REGISTER_RETRY, () -> registerDisabled(job));
			}
		});
	}

	/**
	 * Tells the pollers of a role's jobs that this instance has become its leader, so
	 * that they catch up the runs that were missed while the role had no leader.
	 */
	public void granted(String role) {
		for (JobPoller poller : this.registry.enabledMethods()) {
			if (role.equals(poller.job().declaredLock().role())) {
				poller.begin();
				poller.on(PollEvent.ROLE_GRANTED);
			}
		}
	}

	/**
	 * Returns the {@link ScheduledCall} if the scheduler is calling a job's method on
	 * this thread.
	 * @return the call, or {@code null} if application code has called the method, or if
	 * the method runs on every instance
	 */
	public @Nullable ScheduledCall claim(JobDefinition job) {
		TaskCall taskCall = TaskCall.current();
		JobPoller poller = this.registry.declared(job);
		if (taskCall == null || poller == null || taskCall.isOneTime() || taskCall.handle().isDynamic()) {
			return null;
		}
		JobDefinition scheduled = poller.job().origin().claim(taskCall.handle());
		if (scheduled == null) {
			return null;
		}
		if (taskCall.reason() == TaskCallReason.TICK) {
			poller.on(PollEvent.TICK_REACHED_LOCK);
		}
		ScheduledCall call = taskCall.attachment(poller, ScheduledCall.class,
				() -> newCall(poller, scheduled, taskCall));
		return call.isUsedUp() ? null : call;
	}

	/**
	 * Returns the call for a subscription to a scheduled {@code Mono} or {@code Flux}.
	 * The subscription counts as a tick even if other advice has moved it away from the
	 * scheduler's thread.
	 */
	@Nullable ScheduledCall claimSubscription(JobDefinition job) {
		JobPoller poller = this.registry.get(job);
		return (TaskCall.current() != null || poller == null) ? claim(job)
				: newCall(poller, poller.job().definition(), null);
	}

	ScheduledCall newCall(JobPoller poller, JobDefinition scheduled, @Nullable TaskCall taskCall) {
		return new ScheduledCall(this.store, this.time, this.application, poller, scheduled, taskCall);
	}

	/**
	 * Returns whether this thread runs a repeating task that was registered in code, and
	 * holds no lease yet.
	 */
	public static boolean isInTaskFromCode() {
		TaskCall taskCall = TaskCall.current();
		return taskCall != null && taskCall.handle().isFromCode() && !taskCall.isOneTime()
				&& LeaseScope.all().isEmpty();
	}

	/**
	 * Returns the {@link ScheduledCall} for a locked method that is called by a task
	 * which was registered in code.
	 * @param lock the lock, or {@code null} if it has permits or a key from an expression
	 * @return the call, or {@code null} if the method runs on every instance
	 */
	public @Nullable ScheduledCall claimFromCode(MethodCall call, @Nullable LockName lock) {
		TaskCall taskCall = TaskCall.current();
		return (taskCall != null) ? this.tasksInCode.claim(taskCall, call, lock) : null;
	}

	/**
	 * Returns whether this thread is about to take a lock for a call that the library has
	 * initiated: a catch-up, an operator's run or an item. A lock that such work takes
	 * while it holds a lease does not count.
	 */
	public static boolean isStandingBy() {
		TaskCall taskCall = TaskCall.current();
		return LeaseScope.all().isEmpty()
				&& ((taskCall != null && taskCall.reason() != TaskCallReason.TICK) || JobHelperThreads.isCurrent());
	}

	/** Returns whether the calling thread runs a scheduled method or one of its items. */
	public static boolean isInScheduledWork() {
		return TaskCall.current() != null || JobHelperThreads.isCurrent();
	}

	/**
	 * Returns whether a bean with scheduled methods depends on {@link Jobs}, and may
	 * therefore lock items under names that no annotation declares.
	 */
	public boolean mayHaveItems() {
		return this.decorator.beansWithTasks().anyMatch(usersOfJobs(this.beans)::contains);
	}

	/**
	 * Returns the names of the beans that depend on {@link Jobs}, directly or through a
	 * wrapper of the application.
	 */
	public static Set<String> usersOfJobs(ConfigurableListableBeanFactory beans) {
		Set<String> users = new HashSet<>();
		addUsers(BeanNames.canonical(beans, JOBS_BEAN_NAME), beans, users);
		return users;
	}

	private static void addUsers(String jobs, ConfigurableListableBeanFactory beans, Set<String> users) {
		for (String user : beans.getDependentBeans(jobs)) {
			if (users.add(user) && beans.getSingleton(user) instanceof Jobs) {
				addUsers(user, beans, users);
			}
		}
	}

	/** Tells a listener about all jobs, including those that are already known. */
	public void addListener(JobListener listener) {
		this.registry.addListener(listener);
	}

	/** Returns what this instance knows about the jobs, in the order of their names. */
	public List<JobStatus> status() {
		return this.registry.enabled().stream().map(JobPoller::status).toList();
	}

	/** Returns what this instance knows about a job, without asking the store. */
	public JobStatus status(String name) {
		return this.registry.find(name).status();
	}

	/**
	 * Reads the status of all jobs from the store. If the store does not answer for a
	 * job, its last known status is returned. The same applies to dynamic jobs if there
	 * are many of them.
	 */
	public CompletableFuture<List<JobStatus>> readStatus() {
		List<JobPoller> jobs = this.registry.enabled();
		Map<JobPoller, JobStatus> known = new HashMap<>();
		if (this.registry.hasManyDynamicJobs()) {
			jobs.stream().filter((job) -> job.job().isDynamic()).forEach((job) -> known.put(job, job.status()));
		}
		return this.store.get()
			.together(() -> Futures.all(jobs, (job) -> known.containsKey(job)
					? CompletableFuture.completedFuture(known.get(job)) : job.readStatus()));
	}

	public CompletableFuture<JobStatus> readStatus(String name) {
		return this.registry.find(name).readStatus();
	}

	/** Describes the waits of jobs that last long, for the health details. */
	public List<String> describeLongWaits() {
		return this.longWaits.describe();
	}

	public JobRegistry registry() {
		return this.registry;
	}

	@Override
	public void start() {
		if (this.application.isStopped()) {
			this.application.setStopped(false);
			this.registry.enabled().forEach(JobPoller::restart);
		}
		this.longWaits.start();
	}

	/**
	 * Holds back further calls and items, just as Spring's scheduler holds back its tasks
	 * while the context is stopped.
	 */
	@Override
	public void stop() {
		this.application.setStopped(true);
		this.longWaits.stop();
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void stop(Runnable callback) {
		stop();
		this.stopDelay.get().whenComplete((done, failure) -> callback.run());
	}

	@Override
	public boolean isRunning() {
		// It is started and stopped with the coordinator
		return this.longWaits.isRunning();
	}

	@Override
	public void destroy() {
		this.registry.all().forEach(JobPoller::close);
	}

}
