/**
 * This package is internal and may change in any version.
 * <p>
 * Health indicators for the store and for leader elections. Begin with
 * {@link LockHealthIndicator}.
 */
@NullMarked
package io.quorumlock.spring.actuate.health;

import org.jspecify.annotations.NullMarked;
