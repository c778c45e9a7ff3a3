package com.example.listeners;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.annotation.LeaderOnly;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class OrderListener {

	private final List<OrderPlaced> shipments = new ArrayList<>();

	// tag::listener[]
	@LeaderOnly("orders")
	@KafkaListener(topics = "orders", groupId = "shipping")
	public void on(OrderPlaced event) {
		ship(event);
	}
	// end::listener[]

	private void ship(OrderPlaced event) {
		this.shipments.add(event);
	}

	record OrderPlaced(String id) {

	}

}
