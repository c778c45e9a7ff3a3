/**
 * The one source of time, randomness and threads for the Spring layer, and helpers for
 * futures. Begin with {@link TimeSource}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.time;

import org.jspecify.annotations.NullMarked;
