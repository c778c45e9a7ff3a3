/**
 * Keeps instances from using nodes with which two of them could win the same lock.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.node.set;

import org.jspecify.annotations.NullMarked;
