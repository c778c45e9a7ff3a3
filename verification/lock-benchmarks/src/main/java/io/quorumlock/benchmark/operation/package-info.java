/**
 * Measures what an operator has to plan for: space, traffic, and the cost of single
 * mechanisms. Begin with {@link OperatingCost}.
 */
@NullMarked
package io.quorumlock.benchmark.operation;

import org.jspecify.annotations.NullMarked;
