package com.example.migrating;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import com.example.shop.Order;
import io.quorumlock.LeaseRequest;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

class FromRedisson {

	static class Before extends Shop {

		private final RedissonClient redisson;

		Before(RedissonClient redisson) {
			this.redisson = redisson;
		}

		// tag::redisson-before[]
		boolean pay(Order order) throws InterruptedException {
			RLock lock = this.redisson.getLock("orders:" + order.id());
			if (!lock.tryLock(5, TimeUnit.SECONDS)) {
				return false;
			}
			try {
				this.payments.insert(order);
				return true;
			}
			finally {
				lock.unlock();
			}
		}
		// end::redisson-before[]

	}

	static class After extends Shop {

		// tag::redisson-after[]
		boolean pay(Order order) {
			LeaseRequest request = LeaseRequest.of("orders", order.id()).withWaitTime(Duration.ofSeconds(5));
			return this.locks.tryRun(request, () -> this.payments.insert(order));
		}
		// end::redisson-after[]

	}

}
