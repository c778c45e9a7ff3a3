package com.example.demo;

import io.quorumlock.annotation.DistributedLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Service;

@Service
public class PaymentService {

	private static final Logger logger = LoggerFactory.getLogger(PaymentService.class);

	@DistributedLock(name = "payments", key = "#orderId")
	public void pay(String orderId) throws InterruptedException {
		logger.info("Paying order {}", orderId);
		// Stands for your own work, and gives you time to send a second request
		Thread.sleep(10_000);
		logger.info("Paid order {}", orderId);
	}

}
