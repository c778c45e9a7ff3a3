package com.example.worker;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnLoss;
import io.quorumlock.annotation.OnLost;

/**
 * Work that loses its lock or role, written for version 0.1.
 */
public class Worker {

	@DistributedLock(name = "signalled", onLost = OnLost.SIGNAL)
	public void signalled(Runnable work) {
		work.run();
	}

	@DistributedLock(name = "interrupted", onLost = OnLost.INTERRUPT)
	public void interrupted(Runnable work) {
		work.run();
	}

	@LeaderOnly(role = "awaited", onLoss = OnLoss.WAIT)
	public void awaited(Runnable work) {
		work.run();
	}

	@LeaderOnly(role = "cancelled", onLoss = OnLoss.CANCEL)
	public void cancelled(Runnable work) {
		work.run();
	}

}
