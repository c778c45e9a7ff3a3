/**
 * The same work for each library, on the same nodes. Begin with {@link SideBySide}.
 */
@NullMarked
package io.quorumlock.benchmark.sidebyside;

import org.jspecify.annotations.NullMarked;
