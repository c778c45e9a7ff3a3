package io.quorumlock.spring.schedule.item;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.time.Waits;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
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
public final class ItemShutdown implements ApplicationListener<ContextClosedEvent>, Ordered {

	private final ItemJobDetector jobs;

	private final ApplicationContext context;

	private volatile CompletableFuture<?> handedOver = CompletableFuture.completedFuture(null);

	public ItemShutdown(ItemJobDetector jobs, ApplicationContext context) {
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
		List<ItemJobDetector.ItemJob> busy = this.jobs.all()
			.stream()
			.filter((job) -> !job.queue().idle().isDone())
			.toList();
		// Jobs may share a scheduler with one thread, so each task waits for all of them
		CompletableFuture<?> ended = Futures.all(busy, (job) -> job.queue().idle());
		CompletableFuture<Void> begun = new CompletableFuture<>();
		for (ItemJobDetector.ItemJob job : busy) {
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

	/**
	 * Completes when the shutdown may go on, because the scheduler has found a thread for
	 * the placeholder task, or because the items have ended.
	 */
	public CompletableFuture<?> handedOver() {
		return this.handedOver;
	}

	private static void await(CompletableFuture<?> ended, List<ItemJobDetector.ItemJob> busy) {
		try {
			Waits.get(ended);
		}
		catch (InterruptedException ex) {
			busy.forEach((job) -> job.queue().interrupt());
			// A scheduler that awaits its termination waits for interrupted tasks too
			Waits.join(ended);
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException(ex.getCause());
		}
	}

}
