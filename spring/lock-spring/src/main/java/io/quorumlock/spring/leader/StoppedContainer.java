package io.quorumlock.spring.leader;

/**
 * A container that should consume on this leader, but does not.
 *
 * @param name how the log refers to the container, with the reason if it can never start
 * @param failed whether an error is known to be the cause. If not, the application may
 * have called the container's {@code stop()} method
 */
public record StoppedContainer(String name, boolean failed) {

}
