/**
 * This package is internal and may change in any version.
 * <p>
 * Clocks, timers, threads and randomness. Begin with {@code Timers}. The engine gets
 * everything that is not deterministic from this package, so that a simulation can
 * replace it.
 */
@NullMarked
package io.quorumlock.time;

import org.jspecify.annotations.NullMarked;
