/**
 * Records the meters for locks, the store, jobs and roles. Begin with
 * {@link LockMetrics}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.metrics.binder;

import org.jspecify.annotations.NullMarked;
