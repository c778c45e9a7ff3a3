package com.example.migrating;

import java.time.Duration;

import com.baomidou.lock.LockInfo;
import com.baomidou.lock.LockTemplate;
import com.baomidou.lock.annotation.Lock4j;
import com.example.shop.Order;
import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;

class FromLock4j {

	static class Before extends Shop {

		@Lock4j(name = "orders", keys = "#order.id", acquireTimeout = 5000)
		public void pay(Order order) {
			this.payments.insert(order);
		}

	}

	static class After extends Shop {

		// tag::annotated-after[]
		@DistributedLock(name = "orders", key = "#order.id", waitTime = "5s")
		public void pay(Order order) {
			this.payments.insert(order);
		}
		// end::annotated-after[]

	}

	static class InCode extends Shop {

		LockTemplate lockTemplate;

		boolean before(Order order) {
			// tag::lock4j-code-before[]
			LockInfo lock = this.lockTemplate.lock("orders:" + order.id());
			if (lock == null) {
				return false;
			}
			try {
				this.payments.insert(order);
				return true;
			}
			finally {
				this.lockTemplate.releaseLock(lock);
			}
			// end::lock4j-code-before[]
		}

		boolean after(Order order) {
			// tag::lock4j-code-after[]
			LeaseRequest request = LeaseRequest.of("orders", order.id()).withWaitTime(Duration.ofSeconds(3));
			return this.locks.tryRun(request, () -> this.payments.insert(order));
			// end::lock4j-code-after[]
		}

	}

}
