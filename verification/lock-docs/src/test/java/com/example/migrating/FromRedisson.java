package com.example.migrating;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.example.shop.Order;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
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

		boolean submit(Order order) throws InterruptedException {
			if (!this.redisson.getLock("submit:" + order.id()).tryLock(0, 10, TimeUnit.MINUTES)) {
				return false;
			}
			this.payments.insert(order);
			return true;
		}

		boolean submitUntilDone(Order order) throws InterruptedException {
			RLock lock = this.redisson.getLock("submit:" + order.id());
			if (!lock.tryLock(0, 10, TimeUnit.MINUTES)) {
				return false;
			}
			try {
				this.payments.insert(order);
				return true;
			}
			catch (RuntimeException ex) {
				lock.unlock();
				throw ex;
			}
		}

		boolean transfer(long from, long to, Runnable transfer) {
			RLock lock = this.redisson.getMultiLock(this.redisson.getLock("accounts:" + from),
					this.redisson.getLock("accounts:" + to));
			if (!lock.tryLock()) {
				return false;
			}
			try {
				transfer.run();
				return true;
			}
			finally {
				lock.unlock();
			}
		}

	}

	static class After extends Shop {

		// tag::redisson-after[]
		boolean pay(Order order) {
			LeaseRequest request = LeaseRequest.of("orders", order.id()).withWaitTime(Duration.ofSeconds(5));
			return this.locks.tryRun(request, () -> this.payments.insert(order));
		}
		// end::redisson-after[]

		boolean submit(Order order) {
			// tag::guard-after[]
			LeaseRequest guard = LeaseRequest.of("submit", order.id()).withMinHold(Duration.ofMinutes(10));
			return this.locks.tryRun(guard, () -> this.payments.insert(order));
			// end::guard-after[]
		}

		boolean submitUntilDone(Order order) {
			// tag::guard-until-done-after[]
			return this.locks.tryRun(LeaseRequest.of("submit", order.id()), () -> {
				this.payments.insert(order);
				Lease.current().extend(null, Duration.ofMinutes(10));
			});
			// end::guard-until-done-after[]
		}

		boolean transfer(long from, long to, Runnable transfer) {
			// tag::keys-after[]
			LockName accounts = LockName.of("accounts", List.of(String.valueOf(from), String.valueOf(to)));
			return this.locks.tryRun(LeaseRequest.of(accounts), transfer);
			// end::keys-after[]
		}

	}

}
