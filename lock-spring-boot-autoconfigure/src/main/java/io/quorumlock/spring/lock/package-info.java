/**
 * The parts that are specific to {@link io.quorumlock.annotation.DistributedLock}:
 * reading the annotation, asking the lock manager, and observe mode. Begin with
 * {@link LockSourceResolver}. Only {@link BlockListener}, {@link BlockReason} and
 * {@link LockWouldHaveBlocked} are public API. All other types are internal and may
 * change in any version.
 */
@NullMarked
package io.quorumlock.spring.lock;

import org.jspecify.annotations.NullMarked;
