/**
 * This package is internal and may change in any version.
 * <p>
 * The helpers behind the API types. Begin with {@link LeaseScope}, which binds leases to
 * a thread, and {@link SharedLease}, which lets nested calls share a lease. The API types
 * use these classes, so the two packages form one layer.
 */
@NullMarked
package io.quorumlock.internal;

import org.jspecify.annotations.NullMarked;
