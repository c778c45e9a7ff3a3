package io.quorumlock.spring.schedule;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.quorumlock.spring.scheduler.TaskSlot;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Lets a shutdown treat running items as it treats the scheduler's own tasks. Items run
 * on threads of ours, because a scheduler has one thread by default. At the start of the
 * shutdown, the scheduler therefore gets a task that stands for them: it ends when they
 * have ended, and passes an interrupt on to them. Queued items are left to other
 * instances.
 */
public final class ItemShutdown implements ApplicationListener<ContextClosedEvent>, Ordered, SmartLifecycle {

	private final ItemJobs jobs;

	private final ApplicationContext context;

	/** Completes when the scheduler waits for the items, or they have ended. */
	private volatile CompletableFuture<?> handedOver = CompletableFuture.completedFuture(null);

	private volatile boolean running;

	public ItemShutdown(ItemJobs jobs, ApplicationContext context) {
		this.jobs = jobs;
		this.context = context;
	}

	/** A scheduler refuses new tasks once it has received this event. */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() != this.context) {
			return;
		}
		List<ItemJobs.ItemJob> busy = this.jobs.all().stream().filter((job) -> !job.queue().idle().isDone()).toList();
		// Jobs may share a scheduler with one thread, so each task waits for all of them
		CompletableFuture<?> ended = JobStore.all(busy, (job) -> job.queue().idle());
		CompletableFuture<Void> begun = new CompletableFuture<>();
		for (ItemJobs.ItemJob job : busy) {
			TaskSlot slot = job.watch().slot();
			if (slot != null) {
				slot.execute(() -> {
					begun.complete(null);
					await(ended, busy);
				});
			}
		}
		this.handedOver = CompletableFuture.anyOf(begun, ended);
	}

	private static void await(CompletableFuture<?> ended, List<ItemJobs.ItemJob> busy) {
		try {
			ended.get();
		}
		catch (InterruptedException ex) {
			busy.forEach((job) -> job.queue().interrupt());
			// A scheduler that awaits its termination waits for interrupted tasks too
			ended.join();
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException(ex.getCause());
		}
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
	}

	/** Holds the shutdown back while the scheduler has no free thread for our task. */
	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void stop(Runnable callback) {
		stop();
		this.handedOver.whenComplete((done, failure) -> callback.run());
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
