package com.example.demo;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class PaymentController {

	private final PaymentService payments;

	public PaymentController(PaymentService payments) {
		this.payments = payments;
	}

	@PostMapping("/orders/{orderId}/payment")
	public String pay(@PathVariable String orderId) throws InterruptedException {
		this.payments.pay(orderId);
		return "Paid order " + orderId + "\n";
	}

}
