/**
 * Auto-configuration for endpoints, health and metrics. Begin with
 * {@code LocksEndpointAutoConfiguration}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.actuate;

import org.jspecify.annotations.NullMarked;
