/**
 * This package is internal and may change in any version.
 * <p>
 * Records the meters for locks, the store, jobs and roles. Begin with
 * {@link LockMetrics}.
 */
@NullMarked
package io.quorumlock.spring.metrics.binder;

import org.jspecify.annotations.NullMarked;
