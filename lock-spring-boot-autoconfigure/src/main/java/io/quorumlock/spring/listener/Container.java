package io.quorumlock.spring.listener;

import java.util.function.BooleanSupplier;

import org.springframework.context.Lifecycle;

/**
 * A container that is to follow the leader.
 *
 * @param name how the log refers to the container
 * @param autoStartup whether the application wants it to run without being asked
 * @param registryRuns whether its registry is running. A container that was stopped
 * together with its registry starts again with it
 * @param stopsAtOnce whether the container reports that it is not running before it waits
 * for its listeners, so that a listener can wait for that
 */
record Container(String name, String role, Lifecycle lifecycle, boolean autoStartup, BooleanSupplier registryRuns,
		boolean stopsAtOnce) {

}
