package com.example.names;

import java.util.concurrent.TimeUnit;

import com.example.readme.Shop;
import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.context.event.EventListener;

/** Reports from when until when the README's service has its lock and its role. */
@RealTime
class Till {

	private static final int WORK_MILLIS = 15;

	private final Shop shop;

	private final Reporter reporter;

	Till(Shop shop, Reporter reporter) {
		this.shop = shop;
		this.reporter = reporter;
	}

	@DistributedLock(name = "payments", key = "#orderId")
	public void pay(long orderId) throws InterruptedException {
		long begin = System.nanoTime();
		this.shop.pay(orderId);
		TimeUnit.MILLISECONDS.sleep(WORK_MILLIS);
		this.reporter.call(begin, orderId, Lease.current().fencingToken().value());
	}

	@EventListener(LeadershipGranted.class)
	public void onGranted() {
		this.reporter.granted();
	}

	@EventListener
	public void onRevoked(LeadershipRevoked event) {
		this.reporter.revoked(event.cause());
	}

}
