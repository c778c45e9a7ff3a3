/**
 * Notices calls that take locks in opposite orders, which can deadlock. Begin with
 * {@link LockOrder}. The check runs on the caller's thread and never asks the store.
 * <p>
 * This package is internal and may change in any version.
 */
@NullMarked
package io.quorumlock.quorum.order;

import org.jspecify.annotations.NullMarked;
