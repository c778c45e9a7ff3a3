/**
 * This package is internal and may change in any version.
 * <p>
 * Detects instances whose lists of nodes differ so much that both could acquire the same
 * lock, and keeps them from using those nodes. Begin with {@link NodeSetGuard} and its
 * design note.
 */
@NullMarked
package io.quorumlock.node.set;

import org.jspecify.annotations.NullMarked;
