package io.quorumlock.test;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.run.JobCoordinator;

/**
 * The leases of scheduled methods and their items. A job runs in the background, so it
 * may outlast a test. It then keeps its leases, which later tests neither see nor wait
 * for. The caller must have locked the {@link VirtualTime}.
 */
final class JobLeases {

	private final Set<Lease> all = Collections.newSetFromMap(new WeakHashMap<>());

	/** The leases that were held at a reset. */
	private final Set<Lease> leftOver = Collections.newSetFromMap(new WeakHashMap<>());

	/** Frees the way for the calling thread, unless that belongs to a job itself. */
	void requesting(LockName lock) {
		if (!JobCoordinator.isInScheduledWork()) {
			List.copyOf(this.leftOver)
				.stream()
				.filter((lease) -> VirtualWaiter.conflictsWith(lease.lock(), lock))
				.forEach(Lease::release);
		}
	}

	/** Notes a lease that the calling thread has acquired. */
	void acquired(Lease lease) {
		if (JobCoordinator.isInScheduledWork()) {
			this.all.add(lease);
		}
	}

	/** Releases a lease at the end of a test, unless a job still needs it. */
	void reset(Lease lease) {
		if (lease.lock().isOfJob() || this.all.contains(lease)) {
			this.leftOver.add(lease);
		}
		else {
			lease.release();
		}
	}

	boolean isLeftOver(Lease lease) {
		return this.leftOver.contains(lease);
	}

}
