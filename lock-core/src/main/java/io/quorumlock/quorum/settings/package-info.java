/**
 * The settings of a lock manager: lease times, timeouts, clock drift, and the pauses
 * between attempts. Begin with {@code QuorumSettings}. A Spring Boot application sets
 * them with the {@code lock.*} properties.
 */
@NullMarked
package io.quorumlock.quorum.settings;

import org.jspecify.annotations.NullMarked;
