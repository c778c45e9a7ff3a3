package io.quorumlock.spring.schedule;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.annotation.LockInterruptedException;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.lock.key.KeyText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/** The {@link Jobs} of an application that has locks. */
public final class ScheduledJobs implements Jobs, SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(ScheduledJobs.class);

	private final ScheduledRuns runs;

	private final ConfigurableApplicationContext context;

	private final Supplier<List<String>> pauseWarnings;

	private final ItemMethods methods;

	private final Map<String, ItemQueue> queues = new ConcurrentHashMap<>();

	public ScheduledJobs(ScheduledRuns runs, ConfigurableApplicationContext context,
			Supplier<List<String>> pauseWarnings) {
		this.runs = runs;
		this.context = context;
		this.pauseWarnings = pauseWarnings;
		this.methods = new ItemMethods(context.getBeanFactory(), runs);
	}

	@Override
	public void afterSingletonsInstantiated() {
		Stream.of(this.context.getBeanNamesForType(ScheduledJobs.class, false, false))
			.flatMap((name) -> Stream.of(this.context.getBeanFactory().getDependentBeans(name)))
			.forEach(this.methods::addThoseOf);
	}

	@Override
	public <T> void forEach(String name, Collection<? extends T> items, int threads, Consumer<? super T> action) {
		Assert.isTrue(threads > 0, "'threads' must be at least 1");
		Map<LockName, Runnable> actions = new LinkedHashMap<>();
		items.forEach((item) -> actions.put(LockName.of(name, KeyText.ofItem(item)), () -> action.accept(item)));
		LockManager locks = this.context.getBean(LockManager.class);
		JobState job = this.methods.ofCaller();
		if (job == null) {
			UnlockedJobs.runAll(actions.keySet(),
					(item) -> runLocked(locks, item, Objects.requireNonNull(actions.get(item))));
			return;
		}
		// No instance may be early, as the scheduler may, or it would do all the work
		Trigger trigger = Trigger.ofCall();
		ItemRound round = ItemRound.join(job,
				(trigger == null || trigger == Trigger.SCHEDULER) ? Trigger.RETRY : trigger, this.runs, locks);
		if (round != null) {
			this.queues.computeIfAbsent(job.job().name() + "/" + name, (key) -> new ItemQueue(round))
				.offer(round, actions, threads);
		}
	}

	private static void runLocked(LockManager locks, LockName item, Runnable action) {
		try {
			locks.execute(LeaseRequest.of(item), (lease) -> {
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
		JobState job = this.runs.find(name);
		Instant now = this.runs.now().truncatedTo(ChronoUnit.MILLIS);
		Assert.isTrue(until == null || until.isAfter(now), () -> "'until' must lie after " + now + ", or be left out");
		this.runs.store().savePause(job, new JobPause(now, until, this.runs.instance()));
		publish(JobCommand.Type.JOB_PAUSED, job, until, "is paused until " + Objects.toString(until, "it is resumed"));
		return this.pauseWarnings.get();
	}

	@Override
	public void resume(String name) {
		JobState job = this.runs.find(name);
		this.runs.store().savePause(job, null);
		publish(JobCommand.Type.JOB_RESUMED, job, null, "is resumed");
	}

	@Override
	public void run(String name) {
		JobState job = this.runs.find(name);
		publish(JobCommand.Type.JOB_RUN_REQUESTED, job, null, "is asked to run now");
		this.runs.call(job, Trigger.OPERATOR);
	}

	private void publish(JobCommand.Type type, JobState job, @Nullable Instant until, String phrase) {
		String name = job.job().name();
		logger.atInfo().addKeyValue("job", name).log("Scheduled method {} {}", name, phrase);
		this.context.publishEvent(new JobCommand(type, name, until));
	}

}
