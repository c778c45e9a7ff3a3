package com.example.listeners;

import io.quorumlock.annotation.LeaderOnly;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class ShippingListener {

	private static final Logger logger = LoggerFactory.getLogger(ShippingListener.class);

	@LeaderOnly("orders")
	@KafkaListener(topics = "orders", groupId = "shipping")
	public void on(String order) {
		logger.info("Shipping order {}", order);
	}

}
