package io.quorumlock.spring.listener;

import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.context.SmartLifecycle;

/** A container whose stop lasts until the test ends it. */
public class FakeContainer implements SmartLifecycle {

	public final AtomicInteger starts = new AtomicInteger();

	final AtomicInteger stops = new AtomicInteger();

	volatile boolean ignoresStop;

	volatile RuntimeException startFailure;

	volatile Runnable afterStart = () -> {
	};

	private volatile boolean running;

	private volatile Runnable callback;

	@Override
	public void start() {
		this.starts.incrementAndGet();
		if (this.startFailure != null) {
			throw this.startFailure;
		}
		this.running = true;
		this.afterStart.run();
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public void stop(Runnable stopped) {
		this.stops.incrementAndGet();
		this.callback = stopped;
		this.running &= this.ignoresStop;
	}

	public void finishLastMessage() {
		this.callback.run();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
