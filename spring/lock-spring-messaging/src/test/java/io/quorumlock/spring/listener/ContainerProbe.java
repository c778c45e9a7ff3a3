package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.testkit.Await;

import org.springframework.context.SmartLifecycle;

/**
 * Lets a test of an application follow the containers of a role step by step, so that it
 * does not have to wait for a while.
 */
public final class ContainerProbe {

	private final RoleContainers containers;

	private final String role;

	public ContainerProbe(RoleContainers containers, String role) {
		this.containers = containers;
		this.role = role;
	}

	/** Returns whether a container of Kafka may still deliver records. */
	public static boolean takesRecords(SmartLifecycle container) {
		return KafkaListeners.takesMessages(container);
	}

	/** Waits until each container has been compared with the state of the role. */
	public void follow() {
		this.containers.threadsOf(this.role).forEach((thread) -> thread.submit(ContainerControl::follow).join());
	}

	/**
	 * Begins a planned hand-over as the election does, while the instance still leads.
	 */
	public void prepareStepDown(Duration timeout) {
		CompletableFuture<Void> prepared = thread().prepareStepDown(1, timeout);
		Await.until("the hand-over begins", () -> isHandingOver() || prepared.isDone());
	}

	public boolean isHandingOver() {
		return thread().control().handOver() != null;
	}

	public void beginShutdown() {
		thread().submit((control) -> control.shutDown(new CompletableFuture<>())).join();
	}

	private ControlThread thread() {
		return this.containers.threadsOf(this.role).findAny().orElseThrow();
	}

}
