package com.example.listeners;

import java.util.ArrayList;
import java.util.List;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.listener.MessageListenerContainerRegistry;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.listener.LeaderContainers;

import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

@Component
class RefundListener {

	private final List<String> refunds = new ArrayList<>();

	// tag::other-listener[]
	@LeaderOnly("refunds")
	@SqsListener(id = "refunds", queueNames = "refunds")
	public void on(String order) {
		refund(order);
	}

	@Bean
	ApplicationRunner followLeader(LeaderContainers leader, MessageListenerContainerRegistry sqs) {
		return (arguments) -> leader.add("refunds", sqs.getContainerById("refunds"));
	}
	// end::other-listener[]

	private void refund(String order) {
		this.refunds.add(order);
	}

}
