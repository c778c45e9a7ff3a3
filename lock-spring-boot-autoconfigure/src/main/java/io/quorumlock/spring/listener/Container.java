package io.quorumlock.spring.listener;

import java.time.Duration;

import org.springframework.context.Lifecycle;

/** A container that is to follow the leader. */
interface Container {

	/** Returns how the log refers to the container. */
	String name();

	String role();

	Lifecycle lifecycle();

	/** Returns whether the application wants the container to run without being asked. */
	boolean autoStartup();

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
	 * a message back waits for this to end, so it must not depend on that listener.
	 */
	boolean takesMessages();

	/**
	 * Returns for how long no message must have arrived before the container's report of
	 * its stop is believed.
	 */
	Duration quietTime();

}
