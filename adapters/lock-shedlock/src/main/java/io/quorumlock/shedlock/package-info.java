/**
 * A ShedLock provider whose locks are leases of this library. Begin with
 * {@link QuorumLockProvider}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.shedlock;

import org.jspecify.annotations.NullMarked;
