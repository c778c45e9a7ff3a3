/**
 * The names and tags of the Micrometer meters for locks, the store, jobs and roles. Begin
 * with {@link LockMeters}.
 */
@NullMarked
package io.quorumlock.spring.metrics;

import org.jspecify.annotations.NullMarked;
