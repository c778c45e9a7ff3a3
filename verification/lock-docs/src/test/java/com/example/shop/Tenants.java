package com.example.shop;

import io.quorumlock.LockAccess;
import io.quorumlock.annotation.DistributedLock;

class Tenants {

	// tag::read-write[]
	@DistributedLock(name = "tenant", key = "#id", access = LockAccess.SHARED)
	public void placeOrder(long id, Order order) {
		save(id, order);
	}

	@DistributedLock(name = "tenant", key = "#id", access = LockAccess.EXCLUSIVE)
	public void migrate(long id) {
		moveData(id);
	}
	// end::read-write[]

	void save(long id, Order order) {
	}

	void moveData(long id) {
	}

}
