/**
 * Health indicators for the store and for leader elections. Begin with
 * {@link LockHealthIndicator}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.actuate.health;

import org.jspecify.annotations.NullMarked;
