package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;

import org.springframework.context.SmartLifecycle;

/** The container of a Kafka, RabbitMQ or JMS listener. */
record BrokerContainer(LeaderListener listener, SmartLifecycle lifecycle, boolean autoStartup, BrokerAdapter broker,
		SmartLifecycle registry, BooleanSupplier applicationRuns) implements ManagedContainer {

	@Override
	public String name() {
		return "the container of " + this.listener.name();
	}

	@Override
	public String role() {
		return this.listener.role();
	}

	@Override
	public boolean finishesFetched() {
		return this.broker.finishesFetched();
	}

	@Override
	public boolean drains(HandOverDeadline handOver) {
		return this.broker.drains(handOver);
	}

	@Override
	public boolean hasFailed() {
		return this.broker.hasFailed(this.lifecycle);
	}

	@Override
	public void stop(Runnable callback) {
		try {
			this.broker.stop(this.lifecycle, callback);
		}
		catch (LinkageError ex) {
			IncompatibleLibraryWarning.warn(
					"A hand-over may return the prefetched messages of a @LeaderOnly listener to their queue",
					ex.toString(), ex);
			this.lifecycle.stop(callback);
		}
	}

	@Override
	public boolean isRunning() {
		return this.broker.isRunning(this.lifecycle);
	}

	@Override
	public boolean registryRuns() {
		return this.applicationRuns.getAsBoolean() && (!this.broker.isRegistryStateful() || this.registry.isRunning());
	}

	@Override
	public boolean takesMessages() {
		return this.broker.takesMessages(this.lifecycle);
	}

	@Override
	public Duration quietTime() {
		return Duration.ZERO;
	}

}
