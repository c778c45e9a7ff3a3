/**
 * This package is internal and may change in any version.
 * <p>
 * A ShedLock provider whose locks are leases of this library. Begin with
 * {@link QuorumLockProvider}.
 */
@NullMarked
package io.quorumlock.shedlock;

import org.jspecify.annotations.NullMarked;
