package io.quorumlock.benchmark.quorum;

import io.quorumlock.annotation.DistributedLock;

/** The service of the application. Its method does no work. */
class Payments {

	@DistributedLock(name = "payments", key = "#orderId")
	public void pay(long orderId) {
	}

}
