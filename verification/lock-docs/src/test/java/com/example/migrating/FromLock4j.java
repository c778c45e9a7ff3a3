package com.example.migrating;

import com.baomidou.lock.annotation.Lock4j;
import com.example.shop.Order;
import io.quorumlock.Lease;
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
			this.payments.insert(order, Lease.current().fencingToken().value());
		}
		// end::annotated-after[]

	}

}
