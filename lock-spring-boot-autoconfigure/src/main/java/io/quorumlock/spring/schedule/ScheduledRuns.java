package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.boot.BootLine;
import io.quorumlock.spring.method.call.BeanMethod;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.TaskRejectedException;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/**
 * The scheduled methods of this application that run once for all instances. A method
 * that this instance could not run when it was due is called again in the background,
 * until some instance has run it. Thread-safe.
 */
public final class ScheduledRuns implements ApplicationListener<ApplicationReadyEvent>, SmartLifecycle, DisposableBean {

	/** What the names of the threads begin with that call methods in the background. */
	public static final String THREADS = "lock-job-";

	private static final Logger logger = LoggerFactory.getLogger(ScheduledRuns.class);

	private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

	private static final Duration RESUME_INTERVAL = Duration.ofSeconds(2);

	private final BeanFactory beans;

	private final JobStore store;

	private final BooleanSupplier ending;

	private final SimpleAsyncTaskScheduler threads = new SimpleAsyncTaskScheduler();

	private final ConcurrentMap<String, JobState> jobs = new ConcurrentSkipListMap<>();

	private final Set<String> ambiguous = ConcurrentHashMap.newKeySet();

	/** The calls that wait for the application to start again. */
	private final Map<JobState, Trigger> postponed = new HashMap<>();

	private boolean stopped;

	public ScheduledRuns(BeanFactory beans, JobStore store, boolean virtualThreads, BooleanSupplier ending) {
		this.beans = beans;
		this.store = store;
		this.ending = ending;
		this.threads.setThreadNamePrefix(THREADS);
		this.threads.setDaemon(true);
		this.threads.setVirtualThreads(virtualThreads);
	}

	/**
	 * Adds a method. Methods of several beans that have the same class, or of a
	 * prototype, cannot be told apart, so they run on every instance.
	 * @param role the role whose leader runs it, {@code null} if any instance does
	 */
	public void add(ScheduledJob job, @Nullable String role, BeanMethod method) {
		if (isPrototype(method.bean())) {
			this.ambiguous.add(job.name());
			this.jobs.remove(job.name());
			logger.warn("Bean '{}' is a prototype, so its scheduled method {} runs on every instance. "
					+ "Make the bean a singleton", method.bean(), job.name());
			return;
		}
		JobState former = this.jobs.putIfAbsent(job.name(), new JobState(job, role, method));
		if (former != null && !former.method().bean().equals(method.bean())) {
			this.jobs.remove(job.name());
			this.ambiguous.add(job.name());
		}
		if (this.ambiguous.contains(job.name())) {
			this.jobs.remove(job.name());
			logger
				.warn("Several beans have the scheduled method {}, one of them is '{}', so it runs on every instance. "
						+ "Give each of these beans a class of its own", job.name(), method.bean());
		}
	}

	/** Calling it would create, and schedule, another instance of the prototype. */
	private boolean isPrototype(String bean) {
		String target = ScopedProxyUtils.getTargetBeanName(bean);
		return this.beans.containsBean(target) ? this.beans.isPrototype(target)
				: this.beans.containsBean(bean) && this.beans.isPrototype(bean);
	}

	/** Runs what was missed while no instance was there. */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		if (isScheduling()) {
			this.jobs.values()
				.stream()
				.filter((job) -> job.role() == null && isScheduled(job))
				.forEach((job) -> call(job, Trigger.START));
		}
	}

	/**
	 * Runs what was missed while no instance was the leader of a role. Does not wait for
	 * its end.
	 */
	public void granted(String role) {
		if (isScheduling()) {
			this.jobs.values()
				.stream()
				.filter((job) -> role.equals(job.role()) && isScheduled(job))
				.forEach((job) -> call(job, job.takeMissed() ? Trigger.RETRY : Trigger.START));
		}
	}

	/** Some applications have the methods, and leave them to others. */
	private boolean isScheduling() {
		return BootLine.isScheduling(this.beans);
	}

	/** Spring schedules the methods of a lazy bean once other code has asked for it. */
	private boolean isScheduled(JobState job) {
		return !(this.beans instanceof SingletonBeanRegistry singletons)
				|| singletons.containsSingleton(job.method().bean());
	}

	/** The job of a name, or of an end of a name that is unique. */
	JobState find(String name) {
		List<JobState> found = this.jobs.values()
			.stream()
			.filter((job) -> this.jobs.containsKey(name) ? job.job().name().equals(name)
					: job.job().name().endsWith("." + name))
			.toList();
		if (found.size() != 1) {
			throw new IllegalArgumentException("Name one of the scheduled methods " + this.jobs.keySet());
		}
		return found.get(0);
	}

	/** What this instance knows of the methods, in the order of their names. */
	public List<JobStatus> status() {
		return this.jobs.values().stream().map((job) -> job.status(now(), nanos(), job.history())).toList();
	}

	/**
	 * The same, with the pauses and the runs that the nodes have now, as far as they
	 * answer.
	 */
	public CompletableFuture<List<JobStatus>> readStatus() {
		List<CompletableFuture<JobStatus>> all = this.jobs.values().stream().map(this::readStatus).toList();
		return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
			.thenApply((done) -> all.stream().map(CompletableFuture::join).toList());
	}

	public CompletableFuture<JobStatus> readStatus(String name) {
		return readStatus(find(name));
	}

	private CompletableFuture<JobStatus> readStatus(JobState job) {
		return this.store.isPaused(job)
			.thenCombine(this.store.history(job), (paused, history) -> history)
			.handle((history, failure) -> job.status(now(), nanos(), (failure == null) ? history : job.history()));
	}

	/**
	 * For how long a job has been paused. Does not wait for the nodes: their answer is
	 * for the next call.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	public Duration pausedFor(String name) {
		JobState job = find(name);
		this.store.isPaused(job);
		JobPause pause = job.status(now(), nanos(), RunHistory.EMPTY).paused();
		return (pause != null) ? Duration.between(pause.since(), now()) : Duration.ZERO;
	}

	/**
	 * Calls a method that is due when its pause has ended, on whichever instance that was
	 * asked for.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void awaitResume(JobState job) {
		if (job.job().onMissed() == OnMissed.RUN && job.awaitsResume().compareAndSet(false, true)) {
			runAt(now().plus(RESUME_INTERVAL), () -> this.store.isPaused(job).whenComplete((paused, failure) -> {
				job.awaitsResume().set(false);
				if (failure != null || paused) {
					awaitResume(job);
				}
				else {
					call(job, Trigger.RETRY);
				}
			}));
		}
	}

	/** Tells a listener about all jobs, including those that are already known. */
	public void addListener(JobListener listener) {
		this.jobs.keySet().forEach(listener::added);
	}

	/** Returns what this instance knows about a job, without asking the store. */
	public JobStatus status(String name) {
		JobState job = find(name);
		return job.status(now(), nanos(), job.history());
	}

	/** Returns {@code null} if the method runs on every instance. */
	@Nullable JobState state(ScheduledJob job) {
		return this.jobs.get(job.name());
	}

	void call(JobState job, Trigger trigger) {
		callAt(job, trigger, now());
	}

	/** Calls a method again that this instance could not run. */
	void retry(JobState job, Trigger trigger) {
		if (trigger == Trigger.SCHEDULER) {
			call(job, Trigger.RETRY);
		}
		else {
			callAt(job, trigger, now().plus(RETRY_INTERVAL));
		}
	}

	/** Calls a method when it is due. */
	void plan(JobState job, Instant due) {
		if (job.plan(due, now())) {
			callAt(job, Trigger.RETRY, due.plus(Schedule.TIMER_ERROR));
		}
	}

	private void callAt(JobState job, Trigger trigger, Instant at) {
		runAt(at, () -> {
			if (!postpones(job, trigger)) {
				trigger.call(() -> run(job));
			}
		});
	}

	// The thread logs exceptions
	@SuppressWarnings("FutureReturnValueIgnored")
	void runAt(Instant at, Runnable task) {
		try {
			this.threads.schedule(task, at);
		}
		catch (TaskRejectedException ex) {
			logger.debug("Scheduled methods are not called again, as the application ends");
		}
	}

	private void run(JobState job) {
		try {
			if (!isEnding()) {
				job.method().call(this.beans);
			}
		}
		catch (Throwable ex) {
			if (isEnding()) {
				logger.debug("{} ended with the application", job.method(), ex);
				return;
			}
			logger.atError().addKeyValue("job", job.job().name()).setCause(ex).log("{} failed", job.method());
		}
	}

	boolean isEnding() {
		return this.ending.getAsBoolean();
	}

	Instant now() {
		return this.store.ticker().now();
	}

	long nanos() {
		return this.store.ticker().nanos();
	}

	String instance() {
		return this.store.instance();
	}

	JobStore store() {
		return this.store;
	}

	Executor threads() {
		return this.threads;
	}

	/**
	 * Keeps a call back while the application is stopped or paused, as Spring's scheduler
	 * does with its own.
	 */
	synchronized boolean postpones(JobState job, Trigger trigger) {
		if (this.stopped && trigger != Trigger.SCHEDULER) {
			this.postponed.merge(job, trigger, (first, next) -> (next == Trigger.OPERATOR) ? next : first);
			return true;
		}
		return false;
	}

	@Override
	public synchronized void start() {
		this.stopped = false;
		this.postponed.forEach(this::call);
		this.postponed.clear();
	}

	@Override
	public synchronized void stop() {
		this.stopped = true;
	}

	@Override
	public synchronized boolean isRunning() {
		return !this.stopped;
	}

	@Override
	public void destroy() {
		this.threads.close();
	}

}
