package io.quorumlock.spring.schedule.polling;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.timing.JobLock;

/** A job that runs on the leader of a role, under a work lease. */
final class LeaderJob extends SingleRunJob {

	private final String role;

	private final JobHost host;

	LeaderJob(JobLock.Role declared, JobHost host) {
		super(declared);
		this.role = declared.name();
		this.host = host;
	}

	@Override
	CompletableFuture<Optional<Lease>> tryAcquire(LockName known) {
		return CompletableFuture.completedFuture(this.host.leadership(this.role).enter());
	}

	@Override
	public String role() {
		return this.role;
	}

	@Override
	public boolean mayRunHere() {
		return this.host.leadership(this.role).isLeader();
	}

	@Override
	public boolean keepsLockAfterRun() {
		return true;
	}

	@Override
	public void endedWithoutLease(JobPoller poller) {
		// This instance is a follower. The watch need not retry, because it is woken when
		// the role is granted
		poller.on(PollEvent.CALL_DECIDED);
	}

}
