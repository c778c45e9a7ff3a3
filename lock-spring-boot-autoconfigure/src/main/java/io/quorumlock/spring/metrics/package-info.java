/**
 * Micrometer meters for locks, the store, jobs and roles. Begin with {@link LockMetrics}.
 * Only {@link LockMeters} is public API. All other types are internal and may change in
 * any version.
 */
@NullMarked
package io.quorumlock.spring.metrics;

import org.jspecify.annotations.NullMarked;
