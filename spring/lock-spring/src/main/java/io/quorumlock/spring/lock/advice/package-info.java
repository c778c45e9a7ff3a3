/**
 * This package is internal and may change in any version.
 * <p>
 * The parts that are specific to {@link io.quorumlock.annotation.DistributedLock}:
 * reading the annotation, asking the lock manager, and observe mode. Begin with
 * {@link LockLeaseSourceResolver}.
 * <p>
 * The aspect that intercepts the annotation is
 * {@link io.quorumlock.spring.method.call.LockAspect}, in another package.
 */
@NullMarked
package io.quorumlock.spring.lock.advice;

import org.jspecify.annotations.NullMarked;
