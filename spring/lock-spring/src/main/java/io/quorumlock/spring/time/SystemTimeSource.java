package io.quorumlock.spring.time;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.log.Loggers;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.EngineBreakdown;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.MemoryRetry;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/**
 * The {@link TimeSource} of a real application. Its timer thread ends by itself when no
 * timer is set, and is never shut down. Timers therefore keep working until the last
 * lease has been released.
 */
public final class SystemTimeSource implements TimeSource, DisposableBean {

	private static final Logger logger = Loggers.get(SystemTimeSource.class);

	private static final LogThrottle failures = new LogThrottle(logger);

	private static final Duration IDLE_TIME = Duration.ofSeconds(1);

	private static final Duration IDLE_TIME_AT_END = Duration.ofMillis(10);

	private final Ticker ticker = Ticker.system();

	private final Entropy entropy = Entropy.system();

	private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(1, this::newTimerThread);

	private final Runnable replaceTimerThread = this.timers::prestartCoreThread;

	private final AtomicInteger started = new AtomicInteger();

	private final boolean virtualThreads;

	private volatile @Nullable Thread timerThread;

	private volatile EngineBreakdown breakdown = EngineBreakdown.NEVER;

	public SystemTimeSource(boolean virtualThreads) {
		this.virtualThreads = virtualThreads;
		this.timers.setRemoveOnCancelPolicy(true);
		this.timers.setKeepAliveTime(IDLE_TIME.toMillis(), TimeUnit.MILLISECONDS);
		this.timers.allowCoreThreadTimeOut(true);
	}

	/**
	 * Returns the application's {@link TimeSource} bean. If there is none, because a
	 * single auto-configuration was imported on its own, it creates a source.
	 */
	public static TimeSource unlessDefined(ObjectProvider<TimeSource> bean) {
		return bean.getIfAvailable(() -> new SystemTimeSource(false));
	}

	/** Names the engine that {@linkplain #reportLostTimers lost timers} stop. */
	public void reportTo(EngineBreakdown breakdown) {
		this.breakdown = breakdown;
	}

	@Override
	public void reportLostTimers(VirtualMachineError error) {
		this.breakdown.report(error);
	}

	@Override
	public long nanos() {
		return this.ticker.nanos();
	}

	@Override
	public long wallMicros() {
		return this.ticker.wallMicros();
	}

	@Override
	public Entropy entropy() {
		return this.entropy;
	}

	@Override
	public Timers.Timer schedule(Duration delay, Runnable task) {
		Future<?> timer = this.timers.schedule(() -> run(task), TimeUnit.NANOSECONDS.convert(delay),
				TimeUnit.NANOSECONDS);
		return () -> timer.cancel(false);
	}

	/**
	 * Runs a task and logs its exception, which the executor would only keep in a future
	 * that nobody reads.
	 */
	private void run(Runnable task) {
		try {
			task.run();
		}
		catch (RuntimeException | Error ex) {
			if (ex instanceof VirtualMachineError error && this.breakdown != EngineBreakdown.NEVER) {
				reportLostTimers(error);
				return;
			}
			failures.atError().setCause(ex).log("A timer of the lock library failed. Please report this as a bug");
		}
	}

	@Override
	public void start(String prefix, Runnable task) {
		String name = prefix + this.started.incrementAndGet();
		Thread thread = this.virtualThreads ? new VirtualThreadTaskExecutor().getVirtualThreadFactory().newThread(task)
				: DaemonThreads.threadWithoutContext(Loggers.direct(task), name);
		thread.setName(name);
		thread.start();
	}

	private Thread newTimerThread(Runnable task) {
		Thread thread = DaemonThreads.threadWithoutContext(() -> {
			try {
				task.run();
			}
			catch (OutOfMemoryError ex) {
				// The error has struck between two tasks, so no timer is lost. The
				// executor may have lacked the memory to replace the thread.
				MemoryRetry.run(this.replaceTimerThread);
			}
		}, "lock-timer");
		this.timerThread = thread;
		return thread;
	}

	/**
	 * Lets an idle timer thread end now. Tomcat reports a memory leak for each thread
	 * that outlives a WAR.
	 */
	@Override
	public void destroy() {
		this.timers.setKeepAliveTime(IDLE_TIME_AT_END.toMillis(), TimeUnit.MILLISECONDS);
		Thread thread = this.timerThread;
		if (thread != null && this.timers.getQueue().isEmpty()) {
			try {
				Waits.run(() -> thread.join(IDLE_TIME.toMillis()));
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

}
