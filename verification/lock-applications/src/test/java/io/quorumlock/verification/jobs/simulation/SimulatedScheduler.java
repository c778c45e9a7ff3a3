package io.quorumlock.verification.jobs.simulation;

import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;

import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Spring's own scheduler, with its triggers, error handling and shutdown, on the threads
 * and the clock of a {@link SimulatedProcess}.
 */
@SuppressWarnings("serial")
final class SimulatedScheduler extends ThreadPoolTaskScheduler {

	private final SimulatedProcess process;

	private final String name;

	private TaskDecorator decorator = (task) -> task;

	SimulatedScheduler(SimulatedProcess process, String name) {
		this.process = process;
		this.name = name;
		setClock(((InstantSource) process::now).withZone(ZoneOffset.UTC));
	}

	@Override
	public void setTaskDecorator(TaskDecorator decorator) {
		super.setTaskDecorator(decorator);
		this.decorator = decorator;
	}

	@Override
	protected ScheduledExecutorService createExecutor(int poolSize, ThreadFactory factory,
			RejectedExecutionHandler handler) {
		return new SimulatedExecutor(this.process, this.name, poolSize) {

			@Override
			Runnable decorate(Runnable task) {
				Runnable decorated = SimulatedScheduler.this.decorator.decorate(task);
				return () -> runUnlessPaused(decorated, this);
			}

		};
	}

	private void runUnlessPaused(Runnable task, ExecutorService executor) {
		try {
			// Otherwise beforeExecute would wait, on a condition that is not simulated
			this.process.await(() -> isRunning() || executor.isShutdown(), Turns.FOREVER);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		beforeExecute(Thread.currentThread(), task);
		try {
			task.run();
		}
		finally {
			afterExecute(task, null);
		}
	}

}
