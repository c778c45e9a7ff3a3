package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;

/**
 * A container that the application has added. Nothing is known about the way it stops,
 * and some of these containers return from {@code stop()} while they still deliver
 * messages.
 */
record AddedContainer(String role, Lifecycle lifecycle, BooleanSupplier applicationRuns) implements ManagedContainer {

	static final Duration QUIET_TIME = Duration.ofMillis(250);

	@Override
	public String name() {
		return "the container " + this.lifecycle.getClass().getName();
	}

	@Override
	public boolean autoStartup() {
		return true;
	}

	@Override
	public void stop(Runnable callback) {
		if (this.lifecycle instanceof SmartLifecycle smart) {
			smart.stop(callback);
		}
		else {
			this.lifecycle.stop();
			callback.run();
		}
	}

	@Override
	public boolean isRunning() {
		return this.lifecycle.isRunning();
	}

	@Override
	public boolean registryRuns() {
		return this.applicationRuns.getAsBoolean();
	}

	@Override
	public boolean takesMessages() {
		return false;
	}

	@Override
	public Duration quietTime() {
		return QUIET_TIME;
	}

}
