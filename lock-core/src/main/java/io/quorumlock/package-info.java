/**
 * The API for callers: locks, leases, fencing tokens and exceptions. Internal:
 * {@link Claim}, {@link HeldLock}, {@link HeldLocks}, {@link InvalidSettingException},
 * {@link LeaseScope}, {@link LockStatus}, {@link NodeOwnerReport},
 * {@link NodeStatistics}, {@link Require}, {@link SharedLease} and {@link StackReserve},
 * which may change in any version.
 */
@NullMarked
package io.quorumlock;

import org.jspecify.annotations.NullMarked;
