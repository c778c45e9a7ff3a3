/**
 * Measurements with JMH. Begin with {@code Benchmarks}.
 */
@NullMarked
package io.quorumlock.benchmark;

import org.jspecify.annotations.NullMarked;
