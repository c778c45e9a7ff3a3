/**
 * This package is internal and may change in any version.
 * <p>
 * Runs annotated methods under a lease, whether that is a lock or a leader's work lease.
 * Begin with {@link LockAspect}.
 */
@NullMarked
package io.quorumlock.spring.method.call;

import org.jspecify.annotations.NullMarked;
