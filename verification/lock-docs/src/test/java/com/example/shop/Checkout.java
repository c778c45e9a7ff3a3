package com.example.shop;

import io.quorumlock.annotation.DistributedLock;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Checkout {

	private final Payments payments;

	Checkout(Payments payments) {
		this.payments = payments;
	}

	// tag::payment[]
	@Transactional
	@DistributedLock(name = "payments", key = "#order.id")
	public void payOnce(Order order) {
		if (!this.payments.isPaid(order)) {
			this.payments.pay(order);
		}
	}
	// end::payment[]

}
