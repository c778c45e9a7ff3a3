package io.quorumlock.test;

import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.quorum.engine.LockEngine;

/**
 * The attempts of jobs at their control locks. A job asks for such a lock in the
 * background, and tries again after a short pause if another part of the job has it. No
 * thread of the test waits for that lock, so nothing else would end the pause.
 */
record JobRetries(LockEngine engine, List<MemoryNode> nodes) {

	/** Returns whether a job needs nothing but the passing of time to get its lock. */
	boolean arePending() {
		return this.engine.wanted().stream().anyMatch((lock) -> lock.isOfJob() && isFree(lock));
	}

	private boolean isFree(LockName lock) {
		return this.nodes.stream().noneMatch(MemoryNode::isDown)
				&& this.engine.monitor().leases().stream().noneMatch((lease) -> lease.lock().equals(lock));
	}

}
