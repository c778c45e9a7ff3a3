package io.quorumlock.spring.listener;

import java.time.Duration;

import org.springframework.context.Lifecycle;

/**
 * A listener container that is to run only on the leader, as {@link ContainerControl}
 * sees it.
 */
interface ManagedContainer {

	/** Returns how the log refers to the container. */
	String name();

	String role();

	Lifecycle lifecycle();

	/**
	 * Returns whether the container should run on the leader without the application
	 * starting it explicitly.
	 */
	boolean autoStartup();

	/** Returns whether the container {@link #drains} before a planned hand-over. */
	default boolean finishesFetched() {
		return false;
	}

	/**
	 * Keeps the container from fetching more messages, if it should finish those that it
	 * has before it stops. A planned hand-over repeats this call until it returns
	 * {@code false}, and then stops the container.
	 * @return whether the container needs more time
	 */
	default boolean drains(HandOverDeadline handOver) {
		return false;
	}

	/**
	 * Returns whether an error is known to have stopped the container, or one of its
	 * consumers.
	 */
	default boolean hasFailed() {
		return false;
	}

	/** Stops the container, and runs the callback when its last message is done. */
	void stop(Runnable callback);

	/** Returns whether the container runs, and nobody has begun to stop it. */
	boolean isRunning();

	/**
	 * Returns whether the container's registry is running. A container that was stopped
	 * together with its registry starts again with it.
	 */
	boolean registryRuns();

	/**
	 * Returns whether the container would call its listener again. A listener that hands
	 * a message back waits until this returns {@code false}, so the answer must not
	 * depend on that listener returning.
	 */
	boolean takesMessages();

	/**
	 * Returns for how long no message must have arrived before a container that has
	 * reported its stop counts as stopped.
	 */
	Duration quietTime();

}
