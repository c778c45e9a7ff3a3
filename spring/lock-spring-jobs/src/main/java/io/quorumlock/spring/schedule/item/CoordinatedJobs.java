package io.quorumlock.spring.schedule.item;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.annotation.LockInterruptedException;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledJob;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.lock.key.KeyFormatter;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobRegistry;
import io.quorumlock.spring.schedule.polling.PollEvent;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.run.DynamicJobScheduler;
import io.quorumlock.spring.schedule.run.JobCommand;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.stored.JobPause;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.Assert;

/**
 * The {@link Jobs} bean of an application whose locks are switched on.
 * {@link UnlockedJobs} takes its place with {@code lock.enabled=false}.
 */
public final class CoordinatedJobs implements Jobs {

	private static final Logger logger = Loggers.get(CoordinatedJobs.class);

	private final JobRegistry registry;

	private final DynamicJobScheduler dynamicJobs;

	private final ItemJobDetector items;

	private final Function<LockName, LeaseRequest> requests;

	private final Supplier<JobStore> store;

	private final Ticker time;

	private final ApplicationContext context;

	private final ApplicationEventPublisher events;

	private final Supplier<List<String>> pauseWarnings;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	public CoordinatedJobs(JobRegistry registry, DynamicJobScheduler dynamicJobs, ItemJobDetector items,
			Function<LockName, LeaseRequest> requests, Supplier<JobStore> store, Ticker time,
			ApplicationContext context, ApplicationEventPublisher events, Supplier<List<String>> pauseWarnings) {
		this.registry = registry;
		this.dynamicJobs = dynamicJobs;
		this.items = items;
		this.requests = requests;
		this.store = store;
		this.time = time;
		this.context = context;
		this.events = events;
		this.pauseWarnings = pauseWarnings;
	}

	@Override
	public ScheduledJob schedule(String name, Trigger trigger, Runnable task) {
		return this.dynamicJobs.schedule(name, trigger, task);
	}

	@Override
	public ScheduledJob schedule(String name, Object key, Trigger trigger, Runnable task) {
		return this.dynamicJobs.schedule(name, key, trigger, task);
	}

	@Override
	@SuppressWarnings("ReturnValueIgnored")
	public <T> void forEach(String name, Collection<? extends T> items, int threads, Consumer<? super T> action) {
		Assert.isTrue(threads > 0, "'threads' must be at least 1");
		LockName.requireLegal("lock name", name);
		// Building the request validates the properties for this lock name, so that an
		// invalid property fails the method once instead of failing every item
		this.requests.apply(LockName.of(name));
		Map<LockName, Runnable> work = new LinkedHashMap<>();
		List<IllegalArgumentException> illegal = new ArrayList<>();
		for (T item : items) {
			try {
				work.put(LockName.of(name, KeyFormatter.ofItem(item)), () -> action.accept(item));
			}
			catch (IllegalArgumentException ex) {
				illegal.add(ex);
			}
		}
		RoundCall call = this.items.current();
		if (call != null) {
			illegal.forEach((refusal) -> call.refuse(name, refusal));
			call.offer(CallSiteDigest.ofForEach(), work, action, threads);
			return;
		}
		warnIfScheduledElsewhere(name);
		if (!illegal.isEmpty()) {
			throw illegal.get(0);
		}
		LockManager locks = this.context.getBean(LockManager.class);
		UnlockedJobs.runAll(work.entrySet(), (item) -> runLocked(locks, item.getKey(), item.getValue()));
	}

	/**
	 * Warns once if {@code forEach} runs in a scheduled method whose call has no
	 * {@link TaskCall}. That happens when the scheduler of a child context calls it.
	 */
	private void warnIfScheduledElsewhere(String name) {
		if (TaskCall.current() == null && LeaseScope.all().isEmpty()
				&& StackWalker.getInstance()
					.walk((frames) -> frames
						.anyMatch((frame) -> frame.getClassName().equals(ScheduledMethodRunnable.class.getName())))) {
			this.warnOnce.atWarn()
				.log("The items of '{}' run on every instance, because their method is not scheduled by the "
						+ "application context that has the locks. Move the method's bean into that context", name);
		}
	}

	private void runLocked(LockManager locks, LockName item, Runnable action) {
		try {
			locks.execute(this.requests.apply(item), (lease) -> {
				action.run();
				return item;
			});
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockInterruptedException(item, ex);
		}
	}

	@Override
	public List<String> pause(String name, @Nullable Instant until) {
		JobPoller job = this.registry.find(name);
		Instant now = this.time.now().truncatedTo(ChronoUnit.MILLIS);
		Assert.isTrue(until == null || until.isAfter(now), () -> "'until' must lie after " + now + ", or be left out");
		save(job, new JobPause(now, until, this.store.get().instance()));
		publish(JobCommand.Type.JOB_PAUSED, job, until, "is paused until " + Objects.toString(until, "it is resumed"));
		return this.pauseWarnings.get();
	}

	@Override
	public void resume(String name) {
		JobPoller job = this.registry.find(name);
		save(job, null);
		publish(JobCommand.Type.JOB_RESUMED, job, null, "is resumed");
	}

	private void save(JobPoller job, @Nullable JobPause pause) {
		this.store.get().requirePauses(job.job().name());
		this.store.get().await(job.job().pauses().save(pause));
		job.on(PollEvent.PAUSE_CHANGED);
	}

	@Override
	public void run(String name) {
		JobPoller job = this.registry.find(name);
		publish(JobCommand.Type.JOB_RUN_REQUESTED, job, null, "is asked to run now");
		job.operator().request();
	}

	@Override
	public ScheduledRun runAndWait(String name, Duration timeout) {
		Assert.isTrue(timeout.compareTo(Duration.ZERO) > 0, "'timeout' must be positive");
		JobPoller job = this.registry.findAny(name);
		publish(JobCommand.Type.JOB_RUN_REQUESTED, job, null, "is asked to run now");
		return job.operator().request().await(timeout);
	}

	private void publish(JobCommand.Type type, JobPoller job, @Nullable Instant until, String phrase) {
		String name = job.job().name();
		logger.atInfo().addKeyValue("job", name).log("{} {}", job.job().subject(), phrase);
		this.events.publishEvent(new JobCommand(type, name, until));
	}

}
