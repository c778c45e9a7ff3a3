/**
 * This package is internal and may change in any version.
 * <p>
 * Auto-configuration for endpoints, health and metrics. Begin with
 * {@code LocksEndpointAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.actuate;

import org.jspecify.annotations.NullMarked;
