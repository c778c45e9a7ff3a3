/**
 * Measures an annotated method on several Redis nodes. Begin with
 * {@link QuorumComparison}.
 */
@NullMarked
package io.quorumlock.benchmark.quorum;

import org.jspecify.annotations.NullMarked;
