package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.quorum.lease.QuorumLease;

/**
 * How a caller gets its lease. A layer above the engine can supply a strategy that locks
 * more than the caller's own lock. Callers share the permits that this instance asks for
 * only if their strategies are equal.
 */
@FunctionalInterface
public interface AcquisitionStrategy {

	/** Asks for exactly the lock of the request. */
	AcquisitionStrategy EXACT = Acquisition::new;

	/**
	 * Creates an acquisition without starting it. Any thread may call this method.
	 * @param storeTimeout how long to wait for slow nodes if the request has no wait time
	 */
	Acquisition create(QuorumRequest request, AcquisitionRegistry registry, Duration storeTimeout,
			Consumer<QuorumLease> granted, Consumer<AcquireResult> refused);

	/** Returns whether the caller may take over the lease of the previous caller. */
	default boolean accepts(LockName granted) {
		return true;
	}

}
