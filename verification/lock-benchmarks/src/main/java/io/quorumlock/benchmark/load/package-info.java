/**
 * Measures how fast threads in other JVMs make calls. Begin with {@link Turns}.
 */
@NullMarked
package io.quorumlock.benchmark.load;

import org.jspecify.annotations.NullMarked;
