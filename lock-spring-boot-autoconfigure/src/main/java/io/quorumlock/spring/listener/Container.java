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
 * @param takesMessages whether the container would call its listener again. A listener
 * that hands a message back waits for this to end, so it must not depend on that listener
 */
record Container(String name, String role, Lifecycle lifecycle, boolean autoStartup, BooleanSupplier registryRuns,
		BooleanSupplier takesMessages) {

}
