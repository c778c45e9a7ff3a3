package io.quorumlock.shedlock;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.shedlock.QuorumLockProvider.LeaseAttempt;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.run.ScheduledCall;
import io.quorumlock.spring.schedule.run.ScheduledLease;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Acquires the leases behind ShedLock's locks. If the scheduler has called a job's
 * method, the lease is only acquired if the job is due. All other leases are acquired as
 * requested.
 */
final class ScheduledLeases implements LeaseAttempt {

	private final LockManager manager;

	private final JobCoordinator coordinator;

	private final Function<LockName, @Nullable JobDefinition> jobs;

	ScheduledLeases(LockManager manager, JobCoordinator coordinator, Function<LockName, @Nullable JobDefinition> jobs) {
		this.manager = manager;
		this.coordinator = coordinator;
		this.jobs = jobs;
	}

	@Override
	public Optional<Lease> acquire(LeaseRequest request) throws InterruptedException {
		JobDefinition job = this.jobs.apply(request.lock());
		ScheduledCall call = (job != null) ? this.coordinator.claim(job) : null;
		if (call == null) {
			return this.manager.tryAcquire(request);
		}
		// A job needs neither lockAtLeastFor nor lockAtMostFor. The saved run keeps other
		// instances from repeating it, and the lease of a dead instance expires
		LeaseRequest unlimited = LeaseRequest.of(request.lock());
		Duration wait = call.waitTime();
		LeaseRequest scheduled = (wait != null) ? unlimited.withWaitTime(wait) : unlimited;
		return Optional.ofNullable(call.acquire(request.lock(), () -> await(scheduled)))
			.map(ScheduledLease::unobserved);
	}

	private Lease await(LeaseRequest request) {
		try {
			return this.manager.acquire(request);
		}
		catch (InterruptedException ex) {
			throw QuorumLockProvider.interrupted(request.lock().toString(), ex);
		}
	}

}
