/**
 * The same faults for each library, and what they do to the money. Begin with
 * {@link Faults}.
 */
@NullMarked
package io.quorumlock.benchmark.faults;

import org.jspecify.annotations.NullMarked;
