package io.quorumlock.spring.schedule.item;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.time.Futures;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Makes a shutdown wait for running items, or interrupt them, exactly as it does for the
 * scheduler's own tasks.
 * <p>
 * Items run on the library's own threads, because Spring's scheduler has only one thread
 * by default. The scheduler's shutdown settings would therefore not apply to them. When
 * the shutdown begins, this class gives the scheduler a placeholder task that ends when
 * the running items have ended, and that passes an interrupt on to them. Items that have
 * not begun are left to other instances.
 */
public final class ItemShutdown implements ApplicationListener<ContextClosedEvent>, Ordered, SmartLifecycle {

	private final ItemJobs jobs;

	private final ApplicationContext context;

	/** Completes when the placeholder task has begun, or when the items have ended. */
	private volatile CompletableFuture<?> handedOver = CompletableFuture.completedFuture(null);

	private volatile boolean running;

	public ItemShutdown(ItemJobs jobs, ApplicationContext context) {
		this.jobs = jobs;
		this.context = context;
	}

	/**
	 * Makes this listener the first to receive the {@link ContextClosedEvent}, because a
	 * scheduler refuses new tasks once it has received that event.
	 */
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
		CompletableFuture<?> ended = Futures.all(busy, (job) -> job.queue().idle());
		CompletableFuture<Void> begun = new CompletableFuture<>();
		for (ItemJobs.ItemJob job : busy) {
			TaskHandle handle = job.poller().job().origin().handle();
			if (handle != null) {
				handle.execute(() -> {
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

	/**
	 * Delays the shutdown until the scheduler has found a thread for the placeholder
	 * task, or the items have ended.
	 */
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
