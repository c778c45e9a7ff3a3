package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultEventLoopGroupProvider;
import io.lettuce.core.resource.EventLoopGroupProvider;
import io.lettuce.core.resource.ThreadFactoryProvider;
import io.lettuce.core.resource.Transports;
import io.lettuce.core.tracing.Tracing;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutorGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.ExecutorTimers;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * The Netty event loop that serves as the engine's thread, named {@code lock-watchdog}.
 * All Redis connections and all timers use this one thread, so a reply reaches the engine
 * without a switch of threads. Code that blocks the thread delays every renewal.
 */
final class LockEventLoop implements AutoCloseable {

	private static final String THREAD_NAME = "lock-watchdog";

	private static final long CLOSE_MILLIS = 2000;

	private final EventLoopGroup group;

	private final ClientResources resources;

	private final ExecutorTimers timers;

	private volatile boolean closed;

	private volatile @Nullable Thread thread;

	/**
	 * Creates an event loop. Its thread starts with the first task.
	 * @param lookupTimeout how long an attempt to connect waits for the address of a host
	 */
	LockEventLoop(HostResolver.Lookup lookup, Duration lookupTimeout) {
		ThreadFactoryProvider threads = (pool) -> this::newThread;
		this.group = new DefaultEventLoopGroupProvider(1, threads).allocate(Transports.eventLoopGroupClass());
		EventLoop loop = this.group.next();
		this.timers = new ExecutorTimers(loop, loop::inEventLoop);
		this.resources = ClientResources.builder()
			.eventLoopGroupProvider(new SharedLoop(this.group))
			.eventExecutorGroup(this.group)
			.timer(new LoopTimer(loop))
			.addressResolverGroup(new HostResolver(lookup, lookupTimeout, this.timers))
			.nettyCustomizer(IdleFailureHandler.INSTALLER)
			.commandLatencyRecorder(CommandLatencyRecorder.disabled())
			// The OpenTelemetry agent has set a tracer, which would trace every renewal
			.tracing(Tracing.disabled())
			.build();
	}

	private Thread newThread(Runnable task) {
		Thread created = new FastThreadLocalThread(Loggers.queued(() -> run(task)), THREAD_NAME);
		created.setDaemon(true);
		this.thread = created;
		return created;
	}

	/** Netty ends its loop for good after an error outside a task. */
	private void run(Runnable loop) {
		try {
			loop.run();
		}
		finally {
			if (!this.closed) {
				this.timers.threadEnds();
			}
		}
	}

	/**
	 * Returns the resources with which a Lettuce client runs all its connections on this
	 * loop. Shut the clients down before closing the loop.
	 */
	ClientResources clientResources() {
		return this.resources;
	}

	Timers timers() {
		return this.timers;
	}

	/**
	 * Ends the thread after the tasks that are due, and closes the connections that are
	 * still open. Waits for at most two seconds, and not at all if called on that thread.
	 */
	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void close() {
		this.closed = true;
		this.timers.closeSubstitute();
		this.resources.shutdown(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
		this.group.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
		Thread running = this.thread;
		if (running == null || running == Thread.currentThread()) {
			return;
		}
		try {
			Waits.run(() -> running.join(CLOSE_MILLIS));
			DaemonThreads.flushLog();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Hands the same event loop to every client, and keeps it running when a client shuts
	 * down.
	 */
	private record SharedLoop(EventLoopGroup group) implements EventLoopGroupProvider {

		@Override
		public <T extends EventLoopGroup> T allocate(Class<T> type) {
			return type.cast(this.group);
		}

		@Override
		public int threadPoolSize() {
			return 1;
		}

		@Override
		public Future<Boolean> release(EventExecutorGroup eventLoopGroup, long quietPeriod, long timeout,
				TimeUnit unit) {
			return ImmediateEventExecutor.INSTANCE.newSucceededFuture(Boolean.TRUE);
		}

		@Override
		public Future<Boolean> shutdown(long quietPeriod, long timeout, TimeUnit timeUnit) {
			return ImmediateEventExecutor.INSTANCE.newSucceededFuture(Boolean.TRUE);
		}

	}

}
