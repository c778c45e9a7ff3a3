/**
 * Runs annotated methods under a lease, whether that is a lock or a leader's work lease.
 * Begin with {@link LeasedMethodInterceptor}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.method.call;

import org.jspecify.annotations.NullMarked;
