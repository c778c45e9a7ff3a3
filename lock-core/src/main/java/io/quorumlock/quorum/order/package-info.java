/**
 * This package is internal and may change in any version.
 * <p>
 * Notices calls that take locks in opposite orders, which can deadlock. Begin with
 * {@link LockOrder}. The check runs on the caller's thread and never asks the store.
 */
@NullMarked
package io.quorumlock.quorum.order;

import org.jspecify.annotations.NullMarked;
