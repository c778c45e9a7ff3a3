package io.quorumlock.spring.schedule.item;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledJob;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.run.DynamicJobScheduler;
import io.quorumlock.spring.schedule.run.UncoordinatedDynamicJob;
import io.quorumlock.spring.schedule.scheduler.LastConfigurer;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.Trigger;

/**
 * The {@link Jobs} of an application whose locks are switched off: each instance runs all
 * items, and all jobs that it schedules.
 */
public final class UnlockedJobs implements Jobs, SmartInitializingSingleton {

	private final ConfigurableApplicationContext context;

	private final DynamicJobScheduler dynamicJobs;

	/**
	 * Creates the bean.
	 * @param check warns of a dynamic job that could not run
	 */
	public UnlockedJobs(ConfigurableApplicationContext context, Consumer<LockName> check) {
		this.context = context;
		this.dynamicJobs = new DynamicJobScheduler(context,
				(name, trigger, work) -> new UncoordinatedDynamicJob(name, work), check);
		context.addApplicationListener(this.dynamicJobs);
	}

	@Override
	public void afterSingletonsInstantiated() {
		LastConfigurer.register(this.context.getBeanFactory(),
				(registrar) -> Optional.ofNullable(registrar.getScheduler()).ifPresent(this.dynamicJobs::start));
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
	public <T> void forEach(String name, Collection<? extends T> items, int threads, Consumer<? super T> action) {
		runAll(items, action);
	}

	/**
	 * Runs an action for all items on this thread. If items fail, the others still run,
	 * and the first exception is thrown at the end.
	 */
	static <T> void runAll(Collection<? extends T> items, Consumer<? super T> action) {
		RuntimeException first = null;
		for (T item : items) {
			try {
				action.accept(item);
			}
			catch (RuntimeException ex) {
				if (first == null) {
					first = ex;
				}
				else if (first != ex) {
					first.addSuppressed(ex);
				}
			}
		}
		if (first != null) {
			throw first;
		}
	}

	@Override
	public List<String> pause(String job, @Nullable Instant until) {
		throw off();
	}

	@Override
	public void resume(String job) {
		throw off();
	}

	@Override
	public void run(String job) {
		throw off();
	}

	@Override
	public ScheduledRun runAndWait(String job, Duration timeout) {
		throw off();
	}

	private static IllegalStateException off() {
		return new IllegalStateException(
				"Jobs cannot be paused, resumed or run on request while locks are off. Set lock.enabled to true");
	}

}
