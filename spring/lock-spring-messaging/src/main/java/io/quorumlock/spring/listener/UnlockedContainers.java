package io.quorumlock.spring.listener;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.listener.LeaderContainers;

import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.Assert;

/**
 * The {@link LeaderContainers} of an application whose locks are switched off. Its
 * containers run on every instance, for as long as the application does.
 */
public final class UnlockedContainers implements LeaderContainers, SmartLifecycle {

	private final List<Lifecycle> wanted = new ArrayList<>();

	private boolean running;

	@Override
	public void add(String role, Lifecycle container) {
		LockName.requireLegal("role", role);
		start(container);
	}

	@Override
	public synchronized void start(Lifecycle container) {
		Assert.notNull(container, "'container' must not be null");
		if (!this.wanted.contains(container)) {
			this.wanted.add(container);
		}
		if (this.running && !container.isRunning()) {
			container.start();
		}
	}

	@Override
	public synchronized void stop(Lifecycle container) {
		Assert.notNull(container, "'container' must not be null");
		this.wanted.remove(container);
		if (container.isRunning()) {
			container.stop();
		}
	}

	@Override
	public synchronized void start() {
		this.running = true;
		this.wanted.stream().filter((container) -> !container.isRunning()).forEach(Lifecycle::start);
	}

	@Override
	public synchronized void stop() {
		this.running = false;
		this.wanted.stream().filter(Lifecycle::isRunning).forEach(Lifecycle::stop);
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
	}

}
