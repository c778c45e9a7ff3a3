package io.quorumlock.status;

import java.util.List;

/**
 * The locks that the store reports as held, by any instance.
 *
 * @param locks the locks, in no particular order
 * @param complete whether enough nodes have listed all their locks, so that no lock is
 * missing
 */
public record HeldLocks(List<HeldLock> locks, boolean complete) {
}
