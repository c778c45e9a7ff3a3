/**
 * This package is internal and may change in any version.
 * <p>
 * Snapshots of locks and nodes, which the engine reports to the endpoints, the console
 * and the meters. Begin with {@link LockStatus}.
 */
@NullMarked
package io.quorumlock.status;

import org.jspecify.annotations.NullMarked;
