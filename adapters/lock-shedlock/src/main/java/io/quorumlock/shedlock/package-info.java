/**
 * A ShedLock provider whose locks are leases of this library. Internal: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.shedlock;

import org.jspecify.annotations.NullMarked;
