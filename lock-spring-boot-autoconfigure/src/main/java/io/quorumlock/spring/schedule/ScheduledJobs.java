package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

	private static final Duration WATCH_INTERVAL = Duration.ofSeconds(3);

	/**
	 * For a method that passes its items in several parts. Each call in the background
	 * has a thread of its own.
	 */
	private static final ThreadLocal<Optional<ItemRound>> ROUND_OF_CALL = new ThreadLocal<>();

	private final ScheduledRuns runs;

	private final ConfigurableApplicationContext context;

	private final Supplier<List<String>> pauseWarnings;

	private final ItemMethods methods;

	private final Map<JobState, ItemQueue> queues = new ConcurrentHashMap<>();

	private final Set<JobState> watched = ConcurrentHashMap.newKeySet();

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
		List<IllegalArgumentException> illegal = new ArrayList<>();
		LockName.requireLegal("lock name", name);
		for (T item : items) {
			try {
				actions.put(LockName.of(name, KeyText.ofItem(item)), () -> action.accept(item));
			}
			catch (IllegalArgumentException ex) {
				illegal.add(ex);
			}
		}
		LockManager locks = this.context.getBean(LockManager.class);
		JobState job = this.methods.ofCaller();
		if (job == null) {
			if (!illegal.isEmpty()) {
				throw illegal.get(0);
			}
			UnlockedJobs.runAll(actions.keySet(),
					(item) -> runLocked(locks, item, Objects.requireNonNull(actions.get(item))));
			return;
		}
		round(job, locks).ifPresent((round) -> {
			illegal.stream().findFirst().ifPresent((refusal) -> round.failed(name, refusal));
			this.queues.computeIfAbsent(job, (absent) -> new ItemQueue(round)).offer(round, actions, threads);
		});
	}

	private Optional<ItemRound> round(JobState job, LockManager locks) {
		if (this.watched.add(job)) {
			watch(job);
		}
		Optional<ItemRound> round = ROUND_OF_CALL.get();
		if (round == null) {
			Trigger trigger = Objects.requireNonNullElse(Trigger.ofCall(), Trigger.SCHEDULER);
			// No instance may be early, as the scheduler may, or it would do all the work
			round = Optional.ofNullable(
					ItemRound.join(job, (trigger == Trigger.SCHEDULER) ? Trigger.RETRY : trigger, this.runs, locks));
			if (trigger != Trigger.SCHEDULER) {
				ROUND_OF_CALL.set(round);
			}
		}
		return round;
	}

	/**
	 * Takes part in rounds that this instance was not called for, such as one that a
	 * person has begun on another.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void watch(JobState job) {
		String name = job.job().name();
		this.runs.runAt(this.runs.now().plus(WATCH_INTERVAL), () -> {
			watch(job);
			this.runs.store()
				.query(LockName.ofJob(name), name)
				.thenAccept((saved) -> saved.filter((text) -> !job.isLast(Run.parse(text.text())))
					.ifPresent((unknown) -> this.runs.call(job, Trigger.START)));
		});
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
