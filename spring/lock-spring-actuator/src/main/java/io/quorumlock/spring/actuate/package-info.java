/**
 * This package is internal and may change in any version.
 * <p>
 * Actuator endpoints for locks, jobs and roles. Begin with {@link LocksEndpoint}.
 */
@NullMarked
package io.quorumlock.spring.actuate;

import org.jspecify.annotations.NullMarked;
