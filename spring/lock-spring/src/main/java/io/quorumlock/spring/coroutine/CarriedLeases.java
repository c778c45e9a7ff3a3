package io.quorumlock.spring.coroutine;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.job.internal.RunScope;
import org.jspecify.annotations.Nullable;

/**
 * The leases and the scheduled run that a coroutine takes from thread to thread. This
 * class does not need Kotlin.
 */
public record CarriedLeases(List<SharedLease> outermostFirst, @Nullable ScheduledRun run) {

	public static final CarriedLeases NONE = new CarriedLeases(List.of(), null);

	/** Returns all leases of this thread. */
	static CarriedLeases ofThread() {
		return new CarriedLeases(LeaseScope.shared(true), RunScope.bound());
	}

	/**
	 * Returns the leases of this thread, except those of a coroutine that runs on it. A
	 * coroutine can resume unrelated work in place, which must not share its locks.
	 */
	public static CarriedLeases ofBlockingCalls() {
		List<SharedLease> blocking = LeaseScope.shared(false);
		return new CarriedLeases(blocking, (blocking.size() == LeaseScope.depth()) ? RunScope.bound() : null);
	}

	/** Returns these leases with a new innermost one. */
	public CarriedLeases with(SharedLease shared) {
		List<SharedLease> all = new ArrayList<>(this.outermostFirst);
		all.add(shared);
		return new CarriedLeases(all, (shared.lease() instanceof RunScope.Carrier carrier) ? carrier.run() : this.run);
	}

	/**
	 * Returns these leases, preceded by those outer leases that they do not contain yet.
	 */
	CarriedLeases within(List<SharedLease> outer) {
		List<SharedLease> all = new ArrayList<>(outer);
		all.removeAll(this.outermostFirst);
		all.addAll(this.outermostFirst);
		return new CarriedLeases(all, this.run);
	}

	/**
	 * Returns the leases that still count. An outer call may have ended without waiting
	 * for the coroutine, and its released lease would roll back later transactions.
	 */
	List<SharedLease> inUse() {
		List<SharedLease> leases = new ArrayList<>(this.outermostFirst);
		if (leases.size() > 1) {
			leases.subList(0, leases.size() - 1).removeIf((outer) -> !outer.isInUse());
		}
		return leases;
	}

}
