/**
 * Measures what a lock library adds to the start of an ordinary service. Begin with
 * {@link Footprint}.
 */
@NullMarked
package io.quorumlock.benchmark.footprint;

import org.jspecify.annotations.NullMarked;
