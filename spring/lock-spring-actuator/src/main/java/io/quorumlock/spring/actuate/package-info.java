/**
 * Actuator endpoints for locks, jobs and roles. Begin with {@link LocksEndpoint}.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.actuate;

import org.jspecify.annotations.NullMarked;
