/**
 * This package is internal and may change in any version.
 * <p>
 * The one source of time, randomness and threads for the Spring layer, and helpers for
 * futures. Begin with {@link TimeSource}.
 */
@NullMarked
package io.quorumlock.spring.time;

import org.jspecify.annotations.NullMarked;
