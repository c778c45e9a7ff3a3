package io.quorumlock.shedlock;

import java.util.Optional;

import io.quorumlock.Lease;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * A ShedLock lock backed by a lease. Extending it keeps the lease, so no other instance
 * can take the lock in between.
 */
final class LeasedSimpleLock extends AbstractSimpleLock {

	private final Lease lease;

	LeasedSimpleLock(LockConfiguration configuration, Lease lease) {
		super(configuration);
		this.lease = lease;
	}

	@Override
	protected void doUnlock() {
		this.lease.close();
	}

	@Override
	protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
		HoldBounds bounds = HoldBounds.of(configuration);
		return this.lease.extend(bounds.max(), bounds.min())
				? Optional.of(new LeasedSimpleLock(configuration, this.lease)) : Optional.empty();
	}

}
