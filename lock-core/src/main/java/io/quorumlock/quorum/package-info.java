/**
 * The lock manager that keeps its locks in a store. Begin with {@link QuorumLockManager}.
 * The subpackages have the locking protocol, which the package {@code engine} introduces.
 */
@NullMarked
package io.quorumlock.quorum;

import org.jspecify.annotations.NullMarked;
